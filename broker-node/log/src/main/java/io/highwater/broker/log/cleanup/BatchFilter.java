package io.highwater.broker.log.cleanup;

import io.highwater.broker.log.index.AbortedTransaction;
import io.highwater.broker.protocol.record.CompactedBatch;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.RecordCursor;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/// Decides which records of a batch survive compaction, and writes them.
///
/// A record is retained if it is the latest for its key, or lies beyond the last offset in the offset map. A tombstone
/// that is the latest for its key is retained until its batch's delete horizon, which is set when compaction first sees
/// the tombstone. The same applies to a marker once no record of its transaction is left. A batch that retains all its
/// records is copied as bytes. Source: KIP-534.
///
/// Thread-safety: none.
final class BatchFilter {
    private final OffsetMap map;
    private final long latestMapped;
    private final LastBatches lastBatches;
    private final TransactionTracker transactions;
    private final long roundEnd;

    private final long nowMs;
    private final long newHorizonMs;
    private final CompactedBatch compacted = new CompactedBatch();
    private long recordsRead;
    private long recordsKept;

    /// @param map the latest offset of each key, up to `latestMapped`
    /// @param roundEnd the batch that ends at this offset is always retained, to mark the end of the cleaned range
    /// @param newHorizonMs the delete horizon for tombstones that compaction sees for the first time
    BatchFilter(
            OffsetMap map,
            long latestMapped,
            LastBatches lastBatches,
            TransactionTracker transactions,
            long roundEnd,
            long nowMs,
            long newHorizonMs) {
        this.map = map;
        this.latestMapped = latestMapped;
        this.lastBatches = lastBatches;
        this.transactions = transactions;
        this.roundEnd = roundEnd;

        this.nowMs = nowMs;
        this.newHorizonMs = newHorizonMs;
    }

    /// Appends the retained part of the batch to `out`.
    void filter(RecordBatch batch, ByteBuf out) {
        recordsRead += batch.recordCount();
        var discardable = transactions.isDiscardable(batch);
        if (batch.isControl()) {
            filterMarker(batch, discardable, out);
        } else if (discardable) {
            drop(batch, out);
        } else if (batch.baseOffset() > latestMapped) {
            copy(batch, out);
        } else {
            filterData(batch, out);
        }
    }

    private void filterMarker(RecordBatch batch, boolean discardable, ByteBuf out) {
        if (batch.recordCount() == 0 || (discardable && hasPassed(batch))) {
            drop(batch, out);
        } else if (discardable && !batch.hasDeleteHorizon()) {
            compacted.clear();
            try (var walk = RecordCursor.of(batch)) {
                while (walk.advance()) {
                    compacted.keep(walk);
                }
            }
            recordsKept += compacted.recordCount();
            compacted.write(batch, newHorizonMs, out);
        } else {
            copy(batch, out);
        }
    }

    private boolean hasPassed(RecordBatch batch) {
        return batch.hasDeleteHorizon() && batch.baseTimestamp() <= nowMs;
    }

    private void filterData(RecordBatch batch, ByteBuf out) {
        var passed = hasPassed(batch);
        var tombstones = false;
        compacted.clear();
        try (var walk = RecordCursor.of(batch)) {
            while (walk.advance()) {
                if (stays(batch, walk, passed)) {
                    tombstones |= !walk.hasValue();
                    compacted.keep(walk);
                }
            }
        }
        var kept = compacted.recordCount();
        if (kept == 0) {
            drop(batch, out);
        } else if (tombstones && !batch.hasDeleteHorizon() && batch.lastOffset() <= latestMapped) {
            // Set the delete horizon only once all keys are mapped: a tombstone must outlive the older values.
            recordsKept += kept;
            compacted.write(batch, newHorizonMs, out);
        } else if (kept == batch.recordCount()) {
            copy(batch, out);
        } else {
            recordsKept += kept;
            compacted.write(batch, out);
        }
    }

    /// @param passed whether the batch's delete horizon has passed
    private boolean stays(RecordBatch batch, RecordCursor walk, boolean passed) {
        var offset = batch.baseOffset() + walk.offsetDelta();
        return offset > latestMapped
                || (walk.hasKey()
                        && (walk.hasValue() || !passed)
                        && offset >= map.get(walk.bytes(), walk.keyPosition(), walk.keySize()));
    }

    private void drop(RecordBatch batch, ByteBuf out) {
        if (lastBatches.contain(batch) || batch.nextOffset() == roundEnd) {
            CompactedBatch.writeEmpty(batch, out);
        }
    }

    private void copy(RecordBatch batch, ByteBuf out) {
        recordsKept += batch.recordCount();
        out.writeBytes(batch.buffer(), batch.position(), batch.sizeInBytes());
    }

    /// Returns the aborted transaction that must be indexed with the last filtered batch, or null if none.
    @Nullable
    AbortedTransaction stillIndexed() {
        return transactions.stillIndexed();
    }

    long recordsRead() {
        return recordsRead;
    }

    long recordsKept() {
        return recordsKept;
    }
}
