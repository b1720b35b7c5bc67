package io.highwater.testkit.internal.bridge;

/// A relay in the isolating class loader. Thread-safe.
public interface RunningRelay {
    /// Returns whether the relay is streaming the write-ahead log.
    boolean isStreaming();

    /// Returns the number of committed outbox rows that are in neither their topic nor the quarantine topic.
    int pendingRows();

    /// Returns the relay's state, and the reason why it is waiting.
    String status();

    /// Stops the relay and drops its replication slot.
    void close();
}
