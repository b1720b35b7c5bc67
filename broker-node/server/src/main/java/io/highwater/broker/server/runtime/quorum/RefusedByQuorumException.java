package io.highwater.broker.server.runtime.quorum;

/// Thrown when a majority of the voters rejects this node.
public final class RefusedByQuorumException extends RuntimeException {
    RefusedByQuorumException(String reason) {
        super("the quorum refuses this node: " + reason);
    }
}
