package io.highwater.broker.core.quota;

/// Measures a client's recent usage of a quota.
public sealed interface Meter permits SlidingRate, TokenBucket {
    /// Whether nothing was used for so long that a new meter would give the same result.
    boolean isForgettable(long nowMs);
}
