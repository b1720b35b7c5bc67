package io.highwater.broker.server.api.fetch;

/// Decides when to respond to a follower's fetch. Pure; times are milliseconds of a monotonic clock.
///
/// @param newsMs the time from which [Finding#NEWS] triggers the response
/// @param expiresMs the time at which the response is sent in any case
record ReplicaFetchTimer(long newsMs, long expiresMs) {
    /// Instead of a time: nothing is held back.
    static final long NEVER = Long.MAX_VALUE;

    /// How long a follower that acknowledged records may wait to hear that all others have, too. It hears earlier when
    /// there are more records. If it became the leader before, its readers would miss the last ones for a while.
    static final int NEWS_MS = 250;

    /// Replaces [#NEWS_MS] if consumers fetch from followers, where they wait for the new high watermark.
    static final int NEWS_FOR_READERS_MS = 25;

    /// A fetch takes memory while it waits, also when its connection is gone. An early answer does no harm.
    private static final int MAX_WAIT_MS = 5_000;

    /// The urgency of the data available for the follower, in ascending order.
    enum Finding {
        NOTHING,
        /// A new high watermark, or records that no request waits for.
        NEWS,
        /// Records, an error, or a deletion that a client waits for.
        URGENT;

        Finding or(Finding other) {
            return compareTo(other) >= 0 ? this : other;
        }
    }

    /// @param acknowledges whether the request says that the follower has got further
    /// @param newsWaitMs   how long news may wait after such a request
    static ReplicaFetchTimer of(long nowMs, int maxWaitMs, boolean acknowledges, int newsWaitMs) {
        long expiresMs = nowMs + Math.min(maxWaitMs, MAX_WAIT_MS);
        return new ReplicaFetchTimer(acknowledges ? Math.min(expiresMs, nowMs + newsWaitMs) : expiresMs, expiresMs);
    }

    /// `nowMs` when the answer is due, otherwise when to look again if nothing is appended before.
    ///
    /// @param lingersUntilMs  until when the answer waits for further appends; not after `nowMs` when it does not
    /// @param withheldUntilMs when records that were held back may go; [#NEVER] when there are none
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
