package io.highwater.broker.log;

import io.highwater.broker.log.cleanup.CleanedGroup;
import io.highwater.broker.log.cleanup.Compaction;

/// A running compaction, and the generation of the log from which it was prepared.
///
/// @param work the compaction, to be run on another thread
/// @param generation the log's generation; the result is discarded if the log is truncated in the meantime
public record LogCompaction(Compaction work, long generation) implements AutoCloseable {
    /// A cleaned group of segments that is ready to be swapped into the log.
    ///
    /// @param generation the log's generation when the compaction was prepared
    public record Finished(CleanedGroup group, long generation) {}

    /// Wraps a cleaned group for [LogCleaner#swapIn].
    public Finished finished(CleanedGroup group) {
        return new Finished(group, generation);
    }

    @Override
    public void close() {
        work.close();
    }
}
