package io.highwater.testkit.bridge;

/// A relay in the isolating class loader. Thread-safe.
public interface RunningRelay {
    /// Whether it follows the write-ahead log.
    boolean isStreaming();

    /// How many committed rows of the outbox table have reached neither their topic nor the quarantine topic.
    int pendingRows();

    /// Its state, and what it waits for.
    String status();

    /// Stops the relay and drops its replication slot.
    void close();
}
