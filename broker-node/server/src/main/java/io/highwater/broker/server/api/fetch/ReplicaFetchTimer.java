package io.highwater.broker.server.api.fetch;

/// When the fetch of a follower is answered. Pure; times are milliseconds of a clock that only goes forward.
///
/// @param newsMs    from when on [Finding#NEWS] is reason enough
/// @param expiresMs from when on no reason is needed
record ReplicaFetchTimer(long newsMs, long expiresMs) {
    /// Instead of a time: nothing is held back.
    static final long NEVER = Long.MAX_VALUE;

    /// How long a follower that acknowledged records may wait to hear that all others have, too. It hears earlier when
    /// there are more records. If it became the leader before, its readers would miss the last ones for a while.
    static final int NEWS_MS = 250;

    /// The same where consumers are sent to followers, and so wait for that news.
    static final int NEWS_FOR_READERS_MS = 25;

    /// A fetch takes memory while it waits, also when its connection is gone. An early answer does no harm.
    private static final int MAX_WAIT_MS = 5_000;

    /// What there is to tell, from the least to the most.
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
