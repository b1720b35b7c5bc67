package io.highwater.broker.log.segment;

import io.highwater.broker.log.index.OffsetIndex;
import io.highwater.broker.log.index.TimeIndex;

/// The sizes and modification time of a segment's files, as a directory listing shows them.
///
/// @param baseOffset the offset in the file names
/// @param logSize the size of the log file in bytes
/// @param indexSize the size of the offset index in bytes, [#MISSING] if there is none
/// @param timeIndexSize the size of the time index in bytes, [#MISSING] if there is none
/// @param lastModifiedMs when the log file was last written
public record SegmentFiles(long baseOffset, long logSize, long indexSize, long timeIndexSize, long lastModifiedMs) {
    /// The size that denotes a missing file.
    public static final long MISSING = -1;

    /// Whether an index ends in a partial entry, the offset index is missing although the segment is large enough
    /// to need one, or the time index lacks even its closing entry, as after a full disk.
    boolean hasDoubtfulIndexes(int indexIntervalBytes) {
        var missing = indexSize == MISSING && logSize > 2L * indexIntervalBytes;
        var neverClosed = timeIndexSize <= 0 && logSize > 0;
        return missing
                || neverClosed
                || indexSize % OffsetIndex.ENTRY_SIZE > 0
                || timeIndexSize % TimeIndex.ENTRY_SIZE > 0;
    }

    /// Returns a copy with another modification time.
    public SegmentFiles lastModified(long timeMs) {
        return new SegmentFiles(baseOffset, logSize, indexSize, timeIndexSize, timeMs);
    }
}
