package io.highwater.broker.benchmarks.failover;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartitionInfo;

/// One fault under load. Two producers write to a new topic while the leader of partition 0 fails. The fault ends once
/// its partitions accept writes again, and then the whole topic is verified.
///
/// @param gap longest time without an acknowledgement in a partition that the failed node led
/// @param finding result of verifying the topic
/// @param refused exceptions of failed sends
public record Round(Duration gap, Ledger.Finding finding, List<Exception> refused) {
    static final int PARTITIONS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration BEFORE = Duration.ofMillis(1_500);
    private static final Duration ON_ITS_WAY = Duration.ofMillis(400);
    private static final Duration AFTER = Duration.ofSeconds(1);

    public Round {
        refused = List.copyOf(refused);
    }

    /// Returns whether no send failed and every acknowledged record is in the topic, once and in order.
    public boolean isFlawless() {
        return finding.problems().isEmpty() && refused.isEmpty();
    }

    /// @param requestTimeoutMs how long a producer waits for a hanging node; a dead node is detected immediately
    /// @param recordsPerSecond maximum rate of each producer
    public static Round run(Cluster cluster, NodeFault fault, String topic, int requestTimeoutMs, int recordsPerSecond)
            throws IOException, InterruptedException {
        try (var admin = admin(cluster)) {
            create(admin, topic);
            try (var ledger =
                    new Ledger(cluster.bootstrapServers(), topic, PARTITIONS, requestTimeoutMs, recordsPerSecond)) {
                TimeUnit.NANOSECONDS.sleep(BEFORE.toNanos());
                await("all replicas in sync", () -> isWhole(partitions(admin, topic)));
                List<TopicPartitionInfo> partitions = partitions(admin, topic);
                int victim = partitions.getFirst().leader().id();
                Set<Integer> led = partitions.stream()
                        .filter(partition -> partition.leader().id() == victim)
                        .map(TopicPartitionInfo::partition)
                        .collect(Collectors.toSet());
                ledger.resetGaps();
                fault.strike(cluster, victim);
                // Skip the acknowledgements that were already in flight: they do not prove recovery.
                TimeUnit.NANOSECONDS.sleep(ON_ITS_WAY.toNanos());
                long struck = System.nanoTime();
                await(
                        "writing goes on",
                        () -> ledger.hasAnsweredSince(struck, led)
                                && ledger.refused().isEmpty());
                TimeUnit.NANOSECONDS.sleep(AFTER.toNanos());
                Duration gap = ledger.longestGap(led);
                fault.end(cluster, victim);
                await("the node is back", () -> isWhole(partitions(admin, topic)));
                ledger.stop();
                return new Round(gap, ledger.check(), ledger.refused());
            }
        }
    }

    /// Creates a topic with three replicas, retrying until all nodes are up.
    static void create(Cluster cluster, String topic) throws InterruptedException {
        try (var admin = admin(cluster)) {
            create(admin, topic);
        }
    }

    /// Waits until all replicas of a topic are in sync.
    static void awaitWhole(Cluster cluster, String topic) throws InterruptedException {
        try (var admin = admin(cluster)) {
            await("all replicas in sync", () -> isWhole(partitions(admin, topic)));
        }
    }

    /// Returns the node id of the partition's leader, which must exist.
    static int leader(Cluster cluster, String topic, int partition) {
        try (var admin = admin(cluster)) {
            return partitions(admin, topic).get(partition).leader().id();
        }
    }

    private static Admin admin(Cluster cluster) {
        return Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }

    private static void create(Admin admin, String topic) throws InterruptedException {
        await(
                "a topic on three nodes",
                () -> get(admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) Cluster.NODES)
                                .configs(Map.of("min.insync.replicas", "2"))))
                        .all()));
    }

    private static List<TopicPartitionInfo> partitions(Admin admin, String topic) {
        try {
            return admin
                    .describeTopics(List.of(topic))
                    .allTopicNames()
                    .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .values()
                    .stream()
                    .flatMap(description -> description.partitions().stream())
                    .toList();
        } catch (ExecutionException | TimeoutException e) {
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KafkaException("interrupted while asking for partitions", e);
        }
    }

    private static boolean isWhole(List<TopicPartitionInfo> partitions) {
        return !partitions.isEmpty()
                && partitions.stream()
                        .allMatch(partition -> partition.leader() != null
                                && !partition.leader().isEmpty()
                                && partition.isr().size() == Cluster.NODES);
    }

    private static boolean get(KafkaFuture<?> answer) {
        try {
            answer.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KafkaException("interrupted while waiting for an answer", e);
        }
    }

    static void await(String what, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException("waited %s s for this: %s".formatted(TIMEOUT.toSeconds(), what));
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }
}
