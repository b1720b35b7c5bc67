package io.highwater.broker.core.raft;

import java.util.Optional;
import java.util.OptionalInt;

/// The durable election state of a replica: its latest known epoch, its vote in that epoch, and the leader.
///
/// @param epoch the epoch, starting at 0
/// @param leaderId the leader, if known
/// @param votedFor the candidate that this replica voted for, if any
public record ElectionState(int epoch, OptionalInt leaderId, Optional<ReplicaKey> votedFor) {
    /// The initial state, before any epoch is known.
    public static final ElectionState NONE = new ElectionState(0, OptionalInt.empty(), Optional.empty());

    /// Returns the state of a new epoch, without a known leader or a vote.
    static ElectionState of(int epoch) {
        return new ElectionState(epoch, OptionalInt.empty(), Optional.empty());
    }

    ElectionState vote(ReplicaKey candidate) {
        return new ElectionState(epoch, leaderId, Optional.of(candidate));
    }

    ElectionState wonBy(int leader) {
        return new ElectionState(epoch, OptionalInt.of(leader), votedFor);
    }

    boolean isLedBy(int id) {
        return leaderId.isPresent() && leaderId.getAsInt() == id;
    }
}
