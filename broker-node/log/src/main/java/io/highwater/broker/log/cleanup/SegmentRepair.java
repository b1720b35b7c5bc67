package io.highwater.broker.log.cleanup;

import io.highwater.broker.log.index.AbortedTransaction;
import io.highwater.broker.log.segment.LogSegment;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.RecordBatches;
import io.netty.buffer.ByteBuf;
import java.nio.file.Path;
import java.util.List;

/// Rewrites a corrupt segment from the records that another replica has at the same offsets. Committed records are
/// identical on all replicas, so only the corrupt bytes change.
///
/// The repair is prepared on the log's shard, receives its records on another thread, and is swapped in like a
/// compaction. Blocking. Thread-safety: none; one thread at a time.
public final class SegmentRepair implements AutoCloseable {
    private static final int WRITE_BYTES = 1024 * 1024;

    private final LogSegment damaged;
    private final long lastModifiedMs;
    private final List<AbortedTransaction> aborted;
    private final CleanedSegment anew;
    private final long end;
    private long nextOffset;

    /// @param damaged the corrupt segment, which only the log's shard may access
    /// @param end the base offset of the next segment
    public SegmentRepair(
            Disk disk, Path directory, LogSegment damaged, long end, Compaction.Limits limits, long nowMs) {
        this.damaged = damaged;
        this.lastModifiedMs = damaged.files().lastModifiedMs();
        this.aborted = damaged.transactionIndex().entries();
        this.end = end;
        this.nextOffset = damaged.baseOffset();
        this.anew = new CleanedSegment(
                LogSegment.cleaned(disk, directory, damaged.baseOffset(), limits.segmentIndexBytes(), nowMs),
                disk,
                limits.indexIntervalBytes(),
                WRITE_BYTES,
                CompactionObserver.NONE);
    }

    /// Returns the next offset to fetch from the other replica.
    public long nextOffset() {
        return nextOffset;
    }

    public boolean isComplete() {
        return nextOffset >= end;
    }

    /// Appends records fetched from another replica. The last batch may be partial.
    ///
    /// @return whether the repair has advanced
    public boolean take(ByteBuf records) {
        var before = nextOffset;
        for (var batch : RecordBatches.of(records)) {
            if (isComplete() || !fits(batch)) {
                break;
            }
            if (batch.baseOffset() >= end) {
                // Compaction has removed the rest of the segment's range on that replica.
                nextOffset = end;
                break;
            }
            anew.out().writeBytes(batch.slice());
            anew.filtered(null);
            nextOffset = batch.nextOffset();
        }
        return nextOffset > before;
    }

    private boolean fits(RecordBatch batch) {
        return batch.baseOffset() >= nextOffset
                && batch.isValidCrc()
                && (batch.nextOffset() <= end || batch.baseOffset() >= end);
    }

    /// Makes the new segment durable.
    public CleanedGroup finish() {
        aborted.forEach(anew::filtered);
        return new CleanedGroup(List.of(damaged), anew.finish(lastModifiedMs));
    }

    @Override
    public void close() {
        anew.close();
    }
}
