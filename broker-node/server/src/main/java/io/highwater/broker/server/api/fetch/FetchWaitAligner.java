package io.highwater.broker.server.api.fetch;

/// Aligns the deadlines of idle consumers' fetches. Sending a hundred empty responses together is much cheaper than a
/// hundred separate wake-ups with cold CPU caches.
///
/// Deadlines align to a tick whose period is the requested wait plus [#MAX_DELAY_MS]. A wait that would end shortly
/// before a tick is extended to it; any other ends on time. An unaligned consumer therefore drifts towards the tick,
/// and stays aligned once it reaches it.
final class FetchWaitAligner {
    private static final int MAX_DELAY_MS = 32;

    /// Shorter waits are not aligned, because such consumers depend on their timing.
    private static final int MIN_WAIT_MS = 500;

    /// The maximum connections per tick, because a shard serves nothing else while it responds to them.
    private static final int CONNECTIONS = 512;

    /// The offset between the ticks of connection groups. A prime, so that they spread over any period.
    private static final int SHIFT_MS = 61;

    private FetchWaitAligner() {}

    /// Returns the deadline of a fetch that finds no records: never early, and at most [#MAX_DELAY_MS] late.
    static long deadlineMs(long nowMs, int waitMs, long connectionId) {
        long askedMs = nowMs + waitMs;
        if (waitMs < MIN_WAIT_MS) {
            return askedMs;
        }
        long untilBeatMs = Math.floorMod(connectionId / CONNECTIONS * SHIFT_MS - askedMs, (long) waitMs + MAX_DELAY_MS);
        return untilBeatMs <= MAX_DELAY_MS ? askedMs + untilBeatMs : askedMs;
    }
}
