package io.highwater.broker.log.producer;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The open transactions of a log, and the completed ones whose marker is not yet *settled*. The oldest of these
/// determines the first unstable offset. For readers, a marker is settled when the high watermark has passed it; for
/// compaction, when it is flushed. Thread-safety: none.
final class OpenTransactions {
    /// Producer by first offset.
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

        /// The older half is joined to this many, or twice as many.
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

        /// The ranges are aligned to a power of two. Otherwise the oldest would grow each time, and never settle.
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

    /// Returns where the oldest transaction begins that is still open, one past the marker if there is none.
    long end(long firstOffset, long markerOffset) {
        open.remove(firstOffset);
        var ended = new Extent(firstOffset, markerOffset);
        forReaders.add(ended);
        forCompaction.add(ended);
        return open.isEmpty() ? markerOffset + 1 : open.firstKey();
    }

    /// First offset that is not stable for readers; [Long#MAX_VALUE] when there is none.
    ///
    /// @param highWatermark never falls, unless the log was truncated and all this was built anew
    long firstUnstableOffset(long highWatermark) {
        return Math.min(firstOpen(), forReaders.firstOffset(highWatermark));
    }

    /// First offset that compaction must leave alone; [Long#MAX_VALUE] when there is none.
    ///
    /// @param durableEnd never falls, as above
    long firstUnsettledOffset(long durableEnd) {
        return Math.min(firstOpen(), forCompaction.firstOffset(durableEnd));
    }

    /// The producer of the oldest open transaction.
    Optional<Long> oldestProducer() {
        return Optional.ofNullable(open.firstEntry()).map(Map.Entry::getValue);
    }

    private long firstOpen() {
        return open.isEmpty() ? Long.MAX_VALUE : open.firstKey();
    }
}
