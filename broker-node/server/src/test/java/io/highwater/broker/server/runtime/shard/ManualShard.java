package io.highwater.broker.server.runtime.shard;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// A shard whose time passes when the test says so.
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

    /// The wall clock jumps, and the steady one does not.
    public void setClockBack(long ms) {
        clockErrorMs -= ms;
    }

    /// Time passes within one task, so no timer runs.
    public void block(long ms) {
        nowMs += ms;
    }

    public int timers() {
        return scheduled.size();
    }

    /// Does what was sent to it, and what follows from that.
    public void runAll() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    /// Time passes in small steps, and everything that follows from it is done.
    public void runFor(long ms) {
        runAll();
        for (long passed = 0; passed < ms; passed++) {
            pass(1);
            runAll();
        }
    }

    /// Time passes; what is due happens.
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
