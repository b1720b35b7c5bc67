package io.highwater.broker.server.api.fetch;

/// Aligns the times at which the fetches of idle consumers end. A hundred empty answers in a row cost a fraction of a
/// hundred wake-ups, each of which finds the processor's caches cold.
///
/// The beat is [#MAX_DELAY_MS] slower than the wait that a consumer asks for. A wait that would end shortly before a
/// beat ends with it, and any other wait ends on time. So a consumer that is out of step gains on the beat until it is
/// caught, and then stays.
final class FetchWaitAligner {
    private static final int MAX_DELAY_MS = 32;

    /// A consumer that asks for less wants its timing.
    private static final int MIN_WAIT_MS = 500;

    /// No more share a beat, because a shard serves nothing else while it answers them.
    private static final int CONNECTIONS = 512;

    /// Between the beats of such groups. A prime, so that they spread over any period.
    private static final int SHIFT_MS = 61;

    private FetchWaitAligner() {}

    /// When a fetch that finds no records is answered: never early, and at most [#MAX_DELAY_MS] late.
    static long deadlineMs(long nowMs, int waitMs, long connectionId) {
        long askedMs = nowMs + waitMs;
        if (waitMs < MIN_WAIT_MS) {
            return askedMs;
        }
        long untilBeatMs = Math.floorMod(connectionId / CONNECTIONS * SHIFT_MS - askedMs, (long) waitMs + MAX_DELAY_MS);
        return untilBeatMs <= MAX_DELAY_MS ? askedMs + untilBeatMs : askedMs;
    }
}
