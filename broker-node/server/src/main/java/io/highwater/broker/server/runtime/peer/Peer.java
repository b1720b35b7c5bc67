package io.highwater.broker.server.runtime.peer;

/// Another node of the cluster, and the address of its broker or controller listener.
public record Peer(int id, String host, int port, Role role) {
    /// The kind of listener. Each may require different credentials.
    public enum Role {
        CONTROLLER,
        BROKER
    }

    /// Creates a peer for a controller listener.
    public Peer(int id, String host, int port) {
        this(id, host, port, Role.CONTROLLER);
    }

    @Override
    public String toString() {
        return "node %s at %s:%s".formatted(id, host, port);
    }
}
