package io.highwater.testing;

/// A server, such as PostgreSQL or Redis, for one JVM's tests. It keeps its address and its persisted data across a
/// restart, and is removed at the latest when the JVM exits.
public interface TestServer extends AutoCloseable {
    /// Returns the host at which this JVM reaches the server.
    String host();

    int port();

    /// Stops the server gracefully, which closes its port.
    void stop();

    /// Restarts the server on the same port, and returns when it responds.
    void startAgain();

    @Override
    void close();
}
