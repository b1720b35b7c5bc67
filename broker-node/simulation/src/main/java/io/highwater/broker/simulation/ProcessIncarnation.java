package io.highwater.broker.simulation;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One run of a simulated process, from start to exit. Its pending tasks are dropped when it ends.
final class ProcessIncarnation {
    private final Consumer<Throwable> onFailure;
    private volatile boolean over;
    private @Nullable SimulatedShard current;

    /// @param onFailure receives the process's uncaught exceptions
    ProcessIncarnation(Consumer<Throwable> onFailure) {
        this.onFailure = onFailure;
    }

    boolean isOver() {
        return over;
    }

    void end() {
        over = true;
    }

    /// Returns the shard whose task is running, or null outside a shard.
    @Nullable
    SimulatedShard current() {
        return current;
    }

    /// Runs a task on the given shard (null for none), unless the process has ended.
    void run(@Nullable SimulatedShard shard, Runnable what) {
        if (over) {
            return;
        }
        current = shard;
        try {
            what.run();
        } catch (RuntimeException | Error e) {
            // Ignore exceptions of a process that ended during the task.
            if (!over) {
                onFailure.accept(e);
            }
        } finally {
            current = null;
        }
    }
}
