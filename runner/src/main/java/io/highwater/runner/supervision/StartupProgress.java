package io.highwater.runner.supervision;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Tracks the startup of a group of processes: selects the next to start, and detects a stall. Pure: times are
/// arguments, in nanoseconds of one clock.
///
/// ```
/// QUEUED → WORKING ⇄ IDLE
///             ↓       ↓
///              HEALTHY
/// ```
///
/// Only a few processes work at a time. More would finish no sooner, and would compete for CPU until their clients time
/// out. An idle process is waiting for something or failing repeatedly, and frees its slot for the next.
final class StartupProgress {
    /// A process is working above 1/25 of a core. A starting JVM uses all it gets, an idle one about 1/100.
    private static final int WORKING_SHARE = 25;

    /// Ten times the CPU time of a normal start. A process that exceeds it is assumed to be looping.
    private static final Duration MOST_WORK = Duration.ofMinutes(3);

    private static final int MOST_RESTARTS = 2;

    /// How long repeated failures are tolerated, such as while a predecessor still holds the port.
    private static final Duration RETRY_TIME = Duration.ofSeconds(10);

    private final Map<String, Start> starts = new LinkedHashMap<>();
    private final Map<String, Long> firstFailuresNs = new HashMap<>();
    private final int atOnce;
    private final Duration timeout;
    private long progressNs;

    enum State {
        QUEUED,
        WORKING,
        IDLE,
        HEALTHY
    }

    private record Start(State state, Duration processorTime, long sinceNs) {}

    /// @param processes the process names in startup order
    /// @param timeout how long startup may continue without any process working or becoming healthy
    StartupProgress(List<String> processes, int atOnce, Duration timeout, long nowNs) {
        processes.forEach(process -> starts.put(process, new Start(State.QUEUED, Duration.ZERO, nowNs)));
        this.atOnce = atOnce;
        this.timeout = timeout;
        this.progressNs = nowNs;
    }

    /// Returns the processes that the caller must start now, and marks them as working.
    List<String> takeDue(long nowNs) {
        List<String> due = processes(State.QUEUED).stream()
                .limit(Math.max(0, atOnce - processes(State.WORKING).size()))
                .toList();
        due.forEach(process -> advance(process, new Start(State.WORKING, Duration.ZERO, nowNs)));
        return due;
    }

    /// Counts the runner's preparation of a process that is not launched yet as progress.
    void preparing(String process, long nowNs) {
        advance(process, new Start(State.WORKING, Duration.ZERO, nowNs));
    }

    /// Records a CPU sample. Call it every few seconds for each process that has started and is not yet healthy.
    ///
    /// @param processorTime the CPU time since the last launch; zero while the process is down
    void measured(String process, Duration processorTime, int restarts, long nowNs) {
        Start before = starts.getOrDefault(process, new Start(State.IDLE, Duration.ZERO, nowNs));
        boolean works = restarts <= MOST_RESTARTS
                && processorTime.compareTo(MOST_WORK) < 0
                && processorTime.minus(before.processorTime()).toNanos() > (nowNs - before.sinceNs()) / WORKING_SHARE;
        if (works) {
            advance(process, new Start(State.WORKING, processorTime, nowNs));
        } else {
            starts.put(process, new Start(State.IDLE, processorTime, nowNs));
        }
    }

    /// Records progress, such as a hosted application becoming healthy.
    void advanced(long nowNs) {
        progressNs = nowNs;
    }

    void healthy(String process, long nowNs) {
        advance(process, new Start(State.HEALTHY, Duration.ZERO, nowNs));
    }

    /// Returns whether the process has failed repeatedly for too long. Poll it until the process is healthy.
    ///
    /// @param failures how often the process has failed, not counting kills
    boolean cannotStart(String process, int failures, long nowNs) {
        if (failures == 0) {
            return false;
        }
        long failingNs = nowNs - firstFailuresNs.computeIfAbsent(process, _ -> nowNs);
        return failures > 1 && failingNs >= Math.min(RETRY_TIME.toNanos(), timeout.toNanos());
    }

    /// Stops waiting for the process.
    void remove(String process) {
        starts.remove(process);
    }

    List<String> processes(State... states) {
        return starts.entrySet().stream()
                .filter(start -> List.of(states).contains(start.getValue().state()))
                .map(Map.Entry::getKey)
                .toList();
    }

    boolean isDone() {
        return processes(State.HEALTHY).size() == starts.size();
    }

    boolean standsStill(long nowNs) {
        return !isDone() && processes(State.WORKING).isEmpty() && nowNs - progressNs > timeout.toNanos();
    }

    private void advance(String process, Start start) {
        starts.put(process, start);
        progressNs = start.sinceNs();
    }
}
