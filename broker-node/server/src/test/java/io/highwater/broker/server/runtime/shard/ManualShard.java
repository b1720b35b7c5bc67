package io.highwater.broker.server.runtime.shard;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// A shard whose clock the test advances.
public final class ManualShard implements Shard {
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final List<Scheduled> scheduled = new ArrayList<>();
    private long nowMs;
    private long clockErrorMs;

    private record Scheduled(long atMs, Runnable task) {}

    @Override
    public int id() {
        return 0;
    }

    @Override
    public boolean isCurrent() {
        return true;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    @Override
    public Timer schedule(long delayMs, Runnable task) {
        var timer = new Scheduled(nowMs + delayMs, task);
        scheduled.add(timer);
        return () -> scheduled.remove(timer);
    }

    @Override
    public long nowMs() {
        return nowMs + clockErrorMs;
    }

    @Override
    public long nanoTime() {
        return nowMs * 1_000_000;
    }

    /// Sets the wall clock back without changing the monotonic clock.
    public void setClockBack(long ms) {
        clockErrorMs -= ms;
    }

    /// Advances the clock without firing timers, as a blocking task would.
    public void block(long ms) {
        nowMs += ms;
    }

    public int timers() {
        return scheduled.size();
    }

    /// Runs the queued tasks, including those that they queue.
    public void runAll() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    /// Advances the clock in steps of 1 ms, running the due timers and queued tasks after each.
    public void runFor(long ms) {
        runAll();
        for (long passed = 0; passed < ms; passed++) {
            pass(1);
            runAll();
        }
    }

    /// Advances the clock and fires the due timers.
    public void pass(long ms) {
        nowMs += ms;
        List<Scheduled> due = scheduled.stream()
                .filter(timer -> timer.atMs() <= nowMs)
                .sorted(Comparator.comparingLong(Scheduled::atMs))
                .toList();
        scheduled.removeAll(due);
        due.forEach(timer -> timer.task().run());
    }
}
