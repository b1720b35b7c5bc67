package io.highwater.broker.simulation;

import io.highwater.broker.server.runtime.shard.Shard;
import java.util.ArrayDeque;
import java.util.function.LongSupplier;

/// A shard in virtual time. Its tasks run sequentially, interleaved with those of the other shards.
final class SimulatedShard implements Shard {
    private static final long TASK_NS = 10_000;

    private final int id;
    private final ProcessIncarnation incarnation;
    private final VirtualTime time;
    private final LongSupplier wallClockMs;
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private boolean awake;

    SimulatedShard(int id, ProcessIncarnation incarnation, VirtualTime time, LongSupplier wallClockMs) {
        this.id = id;
        this.incarnation = incarnation;
        this.time = time;
        this.wallClockMs = wallClockMs;
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // compares shards by identity
    public boolean isCurrent() {
        return incarnation.current() == this;
    }

    @Override
    public void execute(Runnable task) {
        tasks.addLast(task);
        if (!awake) {
            awake = true;
            time.after(time.jitterNs(TASK_NS), this::runNext);
        }
    }

    private void runNext() {
        incarnation.run(this, tasks.removeFirst());
        awake = !tasks.isEmpty();
        if (awake) {
            time.after(time.jitterNs(TASK_NS), this::runNext);
        }
    }

    @Override
    public Timer schedule(long delayMs, Runnable task) {
        var timer = new Object() {
            private boolean cancelled;
        };
        VirtualTime.Happening due = time.afterMs(
                delayMs,
                () -> execute(() -> {
                    if (!timer.cancelled) {
                        task.run();
                    }
                }));
        return () -> {
            timer.cancelled = true;
            due.callOff();
        };
    }

    @Override
    public long nowMs() {
        return wallClockMs.getAsLong();
    }

    @Override
    public long nanoTime() {
        return time.nowNs();
    }

    @Override
    public String toString() {
        return "shard " + id;
    }
}
