package io.highwater.broker.log;

import io.highwater.broker.log.index.AbortedTransaction;
import io.highwater.broker.log.segment.BatchVisitor;
import io.highwater.broker.log.segment.LogSegment;
import io.highwater.broker.log.segment.LogSegments;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.protocol.wire.Records;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Reads one log: locates a range of offsets and returns that slice of a segment. A read near the log end uses the
/// cached positions of the newest batches; any other read uses the index.
///
/// Thread-safety: none; owned by the log's shard.
final class LogReader {
    /// A client discards a partial last batch and fetches it again. Above this size, it is worth omitting.
    private static final int MAX_CUT_OFF_BYTES = 16 * 1024;

    private final LocalLog log;
    private final LogSegments segments;
    private final TailBatches tail;

    LogReader(LocalLog log) {
        this.log = log;
        this.segments = log.segments();
        this.tail = log.tail();
    }

    /// Implements [PartitionLog#read].
    FetchResult read(long fetchOffset, int maxBytes, boolean minOneBatch, long upperBoundOffset) {
        if (fetchOffset < log.localStartOffset() || fetchOffset > log.nextOffset()) {
            return new FetchResult.OffsetOutOfRange(log.startOffset(), log.nextOffset());
        }
        var upper = Math.min(upperBoundOffset, log.nextOffset());
        return new FetchResult.FetchData(
                fetchOffset < upper ? records(fetchOffset, maxBytes, minOneBatch, upper) : BufferRecords.EMPTY);
    }

    /// Returns the records from the batch that contains `offset` up to, excluding, the batch that contains `upper`.
    private Records records(long offset, int maxBytes, boolean minOneBatch, long upper) {
        var number = tail.find(offset);
        if (number < 0) {
            return recordsByIndex(offset, maxBytes, minOneBatch, upper);
        }
        var active = segments.active();
        var position = tail.position(number);
        var firstSize = tail.end(number, active.size()) - position;
        return slice(active, position, firstSize, maxBytes, minOneBatch, end(active, true, upper), false);
    }

    private Records recordsByIndex(long offset, int maxBytes, boolean minOneBatch, long upper) {
        var found = segments.find(offset);
        if (found.isEmpty() || found.get().batch().baseOffset() >= upper) {
            return BufferRecords.EMPTY;
        }
        var segment = found.get().segment();
        var slot = found.get().slot();
        var isActive = slot == segments.count() - 1;
        var endOffset = segments.endOf(slot, log.nextOffset());
        var batch = found.get().batch();
        return slice(
                segment,
                batch.position(),
                batch.size(),
                maxBytes,
                minOneBatch,
                endOffset <= upper ? segment.size() : end(segment, isActive, upper),
                endOffset < upper);
    }

    /// Returns the position at which a read must end: the start of the batch that contains `upper`.
    private int end(LogSegment segment, boolean isActive, long upper) {
        if (upper >= log.nextOffset()) {
            return segment.size();
        }
        var number = isActive ? tail.find(upper) : -1;
        return number >= 0 ? tail.position(number) : segment.endBefore(upper);
    }

    /// @param goesOn whether readable records continue in the next segment
    private static Records slice(
            LogSegment segment,
            int position,
            int firstSize,
            int maxBytes,
            boolean minOneBatch,
            int end,
            boolean goesOn) {
        var size = Math.min(end - position, minOneBatch ? Math.max(maxBytes, firstSize) : maxBytes);
        if (size < firstSize) {
            return BufferRecords.EMPTY;
        }
        if (size - firstSize > MAX_CUT_OFF_BYTES && position + size < end) {
            var whole = Math.max(firstSize, segment.batchStartBefore(position + size) - position);
            // With a sparse index, the last entry can be many batches before the limit.
            size = size - whole > MAX_CUT_OFF_BYTES && whole >= size / 2 ? whole : size;
        }
        var records = segment.batches().slice(position, size);
        return goesOn || position + records.sizeInBytes() < end ? records.withMore() : records;
    }

    /// Returns the aborted transactions that overlap an offset range, sorted by first offset.
    List<AbortedTransaction> abortedTransactions(long from, long upper) {
        var found = new ArrayList<AbortedTransaction>(0);
        visitAborted(from, entry -> {
            if (entry.overlaps(from, upper)) {
                found.add(entry);
            }
            return entry.lastStableOffset() < upper;
        });
        found.sort(Comparator.comparingLong(AbortedTransaction::firstOffset));
        return found;
    }

    /// Implements [PartitionLog#abortedTransactionsIn].
    List<AbortedTransaction> abortedTransactionsIn(long from, int bytes, long upper) {
        var hasNone = bytes == 0 || visitAborted(from, _ -> false);
        return hasNone ? List.of() : abortedTransactions(from, Math.min(upper, offsetAfter(from, bytes)));
    }

    /// Visits the transactions aborted at or after `from`. Returns false if the visitor stopped early.
    private boolean visitAborted(long from, Predicate<AbortedTransaction> visitor) {
        for (var i = segments.floor(from); i < segments.count(); i++) {
            if (!segments.get(i).transactionIndex().visitFrom(from, visitor)) {
                return false;
            }
        }
        return true;
    }

    /// Returns an offset shortly after the end of a read of `bytes` that starts at the batch containing `from`.
    private long offsetAfter(long from, int bytes) {
        return segments.find(from)
                .map(found -> Math.min(
                        segments.endOf(found.slot(), log.nextOffset()),
                        found.segment().offsetAfter(found.batch().position() + bytes)))
                .orElse(from);
    }

    /// Finds the first record with a timestamp at or after `timestamp`.
    Optional<OffsetAndTimestamp> offsetForTimestamp(long timestamp) {
        var fromOffset = log.localStartOffset();
        for (var i = segments.floor(fromOffset); i < segments.count(); i++) {
            if (segments.get(i).maxTimestamp() >= timestamp) {
                var found = search(segments.get(i), timestamp, fromOffset);
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    /// Finds the first record with the largest timestamp. In the segment that contains the log start offset, only
    /// whole batches from that offset on count, because deleted records may have later timestamps.
    Optional<OffsetAndTimestamp> offsetOfMaxTimestamp() {
        var fromOffset = log.localStartOffset();
        var first = segments.floor(fromOffset);
        var newest = new NewestTimestamp(fromOffset);
        if (fromOffset > segments.get(first).baseOffset()) {
            segments.get(first).forEachFrom(fromOffset, newest);
            first++;
        }
        for (var i = first; i < segments.count(); i++) {
            newest.take(segments.get(i).maxTimestamp());
        }
        return newest.timestamp == RecordBatch.NO_TIMESTAMP ? Optional.empty() : offsetForTimestamp(newest.timestamp);
    }

    /// Finds the largest timestamp of the visited batches.
    private static final class NewestTimestamp implements BatchVisitor {
        private final long fromOffset;
        private long timestamp = RecordBatch.NO_TIMESTAMP;

        private NewestTimestamp(long fromOffset) {
            this.fromOffset = fromOffset;
        }

        @Override
        public void visit(RecordBatch header, int position) {
            if (header.baseOffset() >= fromOffset) {
                take(header.maxTimestamp());
            }
        }

        private void take(long maxTimestamp) {
            timestamp = Math.max(timestamp, maxTimestamp);
        }
    }

    private static Optional<OffsetAndTimestamp> search(LogSegment segment, long timestamp, long fromOffset) {
        var from = fromOffset;
        while (true) {
            var bytes = segment.findByTimestamp(timestamp, from);
            if (bytes.isEmpty()) {
                return Optional.empty();
            }
            try {
                var batch = new RecordBatch(bytes.get(), 0);
                var found = OffsetAndTimestamp.firstIn(batch, timestamp, fromOffset);
                if (found.isPresent()) {
                    return found;
                }
                // The batch's matching record is before the log start offset, or is unreadable.
                from = batch.nextOffset();
            } finally {
                bytes.get().release();
            }
        }
    }
}
