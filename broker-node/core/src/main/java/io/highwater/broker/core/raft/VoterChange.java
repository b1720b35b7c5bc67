package io.highwater.broker.core.raft;

/// A change to the voter set that affects a single voter.
public sealed interface VoterChange {
    /// Makes an observer that has caught up a voter.
    record Add(Voter voter) implements VoterChange {}

    /// Removes a voter, which may be the leader itself.
    record Remove(ReplicaKey voter) implements VoterChange {}

    /// Updates a voter's endpoints and directory id.
    record Update(Voter voter) implements VoterChange {}
}
