package io.highwater.broker.simulation;

import io.highwater.broker.core.controller.image.InternalTopics;
import io.highwater.broker.server.runtime.coordinator.CoordinatorLoader;
import io.highwater.broker.simulation.SimulatedNode.End;
import io.highwater.broker.simulation.Simulation.Danger;
import java.nio.file.Path;
import java.util.List;
import java.util.random.RandomGenerator;

/// Injects random process, disk, network and clock faults, which may overlap.
final class FaultInjector {
    private final Simulation simulation;
    private final List<SimulatedNode> nodes;
    private final Settings settings;
    private final Danger danger;
    private final RandomGenerator random;
    private boolean over;

    FaultInjector(Simulation simulation, List<SimulatedNode> nodes, Settings settings, RandomGenerator random) {
        this.settings = settings;
        this.danger = settings.danger();
        this.simulation = simulation;
        this.nodes = nodes;
        this.random = random;
    }

    /// Injects faults until [#end] is called; runs on a fiber.
    void run() {
        if (settings.hasUnreliableReads()) {
            nodes.forEach(node -> node.disk().failReadsWhere(this::failsToLoad));
        }
        while (!over) {
            simulation.fibers().sleepMs(random.nextInt(20, 1_200) * settings.stretch());
            if (!over) {
                strike(nodes.get(random.nextInt(nodes.size())));
            }
        }
    }

    /// Restarts stopped nodes after a delay, and stops nodes with a failed log directory; runs on a fiber.
    void restart() {
        while (true) {
            simulation.fibers().sleepMs(over ? 10 : random.nextInt(10, 1_000));
            nodes.stream().filter(SimulatedNode::isDown).forEach(SimulatedNode::start);
            for (SimulatedNode node : nodes) {
                if (node.hasFailedDirectory()) {
                    simulation.reached(Situation.DIRECTORY_FAILED);
                    if (over || random.nextInt(3) == 0) {
                        node.stop();
                    }
                }
            }
        }
    }

    /// Stops injecting faults and repairs all nodes.
    void end() {
        over = true;
        nodes.forEach(SimulatedNode::mend);
    }

    /// Crashes a node within a millisecond, the time of a few messages.
    void crashSoon(SimulatedNode node) {
        simulation.time().after(random.nextLong(VirtualTime.NS_PER_MS), () -> {
            if (!over) {
                node.crash(mayLosePower() ? End.POWER_LOSS : End.KILLED);
            }
        });
    }

    /// Whether to fail this read. Only coordinator loads fail: any other read error takes the directory offline.
    private boolean failsToLoad(Path file) {
        boolean isOfGroups = file.toString().contains(InternalTopics.CONSUMER_OFFSETS);
        if (over
                || !(isOfGroups || file.toString().contains(InternalTopics.TRANSACTION_STATE))
                || !isLoading()
                || random.nextInt(3) > 0) {
            return false;
        }
        simulation.reached(isOfGroups ? Situation.GROUP_LOG_UNREADABLE : Situation.TRANSACTION_LOG_UNREADABLE);
        return true;
    }

    /// Whether a coordinator is loading. Excludes the reads of an append that directly follows the load.
    private static boolean isLoading() {
        return StackWalker.getInstance()
                .walk(frames -> frames.takeWhile(frame -> !frame.getMethodName().equals("appendInternal"))
                        .anyMatch(frame -> frame.getClassName().equals(CoordinatorLoader.class.getName())));
    }

    private void strike(SimulatedNode node) {
        if (settings.hasBlackouts() && nodes.stream().noneMatch(SimulatedNode::isDown) && random.nextBoolean()) {
            simulation.reached(Situation.BLACKOUT);
            nodes.forEach(each -> each.crash(End.POWER_LOSS));
            return;
        }
        if (settings.directories() > 1 && random.nextInt(4) == 0) {
            node.breakDirectory();
            later(node::mend);
            return;
        }
        switch (random.nextInt(nodes.size() == 1 ? 12 : 16)) {
            case 0, 1 -> node.crash(mayLosePower() ? End.POWER_LOSS : End.KILLED);
            case 2 -> node.crash(End.KILLED);
            case 3 -> node.stop();
            case 4, 5, 6 -> loseTheDisk(node, true);
            case 7 -> {
                int ms = random.nextInt(1, 60);
                simulation.note("%s: slow disk, %s ms", node.host(), ms);
                node.setDiskNs(ms * VirtualTime.NS_PER_MS);
                later(() -> node.setDiskNs(100_000));
            }
            case 8 -> {
                int bytes = random.nextInt(5_000);
                simulation.note("%s: room for %s bytes", node.host(), bytes);
                node.fillDisk(bytes);
                later(node::mend);
            }
            case 9 -> loseTheDisk(node, false);
            case 10 -> {
                simulation.note("connections break");
                simulation.network().breakSome(random.nextDouble());
            }
            case 12, 13, 14, 15 -> separate(node);
            default -> {
                int ms = random.nextInt(-600_000, 600_000);
                simulation.note("%s: the clock jumps by %s ms", node.host(), ms);
                node.jumpClock(ms);
            }
        }
    }

    private boolean mayLosePower() {
        return switch (danger) {
            case PROCESSES -> false;
            case ONE_MACHINE -> simulation.isWhole();
            case MACHINES -> true;
        };
    }

    /// Fails the power or the disk after a random number of disk operations; below `MACHINES`, crashes the node.
    private void loseTheDisk(SimulatedNode node, boolean withPower) {
        if (danger != Danger.MACHINES) {
            node.crash(mayLosePower() ? End.POWER_LOSS : End.KILLED);
            return;
        }
        int operations = random.nextInt(1, 200);
        simulation.note("%s: %s fails at operation %s", node.host(), withPower ? "power" : "the disk", operations);
        if (withPower) {
            node.disk().crashAfter(operations);
        } else {
            node.breakDisk(operations);
        }
    }

    /// Partitions a node from some of the others, in one or both directions, for a random time.
    private void separate(SimulatedNode node) {
        boolean bothWays = random.nextInt(3) > 0;
        for (SimulatedNode other : nodes) {
            if (other.id() != node.id() && random.nextInt(4) > 0) {
                simulation.note("%s %s %s", node.host(), bothWays ? "<- x ->" : "-- x ->", other.host());
                simulation.network().cut(node.host(), other.host(), bothWays);
            }
        }
        simulation.time().afterMs(random.nextInt(50, 5_000), simulation.network()::mendAll);
    }

    private void later(Runnable mend) {
        simulation.time().afterMs(random.nextInt(50, 2_000), mend);
    }
}
