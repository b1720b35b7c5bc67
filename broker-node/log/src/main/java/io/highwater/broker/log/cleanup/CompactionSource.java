package io.highwater.broker.log.cleanup;

import io.highwater.broker.log.segment.LogSegment;
import io.highwater.broker.log.segment.SegmentFile;
import io.highwater.broker.log.segment.SegmentFiles;

/// A sealed segment to be compacted, as of when the log's shard prepared the compaction.
///
/// @param segment the segment, which only the shard may access
/// @param file a retained reference to the segment's log file
/// @param files the sizes of the segment's files
/// @param end the base offset of the next segment
record CompactionSource(LogSegment segment, SegmentFile file, SegmentFiles files, long end) {
    long baseOffset() {
        return files.baseOffset();
    }

    int size() {
        return (int) files.logSize();
    }
}
