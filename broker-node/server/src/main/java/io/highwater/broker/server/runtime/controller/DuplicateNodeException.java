package io.highwater.broker.server.runtime.controller;

import io.highwater.broker.core.raft.ReplicaKey;

/// Thrown when another live broker has the same node id.
public final class DuplicateNodeException extends RuntimeException {
    DuplicateNodeException(int nodeId, String other) {
        super("a living broker at %s has node.id = %s already; give this one another id, or stop that one"
                .formatted(other, nodeId));
    }

    /// Creates the exception for a node id that is already a voter with another directory id.
    DuplicateNodeException(ReplicaKey voter) {
        super(("node.id = %s already votes in the quorum, with the directory %s: if that node is alive, give this one"
                        + " another id; if its disk is lost, take it out first with kafka-metadata-quorum"
                        + " remove-controller")
                .formatted(voter.id(), voter.directoryId()));
    }
}
