package io.highwater.broker.server.runtime.partition;

import java.util.function.Consumer;

/// Notifies the node of events in one partition's log. Each event has one listener.
///
/// Thread-safety: none; owned by the partition's shard.
public final class PartitionListeners {
    private Consumer<Throwable> onFault = _ -> {};
    private Runnable onDamage = () -> {};
    private Runnable onCheckpointDue = () -> {};

    /// The disk under this partition has failed: others lie on the same one.
    public void onFault(Consumer<Throwable> listener) {
        onFault = listener;
    }

    /// Records could not be read because they are damaged. The disk as a whole is not.
    public void onDamage(Runnable listener) {
        onDamage = listener;
    }

    /// The start of a tiered log has moved, a new leader has committed inherited records, or the log was truncated.
    /// The checkpoints must not say for long that it was flushed beyond its end: other records will be there soon.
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
