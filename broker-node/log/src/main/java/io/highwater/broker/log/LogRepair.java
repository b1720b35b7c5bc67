package io.highwater.broker.log;

import io.highwater.broker.log.cleanup.SegmentRepair;

/// A running repair, and the generation of the log from which it was prepared.
///
/// @param work the repair, which receives its records on another thread
/// @param generation the log's generation; the result is discarded if the log is truncated in the meantime
public record LogRepair(SegmentRepair work, long generation) implements AutoCloseable {
    /// Makes the new segment durable, and returns it for [LogCleaner#swapIn].
    public LogCompaction.Finished finish() {
        return new LogCompaction.Finished(work.finish(), generation);
    }

    @Override
    public void close() {
        work.close();
    }
}
