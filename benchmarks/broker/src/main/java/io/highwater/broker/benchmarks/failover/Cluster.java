package io.highwater.broker.benchmarks.failover;

import java.io.IOException;

/// A cluster whose nodes can be killed and restarted. Node ids start at 1.
public interface Cluster extends AutoCloseable {
    /// Default number of nodes.
    int NODES = 3;

    String name();

    int nodes();

    String bootstrapServers();

    long pid(int node);

    /// Kills the node with SIGKILL.
    void kill(int node);

    /// Starts a killed node without waiting until it is ready.
    void start(int node) throws IOException, InterruptedException;

    @Override
    void close();
}
