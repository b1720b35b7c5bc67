package io.highwater.relay.source;

/// The delivery guarantee for outbox rows, set by `highwater.relay.delivery`.
public enum DeliveryGuarantee {
    /// Exactly once if the cluster supports and permits transactions, otherwise at least once.
    AUTO,
    /// Exactly once. If transactions are unavailable, the relay sends nothing and reports why.
    EXACTLY_ONCE,
    /// At least once, on any cluster. A crash can cause duplicates.
    AT_LEAST_ONCE
}
