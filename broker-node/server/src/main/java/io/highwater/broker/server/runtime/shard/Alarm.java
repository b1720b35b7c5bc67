package io.highwater.broker.server.runtime.shard;

import org.jspecify.annotations.Nullable;

/// One timer for deadlines that are nearly always met. It is set only for a deadline before the one it has, and is left
/// to ring, so a busy owner sets almost none. The owner checks what is really due, and sets it again.
///
/// Thread-safety: none; owned by its shard.
public final class Alarm {
    private final Shard shard;
    private final Runnable onRing;
    private Shard.@Nullable Timer timer;
    private long ringsMs;

    public Alarm(Shard shard, Runnable onRing) {
        this.shard = shard;
        this.onRing = onRing;
    }

    /// @param dueMs by [Shard#monotonicMs]
    public void ringBy(long dueMs) {
        if (timer != null && ringsMs <= dueMs) {
            return;
        }
        cancel();
        ringsMs = dueMs;
        timer = shard.schedule(dueMs - shard.monotonicMs(), () -> {
            timer = null;
            onRing.run();
        });
    }

    public void cancel() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
