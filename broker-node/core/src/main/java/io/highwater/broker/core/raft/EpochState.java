package io.highwater.broker.core.raft;

/// A replica's Raft role in the current epoch.
///
/// ```
///            no leader in time                majority would vote        majority votes
/// Unattached ───────────────────▶ Prospective ───────────────────▶ Candidate ──────────▶ Leader
///     ▲  ▲                          ▲     │ minority                  │ lost                │
///     │  └──────────────────────────┼─────┘                           └▶ Prospective        │
///     │ newer epoch (from anywhere) │ fetch timeout                                         │
///     │                             │                                                       │
///     └───────── Follower ──────────┘        Resigned ◀─────── no majority fetches, or on request
/// ```
///
/// Observers never advance beyond follower.
sealed interface EpochState {
    /// Returns when the state needs a tick, unless another event arrives first.
    long deadlineMs();

    /// The replica has no known leader and waits for one.
    record Unattached(long deadlineMs) implements EpochState {}

    /// The replica fetches from the leader.
    ///
    /// @param silentAtMs when the fetch timeout expires
    /// @param hasHeard whether the leader has responded to a fetch in this epoch
    record Follower(RaftFollower following, long silentAtMs, boolean hasHeard) implements EpochState {
        @Override
        public long deadlineMs() {
            return Math.min(silentAtMs, following.deadlineMs());
        }
    }

    /// The replica holds a pre-vote, to find out whether it would win without disrupting other nodes (KIP-996).
    record Prospective(EpochElection ballot, long deadlineMs) implements EpochState {}

    /// The replica has voted for itself in a new epoch.
    record Candidate(EpochElection ballot, long deadlineMs) implements EpochState {}

    /// The replica leads the epoch.
    record Leader(RaftLeader leading) implements EpochState {
        @Override
        public long deadlineMs() {
            return leading.deadlineMs();
        }
    }

    /// The replica has resigned as leader and takes no further part in this epoch.
    record Resigned(long deadlineMs) implements EpochState {}
}
