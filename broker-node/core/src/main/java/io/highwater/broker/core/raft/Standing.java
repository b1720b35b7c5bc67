package io.highwater.broker.core.raft;

/// The health of a replica as a member of the quorum.
public enum Standing {
    /// The replica neither leads a majority nor has contact with a leader.
    NO_QUORUM,
    /// The replica has not yet caught up with the committed records since it started.
    CATCHING_UP,
    /// The node is a voter, but the committed voter set does not yet contain its directory id.
    AWAITING_VOTE,
    /// The replica votes, or follows as an observer.
    SOUND
}
