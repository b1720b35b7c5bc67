package io.highwater.broker.log.cleanup;

import io.highwater.broker.log.segment.LogSegment;
import io.highwater.broker.log.segment.SegmentFiles;
import java.util.List;

/// Consecutive segments, and the new segment in `.cleaned` files that replaces them. The files are durable.
///
/// @param sources the segments to replace, which only the log's shard may access
/// @param files the files of the new segment
public record CleanedGroup(List<LogSegment> sources, SegmentFiles files) {
    /// Receives a cleaned group. Called on any thread; returns once the replacement has taken effect.
    @FunctionalInterface
    public interface Sink {
        /// Replaces the group's source segments with the new segment.
        ///
        /// @throws CompactionCancelledException if the source segments are no longer part of the log
        void accept(CleanedGroup group);
    }
}
