package io.highwater.relay.source;

/// How often a row may come into the log; `highwater.relay.delivery`.
public enum DeliveryGuarantee {
    /// Exactly once where the cluster has transactions and allows them, at least once elsewhere.
    AUTO,
    /// Once. Sends nothing, and says why, where the cluster has no transactions.
    EXACTLY_ONCE,
    /// Once, or twice after a crash, on every cluster.
    AT_LEAST_ONCE
}
