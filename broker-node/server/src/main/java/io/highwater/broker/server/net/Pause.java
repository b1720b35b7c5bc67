package io.highwater.broker.server.net;

import io.highwater.broker.server.runtime.shard.Shard;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A timed pause of a connection. Overlapping pauses do not add up: the latest end time applies.
///
/// Thread-safety: none; owned by its shard.
final class Pause {
    private final Shard shard;
    private Shard.@Nullable Timer timer;
    private long untilNs;

    Pause(Shard shard) {
        this.shard = shard;
    }

    /// Starts or extends the pause. A pause of 0 ms lasts until the shard has polled its sockets.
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
