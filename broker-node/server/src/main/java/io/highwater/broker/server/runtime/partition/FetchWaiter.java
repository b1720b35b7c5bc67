package io.highwater.broker.server.runtime.partition;

/// A fetch that waits for more records.
@FunctionalInterface
public interface FetchWaiter {
    /// There is more, or the partition is not what it was. Called once, on the shard of the partition; to hear again,
    /// park again.
    void wake();
}
