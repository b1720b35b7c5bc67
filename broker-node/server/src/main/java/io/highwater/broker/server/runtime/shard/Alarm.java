package io.highwater.broker.server.runtime.shard;

import org.jspecify.annotations.Nullable;

/// A single timer for deadlines that rarely expire. It is rescheduled only for an earlier deadline and otherwise left
/// to fire, so a busy owner schedules almost no timers. When it fires, the owner checks what is due and sets it again.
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

    /// @param dueMs the deadline, on the clock of [Shard#monotonicMs]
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
