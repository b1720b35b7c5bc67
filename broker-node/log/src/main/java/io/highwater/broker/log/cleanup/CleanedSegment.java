package io.highwater.broker.log.cleanup;

import io.highwater.broker.log.index.AbortedTransaction;
import io.highwater.broker.log.segment.LogSegment;
import io.highwater.broker.log.segment.SegmentFiles;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;

/// A segment that is being written to replace others. Batches are buffered and written in large chunks.
final class CleanedSegment implements AutoCloseable {
    private final LogSegment segment;
    private final Disk disk;
    private final int indexIntervalBytes;
    private final int writeBytes;
    private final CompactionObserver observer;
    private final ByteBuf out;

    CleanedSegment(LogSegment segment, Disk disk, int indexIntervalBytes, int writeBytes, CompactionObserver observer) {
        this.segment = segment;
        this.disk = disk;
        this.indexIntervalBytes = indexIntervalBytes;
        this.writeBytes = writeBytes;
        this.observer = observer;
        this.out = Unpooled.directBuffer(writeBytes + writeBytes / 8);
    }

    /// Returns the buffer to which batches are appended.
    ByteBuf out() {
        return out;
    }

    /// Completes a filtered batch whose retained records were appended to [#out].
    ///
    /// @param transaction the aborted transaction to index with the batch, or null if none
    void filtered(@Nullable AbortedTransaction transaction) {
        if (transaction != null) {
            segment.transactionIndex().append(transaction);
        }
        if (out.readableBytes() >= writeBytes) {
            write();
        }
    }

    private void write() {
        if (out.readableBytes() > Integer.MAX_VALUE - segment.size()) {
            throw new CompactionImpossibleException("the compacted records do not fit into a segment of 2 GiB");
        }
        segment.append(out, indexIntervalBytes, 0);
        observer.written(out.readableBytes());
        out.clear();
    }

    /// Writes the buffered batches, and makes the segment and its indexes durable.
    SegmentFiles finish(long lastModifiedMs) {
        if (out.isReadable()) {
            write();
        }
        if (!segment.transactionIndex().writePending()) {
            throw new DiskFullException("write", segment.transactionIndex().file(), "no space left");
        }
        segment.seal();
        segment.batches().force();
        segment.indexPaths().forEach(disk::force);
        disk.force(segment.transactionIndex().file());
        disk.setLastModified(segment.batches().path(), lastModifiedMs);
        return segment.files().lastModified(lastModifiedMs);
    }

    @Override
    public void close() {
        segment.close();
        out.release();
    }
}
