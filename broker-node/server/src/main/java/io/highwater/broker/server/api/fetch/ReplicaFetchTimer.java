package io.highwater.broker.server.api.fetch;

/// Decides when to respond to a follower's fetch. Pure; times are milliseconds of a monotonic clock.
///
/// @param newsMs the time from which [Finding#NEWS] triggers the response
/// @param expiresMs the time at which the response is sent in any case
record ReplicaFetchTimer(long newsMs, long expiresMs) {
    /// The time value for "no records are withheld".
    static final long NEVER = Long.MAX_VALUE;

    /// How long a follower that has acknowledged records may wait for the new high watermark; new records deliver
    /// it sooner. If it became leader in between, its consumers would not see the last records for a while.
    static final int NEWS_MS = 250;

    /// Replaces [#NEWS_MS] if consumers fetch from followers, where they wait for the new high watermark.
    static final int NEWS_FOR_READERS_MS = 25;

    /// Caps the wait, because a waiting fetch holds memory even after a disconnect. An early response is harmless.
    private static final int MAX_WAIT_MS = 5_000;

    /// The urgency of the data available for the follower, in ascending order.
    enum Finding {
        NOTHING,
        /// A new high watermark, or records that no request is waiting for.
        NEWS,
        /// Records or a deletion that a client is waiting for, or an error.
        URGENT;

        Finding or(Finding other) {
            return compareTo(other) >= 0 ? this : other;
        }
    }

    /// @param acknowledges whether the request reports progress of the follower
    /// @param newsWaitMs how long [Finding#NEWS] may be delayed after such a request
    static ReplicaFetchTimer of(long nowMs, int maxWaitMs, boolean acknowledges, int newsWaitMs) {
        long expiresMs = nowMs + Math.min(maxWaitMs, MAX_WAIT_MS);
        return new ReplicaFetchTimer(acknowledges ? Math.min(expiresMs, nowMs + newsWaitMs) : expiresMs, expiresMs);
    }

    /// Returns `nowMs` if the response is due, otherwise the time of the next check unless an append comes first.
    ///
    /// @param lingersUntilMs until when to wait for further appends; at most `nowMs` for no wait
    /// @param withheldUntilMs when withheld records may be sent; [#NEVER] if there are none
    long dueMs(Finding finding, long lingersUntilMs, long withheldUntilMs, long nowMs) {
        if (lingersUntilMs > nowMs) {
            return lingersUntilMs;
        }
        if (finding == Finding.URGENT || nowMs >= expiresMs || (finding == Finding.NEWS && nowMs >= newsMs)) {
            return nowMs;
        }
        return Math.min(Math.max(withheldUntilMs, nowMs + 1), nowMs < newsMs ? newsMs : expiresMs);
    }
}
