package io.highwater.broker.simulation;

import io.highwater.broker.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/// Writes transactions of a few records, some with an offset commit. Most are committed; others are aborted, left open,
/// or followed by delayed requests.
final class TransactionalProducer {
    private final TransactionClient client;
    private final List<TopicPartition> partitions;
    private final TransactionHistory history;
    private final Simulation simulation;
    private final RandomGenerator random;

    /// The transactions that have sent their number as the group's offset.
    private final List<TransactionHistory.Transaction> withOffset = new ArrayList<>();

    private boolean lastCommitted;
    private boolean finished;

    TransactionalProducer(
            TransactionClient client,
            List<TopicPartition> partitions,
            TransactionHistory history,
            Simulation simulation,
            RandomGenerator random) {
        this.client = client;
        this.partitions = partitions;
        this.history = history;
        this.simulation = simulation;
        this.random = random;
    }

    boolean isFinished() {
        return finished;
    }

    /// Runs transactions until the simulation ends, on a fiber.
    void run() {
        while (!simulation.isEnding()) {
            try {
                client.init();
                while (transact()) {
                    simulation.fibers().sleepMs(random.nextInt(4) * 30L);
                }
            } catch (TransactionClient.RefusedException e) {
                simulation.note("%s", String.valueOf(e.getMessage()));
            }
            simulation.fibers().sleepMs(random.nextInt(300));
        }
        finished = true;
    }

    /// @return false if the producer crashed; its successor or the transaction timeout must clean up
    private boolean transact() {
        TransactionHistory.Transaction transaction = history.begin();
        write(transaction);
        int fate = random.nextInt(20);
        if (fate == 0 || simulation.isEnding()) {
            return false;
        }
        if (fate == 2 && random.nextBoolean()) {
            transaction.reach(TransactionHistory.Commit.ASKED);
            client.commitIntoCrash();
            return false;
        }
        if (fate == 1) {
            LongSupplier late = client.batch(anyPartition(), transaction.newValue());
            end(transaction, false);
            var _ = late.getAsLong();
            return false;
        }
        end(transaction, fate > 5);
        return true;
    }

    private void write(TransactionHistory.Transaction transaction) {
        for (int left = random.nextInt(1, 5); left > 0; left--) {
            TopicPartition partition = anyPartition();
            client.add(partition);
            history.wasAcknowledged(
                    partition, client.batch(partition, transaction.newValue()).getAsLong());
            if (client.bumps() && random.nextInt(10) == 0) {
                client.repeatMarker(partition, lastCommitted);
            }
        }
        if (random.nextBoolean()) {
            withOffset.add(transaction);
            client.commitOffset(partitions.getFirst(), transaction.number());
        }
    }

    private void end(TransactionHistory.Transaction transaction, boolean commits) {
        if (commits) {
            transaction.reach(TransactionHistory.Commit.ASKED);
            client.end(true);
            transaction.reach(TransactionHistory.Commit.CERTAIN);
        } else {
            client.end(false);
        }
        lastCommitted = commits;
        simulation.note("t%s is %s", transaction.number(), commits ? "committed" : "aborted");
    }

    private TopicPartition anyPartition() {
        return partitions.get(random.nextInt(partitions.size()));
    }

    /// Checks that the group's offset is the last committed transaction's. Call on a fiber, after the final read.
    void checkOffset() {
        long expected = withOffset.stream()
                .filter(TransactionHistory.Transaction::isCommitted)
                .mapToLong(TransactionHistory.Transaction::number)
                .max()
                .orElse(-1);
        long found = client.stableOffset(partitions.getFirst());
        if (found != expected) {
            throw new Violation("a group has the offset of t%s, but t%s was committed last".formatted(found, expected));
        }
    }
}
