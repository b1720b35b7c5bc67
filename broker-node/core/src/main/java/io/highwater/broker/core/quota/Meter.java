package io.highwater.broker.core.quota;

/// Measures a client's recent usage of a quota.
public sealed interface Meter permits SlidingRate, TokenBucket {
    /// Whether the meter has been idle for long enough that a new one would give the same result.
    boolean isForgettable(long nowMs);
}
