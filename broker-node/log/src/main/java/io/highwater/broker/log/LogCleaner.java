package io.highwater.broker.log;

import io.highwater.broker.log.cleanup.Compaction;
import io.highwater.broker.log.cleanup.CompactionCancelledException;
import io.highwater.broker.log.cleanup.CompactionPlan;
import io.highwater.broker.log.cleanup.LogToClean;
import io.highwater.broker.log.cleanup.SegmentRepair;
import java.util.Optional;

/// Rewrites sealed segments of one log: compaction removes superseded records, and a repair replaces corrupt ones. The
/// work is prepared here and runs on another thread, and [#swapIn] installs the result.
///
/// Thread-safety: none; owned by the log's shard.
public final class LogCleaner {
    private final LocalLog log;
    private final LogReader reader;
    private final LogWriter writer;
    private final FailStop failStop;

    LogCleaner(LocalLog log, LogReader reader, LogWriter writer, FailStop failStop) {
        this.log = log;
        this.reader = reader;
        this.writer = writer;
        this.failStop = failStop;
    }

    /// Measures the part of the log that awaits compaction.
    ///
    /// @param cleanedUpTo the offset at which the last compaction ended, or 0 if unknown
    /// @param highWatermark the high watermark; only replicated records are compacted
    /// @param durableEnd the recovery point that a restart after a crash would find; offset gaps are allowed only
    ///     below it
    public LogToClean dirtiness(long cleanedUpTo, long highWatermark, long durableEnd, long nowMs) {
        // A transaction's marker must be as durable as its records: losing it would reopen the transaction.
        var durable =
                Math.min(highWatermark, Math.min(durableEnd, log.durability().recoveryPoint()));
        var settled = Math.min(durable, writer.producers().firstUnsettledOffset(durable));
        return LogToClean.of(
                log.segments(),
                log.localStartOffset(),
                cleanedUpTo,
                settled,
                log.config().compaction(),
                nowMs);
    }

    /// Prepares a compaction, which the caller must run on another thread and close.
    public LogCompaction prepareCompaction(LogToClean dirtiness) {
        failStop.requireNoFault();
        var aborted = reader.abortedTransactions(log.segments().first().baseOffset(), dirtiness.end());
        var plan = new CompactionPlan(log.disk(), log.directory(), log.segments(), writer.producers(), limits());
        return new LogCompaction(
                plan.prepare(dirtiness, aborted), log.durability().generation());
    }

    /// Prepares to rewrite the first corrupt segment, or returns empty if there is none. The caller runs the repair
    /// on another thread and closes it. Must not be called during a compaction.
    public Optional<LogRepair> prepareRepair(long nowMs) {
        failStop.requireNoFault();
        var segments = log.segments();
        var damaged = segments.firstDamaged();
        if (damaged.isEmpty()) {
            return Optional.empty();
        }
        var segment = segments.get(damaged.getAsInt());
        var end = segments.get(damaged.getAsInt() + 1).baseOffset();
        return Optional.of(new LogRepair(
                new SegmentRepair(log.disk(), log.directory(), segment, end, limits(), nowMs),
                log.durability().generation()));
    }

    private Compaction.Limits limits() {
        var config = log.config();
        return new Compaction.Limits(
                config.segmentBytes(),
                config.segmentIndexBytes(),
                config.indexIntervalBytes(),
                config.compaction().deleteRetentionMs());
    }

    /// Replaces the source segments with the result of a compaction or repair.
    ///
    /// @return the task that deletes the replaced files
    /// @throws CompactionCancelledException if the log was truncated or lost a source segment in the meantime
    public DeletionTask swapIn(LogCompaction.Finished finished) {
        return failStop.guard(() -> {
            if (finished.generation() != log.durability().generation()
                    || !log.segments().contain(finished.group().sources())) {
                throw new CompactionCancelledException("the log has changed");
            }
            return log.replace(finished.group());
        });
    }
}
