package io.highwater.broker.core.raft;

import io.highwater.broker.protocol.Uuid;

/// Identifies a replica by node id and directory id, so that a node that has lost its disk is not mistaken for the
/// replica that voted.
///
/// @param id the node id
/// @param directoryId the id of the node's metadata directory; [Uuid#ZERO] while it is unknown
public record ReplicaKey(int id, Uuid directoryId) {
    /// Apache Kafka's reserved id for a lost directory, which no real directory has.
    private static final Uuid LOST = new Uuid(0, 1);

    /// Returns this node's key with a lost directory: it counts toward the quorum size, but never votes or
    /// acknowledges.
    ReplicaKey vacated() {
        return new ReplicaKey(id, LOST);
    }

    boolean isVacant() {
        return directoryId.equals(LOST);
    }

    /// Whether both keys may identify the same replica. An unknown directory id matches any other.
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
