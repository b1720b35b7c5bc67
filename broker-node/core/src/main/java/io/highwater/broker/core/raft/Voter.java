package io.highwater.broker.core.raft;

import java.util.List;

/// A voting replica and its endpoints.
public record Voter(ReplicaKey key, List<Endpoint> endpoints) {
    public Voter {
        endpoints = List.copyOf(endpoints);
    }

    /// The address of one listener.
    public record Endpoint(String listener, String host, int port) {}
}
