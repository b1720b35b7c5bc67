package io.highwater.broker.core.raft;

/// The part a replica plays in the present epoch.
///
/// ```
///            no leader in time                majority would vote        majority votes
/// Unattached ───────────────────▶ Prospective ───────────────────▶ Candidate ──────────▶ Leader
///     ▲  ▲                          ▲     │ minority                  │ lost                │
///     │  └──────────────────────────┼─────┘                           └▶ Prospective        │
///     │ newer epoch (from anywhere) │ leader silent                                         │
///     │                             │                                                       │
///     └───────── Follower ──────────┘        Resigned ◀─────── no majority fetches, or asked to
/// ```
///
/// Observers are never more than followers.
sealed interface EpochState {
    /// When to act if no event comes before.
    long deadlineMs();

    /// Knows no leader, and waits for one.
    record Unattached(long deadlineMs) implements EpochState {}

    /// Fetches from the leader.
    ///
    /// @param silentAtMs when the leader counts as silent
    /// @param hasHeard   whether the leader has answered a fetch in this epoch
    record Follower(RaftFollower following, long silentAtMs, boolean hasHeard) implements EpochState {
        @Override
        public long deadlineMs() {
            return Math.min(silentAtMs, following.deadlineMs());
        }
    }

    /// Asks whether it would win, without disturbing other nodes (KIP-996).
    record Prospective(EpochElection ballot, long deadlineMs) implements EpochState {}

    /// Has voted for itself in a new epoch.
    record Candidate(EpochElection ballot, long deadlineMs) implements EpochState {}

    /// Leads the epoch.
    record Leader(RaftLeader leading) implements EpochState {
        @Override
        public long deadlineMs() {
            return leading.deadlineMs();
        }
    }

    /// Has led the epoch and takes no part in it any more.
    record Resigned(long deadlineMs) implements EpochState {}
}
