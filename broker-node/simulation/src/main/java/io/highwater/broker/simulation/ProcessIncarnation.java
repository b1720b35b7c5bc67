package io.highwater.broker.simulation;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One run of a process, from its start to its end. Whatever it still had in mind does not happen afterwards.
final class ProcessIncarnation {
    private final Consumer<Throwable> onFailure;
    private volatile boolean over;
    private @Nullable SimulatedShard current;

    /// @param onFailure hears what the process failed to handle
    ProcessIncarnation(Consumer<Throwable> onFailure) {
        this.onFailure = onFailure;
    }

    boolean isOver() {
        return over;
    }

    void end() {
        over = true;
    }

    /// The shard whose task is running, null when it is no shard's.
    @Nullable
    SimulatedShard current() {
        return current;
    }

    /// Does something on a shard, or on no shard, unless the process is dead.
    void run(@Nullable SimulatedShard shard, Runnable what) {
        if (over) {
            return;
        }
        current = shard;
        try {
            what.run();
        } catch (RuntimeException | Error e) {
            // What a process does in the moment of its death does not matter.
            if (!over) {
                onFailure.accept(e);
            }
        } finally {
            current = null;
        }
    }
}
