package io.highwater.broker.simulation;

import io.highwater.broker.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Idempotent producers, readers and a consumer group, checked by [History].
final class RecordWorkload implements Workload {
    private static final String GROUP = "group";

    private final Simulation simulation;
    private final List<SimulatedNode> nodes;
    private final List<TopicPartition> partitions;
    private final boolean hasConsumerGroup;
    private final SplittableRandom random;
    private final List<Producer> producers = new ArrayList<>();
    private final List<String> values = new ArrayList<>();

    RecordWorkload(
            Simulation simulation,
            List<SimulatedNode> nodes,
            List<TopicPartition> partitions,
            boolean hasConsumerGroup,
            SplittableRandom random) {
        this.hasConsumerGroup = hasConsumerGroup;
        this.simulation = simulation;
        this.nodes = nodes;
        this.partitions = partitions;
        this.random = random;
    }

    @Override
    public void begin() {
        for (TopicPartition partition : partitions) {
            int count = random.nextInt(1, 3);
            for (int i = 0; i < count; i++) {
                var producer = new Producer(
                        "p%s.%s".formatted(partition.partition(), i), partition, simulation, random.split());
                producers.add(producer);
                simulation.begin(producer::run);
            }
            simulation.begin(new Reader("r" + partition.partition(), partition, simulation, random.split())::run);
        }
        int members = random.nextInt(1, 4);
        if (hasConsumerGroup) {
            beginConsumerGroup(members + 1);
        } else {
            beginClassicGroup(members);
        }
        simulation.begin(new Inspector(simulation, nodes, partitions.getFirst().topic(), random.split())::run);
    }

    private void beginClassicGroup(int members) {
        for (int member = 0; member < members; member++) {
            var consumer = new GroupMember(GROUP, "m" + member, partitions, simulation, random.split());
            simulation.begin(consumer::run);
            simulation.begin(consumer::beat);
        }
    }

    private void beginConsumerGroup(int members) {
        var grants = new Grants(simulation);
        for (int member = 0; member < members; member++) {
            var consumer = new ConsumerGroupMember(GROUP, "m" + member, partitions, grants, simulation, random.split());
            simulation.begin(consumer::run);
            simulation.begin(consumer::beat);
        }
    }

    @Override
    public void audit() {
        while (!producers.stream().allMatch(Producer::isFinished)) {
            simulation.fibers().sleepMs(50);
        }
        for (TopicPartition partition : partitions) {
            var auditor = new Reader("auditor", partition, simulation, random.split());
            var log = auditor.readAll();
            simulation.history().isComplete(partition, log);
            log.values().forEach(value -> values.add(value.toString()));
            while (simulation.history().committed(GROUP, partition) < auditor.position()) {
                simulation.fibers().sleepMs(10);
            }
        }
    }

    @Override
    public List<String> values() {
        return values;
    }

    @Override
    public int records() {
        return partitions.stream().mapToInt(simulation.history()::size).sum();
    }
}
