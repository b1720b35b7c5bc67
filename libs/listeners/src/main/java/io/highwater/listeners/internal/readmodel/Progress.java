package io.highwater.listeners.internal.readmodel;

import java.util.Set;

/// How far a generation has read in one partition.
///
/// @param nextOffset all records below it are finished
/// @param endOffset the log's end when it was last measured
/// @param deadOffsets the records that were dead letters when the replay began, and had never taken effect
record Progress(String topicId, long startOffset, long nextOffset, long endOffset, Set<Long> deadOffsets) {
    long total() {
        return endOffset - startOffset;
    }

    long read() {
        return Math.min(nextOffset, endOffset) - startOffset;
    }

    Progress withDeadOffsets(Set<Long> offsets) {
        return new Progress(topicId, startOffset, nextOffset, endOffset, offsets);
    }
}
