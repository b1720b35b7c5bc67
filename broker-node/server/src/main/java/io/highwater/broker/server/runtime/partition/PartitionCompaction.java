package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.log.LogCompaction;
import io.highwater.broker.log.LogRepair;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.log.cleanup.CompactionCancelledException;
import io.highwater.broker.log.cleanup.LogToClean;
import java.util.Optional;

/// The compaction steps that run on the partition's shard: measuring, preparing, and swapping in finished segments.
///
/// Thread-safety: the partition's shard; [#isWanted] may be called from any thread.
public final class PartitionCompaction {
    private final Partition partition;
    private boolean underWay;

    PartitionCompaction(Partition partition) {
        this.partition = partition;
    }

    /// How much waits; empty when this partition is not to be compacted, or is being so.
    ///
    /// @param durableEnd up to where a start after a crash would take the log for flushed
    public Optional<LogToClean> survey(long cleanedUpTo, long durableEnd) {
        PartitionLog log = partition.log();
        if (!log.config().compacts() || underWay || !isWanted()) {
            return Optional.empty();
        }
        return Optional.of(log.cleaner()
                        .dirtiness(
                                cleanedUpTo,
                                partition.highWatermark(),
                                durableEnd,
                                partition.shard().nowMs()))
                .filter(dirtiness -> dirtiness.dirtyBytes() > 0);
    }

    /// Begins a compaction; [#end] must follow.
    public Optional<LogCompaction> begin(long cleanedUpTo, long durableEnd) {
        Optional<LogCompaction> begun = survey(cleanedUpTo, durableEnd)
                .map(dirtiness -> partition.log().cleaner().prepareCompaction(dirtiness));
        underWay |= begun.isPresent();
        return begun;
    }

    /// Begins to write a damaged segment anew, as compaction does with good ones; [#end] must follow.
    public Optional<LogRepair> beginRepair() {
        if (underWay || !isWanted()) {
            return Optional.empty();
        }
        Optional<LogRepair> begun =
                partition.log().cleaner().prepareRepair(partition.shard().nowMs());
        underWay = begun.isPresent();
        return begun;
    }

    /// Puts finished segments in their place; the old ones are deleted later.
    ///
    /// @throws CompactionCancelledException when the partition is leaving
    public void swapIn(LogCompaction.Finished finished) {
        if (!isWanted()) {
            throw new CompactionCancelledException("the partition is leaving");
        }
        partition.maintenance().deleteLater(partition.log().cleaner().swapIn(finished));
    }

    /// The compaction is over: nothing works on the files of the log any more.
    public void end() {
        underWay = false;
        partition.workEnded();
    }

    /// Whether one is under way: until it ends, the files must stay where they are.
    boolean isUnderWay() {
        return underWay;
    }

    /// Whether it makes sense to go on.
    public boolean isWanted() {
        return !partition.isClosing() && !partition.isOffline();
    }
}
