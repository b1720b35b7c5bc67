package io.highwater.broker.simulation;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// Deliberate maintenance amid the faults: correcting clocks, replacing disks, and recreating a topic.
final class Upkeep {
    /// The clock skew, which exceeds the retention of offsets and transactional ids.
    private static final long CLOCK_ERROR_MS = Duration.ofDays(8).toMillis();

    private final Simulation simulation;
    private final List<SimulatedNode> nodes;
    private final RemadeTopic topic;
    private final RandomGenerator random;

    Upkeep(Simulation simulation, List<SimulatedNode> nodes, int replicas, SplittableRandom random) {
        this.simulation = simulation;
        this.nodes = nodes;
        this.topic = new RemadeTopic(simulation, replicas, random.split());
        this.random = random;
    }

    /// Skews the nodes' clocks; must be called before they start.
    void setClocksWrong() {
        nodes.forEach(node -> node.jumpClock(random.nextInt(4) == 0 ? CLOCK_ERROR_MS : -CLOCK_ERROR_MS));
    }

    /// Starts the upkeep, on a fiber. Precedes the workload, as state stored under a wrong clock may expire.
    void begin() {
        topic.loadCoordinators();
        simulation.note("the clocks are corrected");
        nodes.forEach(node -> node.jumpClock(0));
        topic.commit();
        simulation.reached(Situation.CLOCK_CORRECTED);
        simulation.begin(topic::run);
        if (nodes.size() >= Settings.VOTERS) {
            simulation.begin(this::replaceDisks);
        }
    }

    /// Runs the final checks once all faults are repaired, on a fiber.
    void audit() {
        topic.audit();
    }

    /// Replaces the configured voters' disks one by one, waiting in between for a healthy cluster, as the manual
    /// says.
    private void replaceDisks() {
        awaitWhole();
        for (int turn = random.nextInt(Settings.VOTERS); !simulation.isEnding(); turn++) {
            nodes.get(turn % Settings.VOTERS).replaceDisk();
            awaitWhole();
            simulation.reached(Situation.DISK_REPLACED);
        }
    }

    private void awaitWhole() {
        do {
            simulation.fibers().sleepMs(random.nextInt(1, 200));
        } while (!simulation.isWhole() || !nodes.stream().allMatch(SimulatedNode::isHealthy));
    }
}
