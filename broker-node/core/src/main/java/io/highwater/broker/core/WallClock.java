package io.highwater.broker.core;

/// The time of day, for what is stored or compared with stored times. It may be set in either direction, so deadlines
/// use the monotonic `nowMs` that comes with each input instead.
@FunctionalInterface
public interface WallClock {
    /// For a host whose `nowMs` is the time of day.
    WallClock NEVER_SET = nowMs -> nowMs;

    /// The milliseconds since 1970 during the input that came with `nowMs`.
    long timestampMs(long nowMs);
}
