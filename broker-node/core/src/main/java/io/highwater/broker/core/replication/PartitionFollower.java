package io.highwater.broker.core.replication;

import io.highwater.broker.protocol.ErrorCode;

/// The follower's logic for one partition: decides what to fetch and how to handle the response.
///
/// The follower's log may hold unacknowledged records from an older leader that the current leader lacks. Each fetch
/// carries the epoch of the follower's last record, and the leader responds with that epoch's end offset in its own
/// log. The follower truncates to the last offset that both may share, and fetches again until the logs agree. The high
/// watermark is not used for truncation, because it reaches the follower late.
///
/// A response is accepted only if its fetch was sent in the current leader epoch and from the current log end offset.
///
/// Thread-safety: none; owned by the partition's shard. Source: KIP-101, KIP-279, KIP-320, KIP-595 (diverging epoch in
/// the response), KAFKA-14704, KAFKA-18991.
public final class PartitionFollower {
    private final int leaderEpoch;
    private long highWatermark;

    /// @param leaderEpoch the epoch of the leader to follow
    /// @param highWatermark the last known high watermark
    public PartitionFollower(int leaderEpoch, long highWatermark) {
        this.leaderEpoch = leaderEpoch;
        this.highWatermark = highWatermark;
    }

    /// Returns the position of the next fetch.
    public FollowerFetch next(ReplicaLog log) {
        return new FollowerFetch(leaderEpoch, log.nextOffset(), log.lastEpoch());
    }

    /// Returns the step to take for a fetch response.
    ///
    /// @param asked the fetch to which the response belongs
    public FollowerStep on(FollowerFetch asked, LeaderAnswer answer, ReplicaLog log) {
        if (!asked.equals(next(log))) {
            return new FollowerStep.Ignore();
        }
        return switch (answer) {
            case LeaderAnswer.Records _ -> new FollowerStep.Append();
            case LeaderAnswer.Diverging diverging -> truncate(diverging, log);
            case LeaderAnswer.Refused(ErrorCode error, long logStartOffset) ->
                error == ErrorCode.OFFSET_OUT_OF_RANGE && isOutside(logStartOffset, log)
                        ? startOver(logStartOffset)
                        : new FollowerStep.Wait(error);
        };
    }

    /// Computes the truncation offset. Each log may have epochs that the other lacks, so they agree at most up to
    /// the end of the latest local epoch that is not above the response's. If they diverge earlier, the next
    /// response shows it.
    private FollowerStep truncate(LeaderAnswer.Diverging diverging, ReplicaLog log) {
        ReplicaLog.EpochEnd ours = log.endOf(diverging.epoch());
        long shared = ours.epoch() == diverging.epoch()
                ? Math.min(ours.endOffset(), diverging.endOffset())
                : ours.endOffset();
        long offset = Math.min(ours.epoch() < 0 ? log.logStartOffset() : shared, log.nextOffset());
        long before = highWatermark;
        highWatermark = Math.min(highWatermark, offset);
        return new FollowerStep.Truncate(offset, highWatermark, before);
    }

    private static boolean isOutside(long leaderStartOffset, ReplicaLog log) {
        return leaderStartOffset >= 0
                && (leaderStartOffset > log.nextOffset() || log.logStartOffset() == log.nextOffset());
    }

    private FollowerStep startOver(long offset) {
        highWatermark = offset;
        return new FollowerStep.StartOver(offset);
    }

    /// Records a truncation. It may exceed the requested one, as a log cannot end among remote-only records.
    public void truncated(long logEnd) {
        highWatermark = Math.min(highWatermark, logEnd);
    }

    /// Updates the high watermark after the records of a response have been appended.
    ///
    /// @return whether the high watermark has advanced
    public boolean appended(long leaderHighWatermark, long logEnd) {
        long reached = Math.min(leaderHighWatermark, logEnd);
        if (reached <= highWatermark) {
            return false;
        }
        highWatermark = reached;
        return true;
    }

    /// Returns the offset before which this follower knows all records to be committed.
    public long highWatermark() {
        return highWatermark;
    }

    public int leaderEpoch() {
        return leaderEpoch;
    }
}
