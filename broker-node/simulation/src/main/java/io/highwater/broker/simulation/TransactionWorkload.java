package io.highwater.broker.simulation;

import io.highwater.broker.core.transaction.TransactionVersion;
import io.highwater.broker.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Transactional producers of both protocol versions and `read_committed` consumers, checked by [TransactionHistory].
final class TransactionWorkload implements Workload {
    private static final int PRODUCERS = 4;

    private final Simulation simulation;
    private final List<TopicPartition> partitions;
    private final SplittableRandom random;
    private final TransactionHistory history = new TransactionHistory();
    private final List<TransactionalProducer> producers = new ArrayList<>();
    private final List<String> committed = new ArrayList<>();

    TransactionWorkload(Simulation simulation, List<TopicPartition> partitions, SplittableRandom random) {
        this.simulation = simulation;
        this.partitions = partitions;
        this.random = random;
    }

    @Override
    public void begin() {
        // With fewer transactional ids than producers, two of them repeatedly fence each other.
        int ids = PRODUCERS - random.nextInt(2);
        for (int i = 0; i < PRODUCERS; i++) {
            var version = random.nextInt(3) == 0 ? TransactionVersion.V1 : TransactionVersion.V2;
            var client = new TransactionClient("p" + i, "id" + i % ids, version, simulation);
            var producer = new TransactionalProducer(client, partitions, history, simulation, random.split());
            producers.add(producer);
            simulation.begin(producer::run);
        }
        partitions.forEach(partition -> simulation.begin(reader(partition)::run));
    }

    private CommittedReader reader(TopicPartition partition) {
        return new CommittedReader(partition, history, simulation, random.split());
    }

    @Override
    public void audit() {
        while (!producers.stream().allMatch(TransactionalProducer::isFinished)) {
            simulation.fibers().sleepMs(50);
        }
        partitions.forEach(partition -> committed.addAll(reader(partition).readAll()));
        history.isComplete(committed);
        producers.forEach(TransactionalProducer::checkOffset);
    }

    @Override
    public List<String> values() {
        return committed;
    }

    @Override
    public int records() {
        return committed.size();
    }
}
