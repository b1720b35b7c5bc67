package io.highwater.broker.log.segment;

import io.highwater.broker.log.store.LogFile;
import io.netty.util.AbstractReferenceCounted;
import io.netty.util.ReferenceCounted;

/// The reference-counted open file of a segment. It closes when the segment and every [FileRecords] have released it,
/// so reads that began before a deletion can finish.
public final class SegmentFile extends AbstractReferenceCounted {
    private final LogFile file;

    SegmentFile(LogFile file) {
        this.file = file;
    }

    /// Returns the file, which must not be used after the caller has released its reference.
    public LogFile file() {
        return file;
    }

    @Override
    protected void deallocate() {
        file.close();
    }

    @Override
    public ReferenceCounted touch(Object hint) {
        return this;
    }
}
