package io.highwater.relay.continuity;

/// Whether the database's WAL is the one in which an offset was reached. A restored server reuses LSNs and transaction
/// ids for other changes, so the numbers alone prove nothing.
public enum WalHistory {
    /// The WAL is the same up to the offset.
    SHARED,
    /// The WAL diverged before the offset.
    FORKED,
    /// The WAL at the offset cannot be read.
    UNKNOWN
}
