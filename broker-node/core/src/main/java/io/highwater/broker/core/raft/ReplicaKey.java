package io.highwater.broker.core.raft;

import io.highwater.broker.protocol.Uuid;

/// A voter: a node together with its disk, so that a node that lost its disk is not taken for the one that
/// voted.
///
/// @param id          the node's id
/// @param directoryId the id of its metadata directory; [Uuid#ZERO] where it is not known (yet)
public record ReplicaKey(int id, Uuid directoryId) {
    /// Apache Kafka's reserved id of a lost directory. No disk has it.
    private static final Uuid LOST = new Uuid(0, 1);

    /// The same node without a disk: it counts in the size of the quorum, but never votes or acknowledges.
    ReplicaKey vacated() {
        return new ReplicaKey(id, LOST);
    }

    boolean isVacant() {
        return directoryId.equals(LOST);
    }

    /// Whether both may be the same: an unknown directory matches every other.
    public boolean matches(ReplicaKey other) {
        return id == other.id
                && (directoryId.equals(other.directoryId)
                        || directoryId.equals(Uuid.ZERO)
                        || other.directoryId.equals(Uuid.ZERO));
    }

    @Override
    public String toString() {
        return directoryId.equals(Uuid.ZERO) ? Integer.toString(id) : id + "-" + directoryId;
    }
}
