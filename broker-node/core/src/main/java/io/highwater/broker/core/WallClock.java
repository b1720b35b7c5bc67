package io.highwater.broker.core;

/// Wall-clock time, for timestamps that are stored or compared with stored ones. The clock may jump in either
/// direction, so deadlines use the monotonic `nowMs` that comes with each input instead.
@FunctionalInterface
public interface WallClock {
    /// Returns `nowMs` unchanged, for a host that passes wall-clock time as `nowMs`.
    WallClock NEVER_SET = nowMs -> nowMs;

    /// Returns the wall-clock time, in epoch milliseconds, of the input with the monotonic time `nowMs`.
    long timestampMs(long nowMs);
}
