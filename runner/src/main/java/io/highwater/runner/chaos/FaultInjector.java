package io.highwater.runner.chaos;

import io.highwater.runner.chaos.ProcessFault.Kind;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.supervision.Signals;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Injects the faults of a [FaultSchedule] into a running platform, whose runner restarts the processes that exit.
///
/// Thread-safety: only one thread may inject faults.
final class FaultInjector {
    private static final long POLL_MS = 100;

    /// How long to wait for a process that is down; longer than the runner's maximum restart back-off.
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final RunDirectory directory;
    private final FaultSchedule schedule;
    private final Consumer<String> report;
    private final Map<String, Map<Kind, Integer>> done = new TreeMap<>();
    private final Collection<ProcessHandle> paused = ConcurrentHashMap.newKeySet();
    private final List<Thread> wakers = new ArrayList<>();
    private volatile boolean isDone;

    FaultInjector(RunDirectory directory, FaultSchedule schedule, Consumer<String> report) {
        this.directory = directory;
        this.schedule = schedule;
        this.report = report;
    }

    /// Injects faults for the given duration. On return, every process is running or restarting.
    void inject(Instant begin, Duration duration) throws InterruptedException {
        var origin = begin;
        try {
            for (var next = schedule.next(); next.at().compareTo(duration) < 0; next = schedule.next()) {
                sleepUntil(origin.plus(next.at()));
                inject(next);
                if (next.kind() == Kind.OUTAGE) {
                    // Shift the schedule, so that the faults due during the outage do not all fire at once.
                    origin = Instant.now().minus(next.at());
                }
            }
            sleepUntil(origin.plus(duration));
        } finally {
            isDone = true;
            for (var waker : wakers) {
                waker.join();
            }
            paused.forEach(handle -> Signals.send("CONT", handle));
        }
    }

    /// Returns whether injection has ended. May be called from any thread.
    boolean isDone() {
        return isDone;
    }

    /// Returns the number of injected faults, by process and kind.
    Map<String, Map<Kind, Integer>> done() {
        return done;
    }

    private static void sleepUntil(Instant moment) throws InterruptedException {
        var wait = Duration.between(Instant.now(), moment);
        if (wait.isPositive()) {
            Thread.sleep(wait);
        }
    }

    /// Waits for a process that is down, so that a seed produces the same faults on a slow machine.
    private void inject(ProcessFault fault) throws InterruptedException {
        var end = Instant.now().plus(TIMEOUT);
        var handle = directory.handle(fault.process());
        while (handle.isEmpty() && Instant.now().isBefore(end)) {
            Thread.sleep(POLL_MS);
            handle = directory.handle(fault.process());
        }
        if (handle.isEmpty()) {
            report.accept("%s did not come back".formatted(fault.process()));
            return;
        }
        report.accept(fault.toString());
        done.computeIfAbsent(fault.process(), _ -> new EnumMap<>(Kind.class)).merge(fault.kind(), 1, Integer::sum);
        switch (fault.kind()) {
            case KILL -> handle.get().destroyForcibly();
            case RESTART -> Signals.askToEnd(fault.process(), handle.get());
            case PAUSE -> pause(handle.get(), fault.pause());
            case OUTAGE -> {
                boolean waits = new DatabaseOutage(directory).restart(fault.process(), handle.get());
                report.accept("%s %s its database, which now starts again"
                        .formatted(fault.process(), waits ? "waits for" : "has not yet asked for"));
            }
        }
    }

    /// Suspends the process and its descendants, because PostgreSQL consists of several processes.
    private void pause(ProcessHandle handle, Duration pause) {
        var all = Stream.concat(Stream.of(handle), handle.descendants()).toList();
        all.forEach(each -> Signals.send("STOP", each));
        paused.addAll(all);
        wakers.add(Thread.ofVirtual().start(() -> {
            try {
                Thread.sleep(pause);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } finally {
                all.forEach(each -> Signals.send("CONT", each));
                all.forEach(paused::remove);
            }
        }));
    }
}
