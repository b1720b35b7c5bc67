package io.highwater.broker.server.runtime.partition;

import java.util.function.Consumer;

/// Notifies the node of events in one partition's log. Each event has one listener.
///
/// Thread-safety: none; owned by the partition's shard.
public final class PartitionListeners {
    private Consumer<Throwable> onFault = _ -> {};
    private Runnable onDamage = () -> {};
    private Runnable onCheckpointDue = () -> {};

    /// Sets the listener for a failure of this partition's disk, which other partitions may share.
    public void onFault(Consumer<Throwable> listener) {
        onFault = listener;
    }

    /// Sets the listener for corrupt records on an otherwise working disk.
    public void onDamage(Runnable listener) {
        onDamage = listener;
    }

    /// Sets the listener for a due checkpoint: a tiered log's start has moved, a new leader has committed inherited
    /// records, or the log was truncated, so that a stale recovery point would soon cover new, unflushed records.
    public void onCheckpointDue(Runnable listener) {
        onCheckpointDue = listener;
    }

    void failed(Throwable cause) {
        onFault.accept(cause);
    }

    void damaged() {
        onDamage.run();
    }

    void checkpointDue() {
        onCheckpointDue.run();
    }
}
