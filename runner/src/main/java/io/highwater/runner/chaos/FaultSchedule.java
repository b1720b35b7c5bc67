package io.highwater.runner.chaos;

import io.highwater.runner.chaos.ProcessFault.Kind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/// Derives a sequence of faults from a seed. Each round begins with a database outage for one service; then every
/// process is killed once, and some are restarted or paused. Pure: no I/O and no clock.
final class FaultSchedule {
    private static final Duration USUAL_INTERVAL = Duration.ofSeconds(9);

    /// The number of fault-free intervals after each round and each outage, in which processes recover.
    private static final int REST = 2;

    private static final int LEAST_PAUSE_MS = 1_000;

    private final List<String> processes;
    private final List<String> withDatabase;
    private final Random random;
    private final int intervalMs;
    private final Deque<Target> round = new ArrayDeque<>();
    private int interval = -REST;

    /// @param withDatabase the services that an outage may hit; empty for no outages
    /// @param duration the length of the experiment, into which the first round must fit
    FaultSchedule(List<String> processes, List<String> withDatabase, long seed, Duration duration) {
        this.processes = List.copyOf(processes);
        this.withDatabase = List.copyOf(withDatabase);
        this.random = new Random(seed);
        var fits =
                duration.dividedBy((long) roundOf(processes.size()) + REST + (withDatabase.isEmpty() ? 0 : 1 + REST));
        this.intervalMs = (int) (fits.compareTo(USUAL_INTERVAL) < 0 ? fits : USUAL_INTERVAL).toMillis();
    }

    private record Target(String process, Kind kind) {}

    /// Returns the fault count after the outage: a kill per process, and a restart and a pause per four kills.
    private static int roundOf(int processes) {
        return processes + 2 * Math.ceilDiv(processes, 4);
    }

    /// Returns the next fault, at a random time within its own interval.
    ProcessFault next() {
        if (round.isEmpty()) {
            fillRound();
            interval += REST;
        }
        var target = round.remove();
        var at = Duration.ofMillis((long) intervalMs * interval++ + random.nextInt(intervalMs));
        if (target.kind() == Kind.OUTAGE) {
            interval += REST;
        }
        return new ProcessFault(
                at, target.process(), target.kind(), target.kind() == Kind.PAUSE ? pause() : Duration.ZERO);
    }

    private void fillRound() {
        var targets = new ArrayList<Target>();
        processes.forEach(process -> targets.add(new Target(process, Kind.KILL)));
        var others = new ArrayList<>(processes);
        Collections.shuffle(others, random);
        for (var i = 0; targets.size() < roundOf(processes.size()); i++) {
            targets.add(new Target(others.get(i % others.size()), i % 2 == 0 ? Kind.RESTART : Kind.PAUSE));
        }
        Collections.shuffle(targets, random);
        if (!withDatabase.isEmpty()) {
            round.add(new Target(withDatabase.get(random.nextInt(withDatabase.size())), Kind.OUTAGE));
        }
        round.addAll(targets);
    }

    /// Picks a pause length. At the default interval, longer ones exceed a consumer's session timeout of 10 s.
    private Duration pause() {
        return Duration.ofMillis(random.nextInt(LEAST_PAUSE_MS, LEAST_PAUSE_MS + 2 * intervalMs + 1));
    }
}
