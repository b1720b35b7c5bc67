package io.highwater.broker.log.producer;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The open transactions of a log, and the completed ones whose marker is not yet *settled*. The oldest of these
/// determines the first unstable offset. For readers, a marker is settled when the high watermark has passed it; for
/// compaction, when it is flushed. Thread-safety: none.
final class OpenTransactions {
    /// The producer id of each open transaction, by its first offset.
    private final TreeMap<Long, Long> open = new TreeMap<>();

    private final Ended forReaders = new Ended();
    private final Ended forCompaction = new Ended();

    /// The offset range of a completed transaction.
    private record Extent(long firstOffset, long markerOffset) {}

    /// The completed transactions whose marker is not settled. A log that is not read or not compacted never
    /// settles any, so old ones are merged. They then settle with the last of them, which may be late but is never
    /// early.
    private static final class Ended {
        private static final int MOST = 64;
        private static final int JOINED = MOST / 2;

        /// The older half is merged into about this many ranges, or up to twice as many.
        private static final int RANGES = 8;

        /// The ranges, ascending in both offsets. A transaction that lies within a later one is redundant and
        /// dropped.
        private final ArrayDeque<Extent> byMarker = new ArrayDeque<>(0);

        private void add(Extent ended) {
            while (!byMarker.isEmpty() && byMarker.getLast().firstOffset() >= ended.firstOffset()) {
                byMarker.removeLast();
            }
            byMarker.addLast(ended);
            if (byMarker.size() == MOST) {
                joinOld();
            }
        }

        /// Merges the older half into ranges aligned to a power of two. Otherwise the oldest would grow and
        /// never settle.
        private void joinOld() {
            var span = byMarker.getLast().markerOffset() - byMarker.getFirst().markerOffset();
            var width = Long.highestOneBit(span / RANGES);
            var ranges = new TreeMap<Long, Extent>();
            for (var i = 0; i < JOINED; i++) {
                var old = byMarker.removeFirst();
                ranges.merge(
                        old.markerOffset() / width,
                        old,
                        (first, last) -> new Extent(first.firstOffset(), last.markerOffset()));
            }
            ranges.reversed().values().forEach(byMarker::addFirst);
        }

        private long firstOffset(long settledEnd) {
            while (!byMarker.isEmpty() && byMarker.getFirst().markerOffset() < settledEnd) {
                byMarker.removeFirst();
            }
            return byMarker.isEmpty() ? Long.MAX_VALUE : byMarker.getFirst().firstOffset();
        }
    }

    void begin(long producerId, long firstOffset) {
        open.put(firstOffset, producerId);
    }

    /// Ends a transaction. Returns the first offset of the oldest open one, or the offset after the marker if none.
    long end(long firstOffset, long markerOffset) {
        open.remove(firstOffset);
        var ended = new Extent(firstOffset, markerOffset);
        forReaders.add(ended);
        forCompaction.add(ended);
        return open.isEmpty() ? markerOffset + 1 : open.firstKey();
    }

    /// Returns the first offset that is unstable for readers, or [Long#MAX_VALUE] if there is none.
    ///
    /// @param highWatermark must not decrease between calls; a truncation rebuilds this object
    long firstUnstableOffset(long highWatermark) {
        return Math.min(firstOpen(), forReaders.firstOffset(highWatermark));
    }

    /// Returns the first offset that must not be compacted, or [Long#MAX_VALUE] if there is none.
    ///
    /// @param durableEnd must not decrease between calls
    long firstUnsettledOffset(long durableEnd) {
        return Math.min(firstOpen(), forCompaction.firstOffset(durableEnd));
    }

    /// Returns the producer id of the oldest open transaction.
    Optional<Long> oldestProducer() {
        return Optional.ofNullable(open.firstEntry()).map(Map.Entry::getValue);
    }

    private long firstOpen() {
        return open.isEmpty() ? Long.MAX_VALUE : open.firstKey();
    }
}
