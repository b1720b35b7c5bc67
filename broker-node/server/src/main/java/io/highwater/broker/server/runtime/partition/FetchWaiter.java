package io.highwater.broker.server.runtime.partition;

/// A fetch that waits for more records.
@FunctionalInterface
public interface FetchWaiter {
    /// Called once, on the partition's shard, when it has more records or its state has changed. The waiter must
    /// park again for another call.
    void wake();
}
