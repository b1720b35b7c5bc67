package io.highwater.broker.server.net;

import io.highwater.broker.server.runtime.shard.Shard;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A time during which a connection waits. Several do not add up: the one that ends last counts.
///
/// Thread-safety: none; owned by its shard.
final class Pause {
    private final Shard shard;
    private Shard.@Nullable Timer timer;
    private long untilNs;

    Pause(Shard shard) {
        this.shard = shard;
    }

    /// With 0 it lasts until the shard has looked at its sockets.
    void take(long ms, Runnable onEnd) {
        long endNs = shard.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
        if (isOn() && endNs - untilNs <= 0) {
            return;
        }
        cancel();
        untilNs = endNs;
        timer = shard.schedule(ms, () -> {
            timer = null;
            onEnd.run();
        });
    }

    boolean isOn() {
        return timer != null;
    }

    void cancel() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
