package io.highwater.broker.core.raft;

import java.util.Optional;
import java.util.OptionalInt;

/// The durable state of a replica: the newest epoch it knows, its vote there, and the winner.
///
/// @param epoch    from 0
/// @param leaderId the leader, where known
/// @param votedFor the node we voted for, where we did
public record ElectionState(int epoch, OptionalInt leaderId, Optional<ReplicaKey> votedFor) {
    /// No epoch is known.
    public static final ElectionState NONE = new ElectionState(0, OptionalInt.empty(), Optional.empty());

    /// A newer epoch, without a known leader or a vote.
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
