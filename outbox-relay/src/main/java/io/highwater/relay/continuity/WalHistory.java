package io.highwater.relay.continuity;

/// Whether the database's write-ahead log is the one in which a position was reached. A restored server gives the
/// same log positions and transaction ids to other changes, so numbers do not tell.
public enum WalHistory {
    /// It is, up to the position.
    SHARED,
    /// It is not.
    FORKED,
    /// The log of that time cannot be read.
    UNKNOWN
}
