package io.highwater.broker.core.replication;

/// The replication progress of one follower, derived from its fetches.
///
/// Thread-safety: none; owned by its leader.
final class FollowerProgress {
    private static final long UNKNOWN = -1;

    private long nextOffset = UNKNOWN;
    private long brokerEpoch = UNKNOWN;
    private long caughtUpMs;
    private long lastFetchMs;
    private long leaderEndAtLastFetch = Long.MAX_VALUE;

    /// @param caughtUpMs the assumed last caught-up time: now for an in-sync replica, otherwise beyond the maximum
    ///     lag
    FollowerProgress(long caughtUpMs) {
        this.caughtUpMs = caughtUpMs;
    }

    void fetched(long offset, long fromBrokerEpoch, long leaderEnd, long nowMs) {
        if (offset >= leaderEnd) {
            caughtUpMs = Math.max(caughtUpMs, nowMs);
        } else if (offset >= leaderEndAtLastFetch) {
            // Under steady load, a follower never reaches the log end, but it reaches the log end as of its previous
            // fetch.
            caughtUpMs = Math.max(caughtUpMs, lastFetchMs);
        }
        // A restarted broker may have lost the tail of its log, so its earlier offset no longer counts. Within one
        // broker epoch nothing is lost: a smaller offset means that a later request on another connection has overtaken
        // this one.
        nextOffset = fromBrokerEpoch == brokerEpoch ? Math.max(nextOffset, offset) : offset;
        brokerEpoch = fromBrokerEpoch;
        lastFetchMs = nowMs;
        leaderEndAtLastFetch = leaderEnd;
    }

    /// Called before an append. A follower at the log end was caught up until now, however long it was idle.
    void leaderAppends(long leaderEnd, long nowMs) {
        if (nextOffset == leaderEnd) {
            caughtUpMs = Math.max(caughtUpMs, nowMs);
        }
    }

    /// Returns the follower's log end offset, or -1 before its first fetch.
    long nextOffset() {
        return nextOffset;
    }

    /// Returns the broker epoch of the follower's last fetch, or -1 before its first.
    long brokerEpoch() {
        return brokerEpoch;
    }

    /// Whether the follower is at the log end, or was caught up within the last `maxLagMs`.
    boolean isInTime(long leaderEnd, long nowMs, long maxLagMs) {
        return nextOffset == leaderEnd || nowMs - caughtUpMs <= maxLagMs;
    }
}
