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

    /// Measures the dirty part of the log; empty if there is nothing to compact, or a compaction is in progress.
    ///
    /// @param durableEnd the checkpointed recovery point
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

    /// Starts a compaction; [#end] must follow.
    public Optional<LogCompaction> begin(long cleanedUpTo, long durableEnd) {
        Optional<LogCompaction> begun = survey(cleanedUpTo, durableEnd)
                .map(dirtiness -> partition.log().cleaner().prepareCompaction(dirtiness));
        underWay |= begun.isPresent();
        return begun;
    }

    /// Starts rewriting a corrupt segment, in the same way as a compaction; [#end] must follow.
    public Optional<LogRepair> beginRepair() {
        if (underWay || !isWanted()) {
            return Optional.empty();
        }
        Optional<LogRepair> begun =
                partition.log().cleaner().prepareRepair(partition.shard().nowMs());
        underWay = begun.isPresent();
        return begun;
    }

    /// Swaps in finished segments; the old ones are deleted later.
    ///
    /// @throws CompactionCancelledException if the partition is closing or offline
    public void swapIn(LogCompaction.Finished finished) {
        if (!isWanted()) {
            throw new CompactionCancelledException("the partition is leaving");
        }
        partition.maintenance().deleteLater(partition.log().cleaner().swapIn(finished));
    }

    /// Ends the compaction or repair, which must no longer access the log's files.
    public void end() {
        underWay = false;
        partition.workEnded();
    }

    /// Whether a compaction or repair is in progress, during which the files must not be moved or deleted.
    boolean isUnderWay() {
        return underWay;
    }

    /// Whether compaction may continue: the partition is neither closing nor offline.
    public boolean isWanted() {
        return !partition.isClosing() && !partition.isOffline();
    }
}
