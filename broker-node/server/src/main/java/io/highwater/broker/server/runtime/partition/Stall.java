package io.highwater.broker.server.runtime.partition;

import java.util.Optional;
import java.util.function.Consumer;

/// Says that a replica does not do the work of its role, although its disk counts as sound: its coordinator is not
/// loaded, or it does not follow. A stall ends with the role at the latest.
///
/// Thread-safety: none; owned by the partition's shard.
public final class Stall {
    private Consumer<Optional<String>> listener = _ -> {};

    /// Hears the reason of a stall, and nothing in its place when there is none.
    public void onChange(Consumer<Optional<String>> hears) {
        listener = hears;
    }

    /// @param reason for the operator: what is waited for, and why
    public void begin(String reason) {
        listener.accept(Optional.of(reason));
    }

    public void end() {
        listener.accept(Optional.empty());
    }
}
