package io.highwater.broker.core.raft;

/// Whether a replica does its part in the quorum.
public enum Standing {
    /// It neither leads a majority nor hears a leader.
    NO_QUORUM,
    /// It has not had all committed records since its start.
    CATCHING_UP,
    /// Its node is a voter, but the committed voters do not name its disk yet.
    AWAITING_VOTE,
    /// It votes, or follows as an observer.
    SOUND
}
