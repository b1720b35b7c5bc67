package io.highwater.broker.simulation;

import io.highwater.broker.log.store.SimulatedDisk;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.highwater.broker.server.BrokerNode;
import io.highwater.broker.simulation.Copies.Copy;
import io.highwater.broker.simulation.SimulatedNode.End;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// A workload in which producers write while one node or the whole cluster repeatedly goes down, amid the usual faults.
/// It restarts from a backup, or with empty or outdated log directories. An acknowledged record that survived on a disk
/// or in the object store must stay at its offset: served, or at least in the store.
final class RestoreWorkload implements Workload {
    private static final TopicPartition TIERED = new TopicPartition("tiered", 0);

    /// A partition whose topic is created after the backup.
    private static final TopicPartition YOUNGER = new TopicPartition("younger", 0);

    private final Simulation simulation;
    private final List<SimulatedNode> nodes;
    private final TopicPartition plain;
    private final SplittableRandom random;
    private final SimulatedStore store;
    private final List<RestartedProducer> producers;
    private final Set<Copy> kept = new HashSet<>();
    private final Set<Copy> youngerThanBackup = new HashSet<>();
    private final Set<Copy> served = new HashSet<>();
    private boolean isFinished;

    /// @param acknowledged the records acknowledged before the backup
    private record Backup(List<SimulatedDisk> disks, Set<Copy> acknowledged) {}

    /// @param plain a partition without tiered storage
    RestoreWorkload(Simulation simulation, List<SimulatedNode> nodes, TopicPartition plain, SplittableRandom random) {
        this.simulation = simulation;
        this.nodes = nodes;
        this.plain = plain;
        this.random = random;
        this.store = new SimulatedStore(simulation, random.split());
        this.producers = Stream.of(plain, TIERED, YOUNGER)
                .map(partition -> new RestartedProducer(partition, simulation, random.split()))
                .toList();
        Tiering.connect(nodes, store, random);
    }

    @Override
    public void prepare() {
        create(TIERED);
    }

    @Override
    public void begin() {
        producers.forEach(producer -> simulation.begin(producer::run));
        simulation.begin(store::misbehave);
        simulation.begin(() -> {
            while (!simulation.isEnding()) {
                goBackOnce();
            }
            create(YOUNGER);
            isFinished = true;
        });
    }

    private void create(TopicPartition partition) {
        simulation.createTopic(new CreatableTopic()
                .name(partition.topic())
                .numPartitions(1)
                .configs(Tiering.topicSettings(-1, random)));
    }

    // --- the scenario

    private void goBackOnce() {
        work();
        if (random.nextBoolean()) {
            stop(nodes);
        }
        simulation.note("the disks are copied");
        var backup = new Backup(nodes.stream().map(node -> node.disk().copy()).toList(), acknowledged());
        nodes.forEach(node -> node.keepDown(false));
        create(YOUNGER);
        work();
        work();
        List<SimulatedNode> down = random.nextInt(4) == 0 ? List.of(nodes.get(random.nextInt(nodes.size()))) : nodes;
        Optional<SimulatedNode> leader = stop(down);
        kept.addAll(acknowledged());
        require(everywhere());
        producers.forEach(RestartedProducer::restart);
        if (down.size() == nodes.size() && random.nextBoolean()) {
            restoreAll(backup);
        } else {
            down.forEach(node -> damage(node, backup));
            kept.retainAll(everywhere());
            leader.filter(this::lacksRecords).ifPresent(_ -> simulation.reached(Situation.LAST_LEADER_BEHIND));
        }
        store.watch().allowDivergence();
        if (random.nextInt(3) == 0) {
            store.failFor(random.nextInt(12_000));
        }
        nodes.forEach(node -> node.keepDown(false));
    }

    private void work() {
        simulation.fibers().sleepMs(random.nextInt(300, 2_500));
    }

    /// Stops the nodes one by one, so that some replicas are stale. Returns the last leader of the non-tiered
    /// partition.
    private Optional<SimulatedNode> stop(List<SimulatedNode> victims) {
        Optional<SimulatedNode> leader = Optional.empty();
        var order = new ArrayList<>(victims);
        Collections.shuffle(order, random);
        for (SimulatedNode node : order) {
            BrokerNode broker = node.broker();
            if (broker != null && broker.parts().metadata().leaderOf(plain) == node.id()) {
                leader = Optional.of(node);
            }
            node.keepDown(true);
            if (random.nextInt(3) == 0) {
                node.stop();
                simulation.fibers().sleepMs(300);
            }
            node.crash(End.KILLED);
            simulation.fibers().sleepMs(random.nextInt(1, 500));
        }
        return leader;
    }

    private void restoreAll(Backup backup) {
        simulation.note("the backup is restored");
        for (SimulatedNode node : nodes) {
            node.disk().crash(random);
            node.disk().restore(_ -> true, backup.disks.get(node.id() - 1));
        }
        // A record on disk that was not committed at the time of the backup may legitimately be truncated.
        Set<Copy> uploaded = Copies.in(store);
        kept.removeIf(copy -> !backup.acknowledged.contains(copy) && !uploaded.contains(copy));
        kept.stream().filter(copy -> !backup.acknowledged.contains(copy)).forEach(youngerThanBackup::add);
        nodes.forEach(node -> youngerThanBackup.removeAll(Copies.on(node)));
    }

    /// Damages a node's log directories, but not its metadata: a voter must not lose stored state.
    private void damage(SimulatedNode node, Backup backup) {
        List<Path> directories = node.logDirectories();
        switch (random.nextInt(5)) {
            case 0 -> {
                if (random.nextBoolean()) {
                    node.disk().crash(random);
                }
                Path lost = directories.get(random.nextInt(directories.size()));
                simulation.note("%s loses %s", node.host(), lost);
                node.disk().restore(path -> path.startsWith(lost), new SimulatedDisk());
            }
            case 1 -> {
                simulation.note("%s gets old copies of %s", node.host(), directories);
                node.disk().crash(random);
                node.disk()
                        .restore(
                                path -> directories.stream().anyMatch(path::startsWith),
                                backup.disks.get(node.id() - 1));
            }
            case 2, 3 -> {
                simulation.note("%s loses power", node.host());
                node.disk().crash(random);
            }
            default -> simulation.note("%s keeps everything", node.host());
        }
    }

    // --- the invariants

    private Set<Copy> acknowledged() {
        var all = new HashSet<>(kept);
        producers.forEach(producer -> all.addAll(producer.acknowledged()));
        return all;
    }

    private Set<Copy> everywhere() {
        Set<Copy> found = Copies.in(store);
        nodes.forEach(node -> found.addAll(Copies.on(node)));
        return found;
    }

    private boolean lacksRecords(SimulatedNode node) {
        return !Copies.on(node)
                .containsAll(kept.stream()
                        .filter(copy -> copy.value().producer().equals(plain.topic()))
                        .toList());
    }

    private void require(Set<Copy> found) {
        kept.stream()
                .filter(copy -> !found.contains(copy))
                .min(Comparator.comparingLong(Copy::offset))
                .ifPresent(lost -> {
                    throw new Violation(
                            "the last copy of %s at offset %s is gone".formatted(lost.value(), lost.offset()));
                });
    }

    @Override
    public void audit() {
        while (!isFinished) {
            simulation.fibers().sleepMs(50);
        }
        simulation.begin(this::deleteNotes);
        producers.forEach(RestartedProducer::finish);
        // Allow time for local retention and for the sweep of the store.
        simulation.fibers().sleepMs(store.remainingOutageMs() + 3_000);
        producers.forEach(this::audit);
        Set<Copy> found = Copies.in(store);
        found.addAll(served);
        require(found);
        if (!Collections.disjoint(served, youngerThanBackup)) {
            simulation.reached(Situation.HISTORY_RESUMED);
        }
    }

    /// Checks that all records acknowledged since the last restore are served.
    private void audit(RestartedProducer producer) {
        TopicPartition partition = producer.partition();
        producer.acknowledged()
                .forEach(copy -> simulation.history().isAt(partition, copy.offset(), copy.value(), "its producer"));
        var log = new Reader("operator", partition, simulation, random.split()).readAll();
        log.forEach((offset, value) -> served.add(new Copy(offset, value)));
    }

    /// Deletes the `abandoned.txt` markers, as the health check instructs the operator to do.
    private void deleteNotes() {
        while (true) {
            if (store.objects().keySet().removeIf(key -> key.endsWith("abandoned.txt"))) {
                simulation.reached(Situation.HISTORY_ABANDONED);
            }
            simulation.fibers().sleepMs(500);
        }
    }

    @Override
    public int records() {
        return served.size();
    }

    @Override
    public List<String> values() {
        return served.stream().map(copy -> copy.value().toString()).toList();
    }
}
