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

    /// @param caughtUpMs when it is assumed to have had everything: now for an in-sync replica, else long ago
    FollowerProgress(long caughtUpMs) {
        this.caughtUpMs = caughtUpMs;
    }

    void fetched(long offset, long fromBrokerEpoch, long leaderEnd, long nowMs) {
        if (offset >= leaderEnd) {
            caughtUpMs = Math.max(caughtUpMs, nowMs);
        } else if (offset >= leaderEndAtLastFetch) {
            // Under steady load a follower never reaches the end of the log. But it reaches what was the
            // end at its last fetch.
            caughtUpMs = Math.max(caughtUpMs, lastFetchMs);
        }
        // A new process may have lost the end of its log, so its larger offset must not count any more. The
        // same process loses nothing: if it asks for a smaller offset, a later request on another connection
        // has overtaken this one.
        nextOffset = fromBrokerEpoch == brokerEpoch ? Math.max(nextOffset, offset) : offset;
        brokerEpoch = fromBrokerEpoch;
        lastFetchMs = nowMs;
        leaderEndAtLastFetch = leaderEnd;
    }

    /// The follower had everything up to this moment, even if it has waited for new records for a long time.
    void leaderAppends(long leaderEnd, long nowMs) {
        if (nextOffset == leaderEnd) {
            caughtUpMs = Math.max(caughtUpMs, nowMs);
        }
    }

    /// Returns the follower's log end offset, or -1 before its first fetch.
    long nextOffset() {
        return nextOffset;
    }

    /// The registration that it last fetched with; -1 before its first fetch.
    long brokerEpoch() {
        return brokerEpoch;
    }

    /// Whether it had everything not longer ago than `maxLagMs`.
    boolean isInTime(long leaderEnd, long nowMs, long maxLagMs) {
        return nextOffset == leaderEnd || nowMs - caughtUpMs <= maxLagMs;
    }
}
