package io.highwater.runner.shop.chaos;

import io.highwater.runner.shop.chaos.ProcessFault.Kind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/// What happens to which process, and when, from one seed. A round begins with an outage of a service's database.
/// Then every process is killed once, and some are restarted or paused. Pure.
final class FaultSchedule {
    private static final Duration USUAL_INTERVAL = Duration.ofSeconds(9);

    /// Intervals after each round and each outage, in which the last processes come back.
    private static final int REST = 2;

    private static final int LEAST_PAUSE_MS = 1_000;

    private final List<String> processes;
    private final List<String> withDatabase;
    private final Random random;
    private final int intervalMs;
    private final Deque<Target> round = new ArrayDeque<>();
    private int interval = -REST;

    /// @param withDatabase the services among which an outage hits one; none for no outages
    /// @param duration of all faults: the first round is over before
    FaultSchedule(List<String> processes, List<String> withDatabase, long seed, Duration duration) {
        this.processes = List.copyOf(processes);
        this.withDatabase = List.copyOf(withDatabase);
        this.random = new Random(seed);
        var fits =
                duration.dividedBy((long) roundOf(processes.size()) + REST + (withDatabase.isEmpty() ? 0 : 1 + REST));
        this.intervalMs = (int) (fits.compareTo(USUAL_INTERVAL) < 0 ? fits : USUAL_INTERVAL).toMillis();
    }

    private record Target(String process, Kind kind) {}

    /// How many faults follow the outage: for every four kills a restart and a pause.
    private static int roundOf(int processes) {
        return processes + 2 * Math.ceilDiv(processes, 4);
    }

    /// Each has a random moment in an interval of its own.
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

    /// At the usual interval the longer ones cost a consumer its partitions, whose session lasts 10 s.
    private Duration pause() {
        return Duration.ofMillis(random.nextInt(LEAST_PAUSE_MS, LEAST_PAUSE_MS + 2 * intervalMs + 1));
    }
}
