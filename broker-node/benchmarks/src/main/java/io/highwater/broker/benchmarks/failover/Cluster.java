package io.highwater.broker.benchmarks.failover;

import java.io.IOException;

/// Nodes that can be hurt. Ids count from 1.
public interface Cluster extends AutoCloseable {
    /// Unless a benchmark asks for another number.
    int NODES = 3;

    String name();

    int nodes();

    /// Every node, for clients.
    String bootstrapServers();

    /// The process of a node.
    long pid(int node);

    /// kill -9.
    void kill(int node);

    /// Starts a node that was killed; does not wait for it.
    void start(int node) throws IOException, InterruptedException;

    @Override
    void close();
}
