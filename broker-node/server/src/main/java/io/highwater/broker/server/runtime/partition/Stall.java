package io.highwater.broker.server.runtime.partition;

import java.util.Optional;
import java.util.function.Consumer;

/// Reports that a replica cannot perform its role although its disk is online: its coordinator is not loaded, or it
/// cannot follow the leader. A stall ends at the latest when the role changes.
///
/// Thread-safety: none; owned by the partition's shard.
public final class Stall {
    private Consumer<Optional<String>> listener = _ -> {};

    /// Sets the listener, which receives the reason when a stall begins, and an empty value when it ends.
    public void onChange(Consumer<Optional<String>> hears) {
        listener = hears;
    }

    /// @param reason a message for operators on what the replica is waiting for, and why
    public void begin(String reason) {
        listener.accept(Optional.of(reason));
    }

    public void end() {
        listener.accept(Optional.empty());
    }
}
