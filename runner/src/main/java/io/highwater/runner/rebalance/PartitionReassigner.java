package io.highwater.runner.rebalance;

import io.highwater.runner.PlatformException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/// Reassigns partitions to a new broker while the cluster is in use. Replication is throttled as with
/// `kafka-reassign-partitions --throttle`, and the throttle is removed at the end.
public final class PartitionReassigner implements AutoCloseable {
    private static final String LEADER_RATE = "leader.replication.throttled.rate";
    private static final String FOLLOWER_RATE = "follower.replication.throttled.rate";
    private static final String LEADER_REPLICAS = "leader.replication.throttled.replicas";
    private static final String FOLLOWER_REPLICAS = "follower.replication.throttled.replicas";
    private static final long MEGABYTE = 1_000_000;
    private static final long POLL_MS = 500;

    private final Admin admin;
    private final long bytesPerSecond;
    private final Consumer<String> report;

    /// @param megabytes the replication throttle, in MB per second
    public PartitionReassigner(Map<String, Object> client, int megabytes, Consumer<String> report) {
        this.admin = Admin.create(client);
        this.bytesPerSecond = megabytes * MEGABYTE;
        this.report = report;
    }

    /// Blocks until the reassignment is complete. After an interrupt, the cluster continues it.
    public void moveTo(int broker) throws InterruptedException {
        try {
            Map<TopicPartition, List<Integer>> replicas = replicas();
            List<Integer> brokers =
                    admin.describeCluster().nodes().get().stream().map(Node::id).toList();
            Map<TopicPartition, List<Integer>> moves = ReassignmentPlan.plan(replicas, brokers, broker);
            if (moves.isEmpty()) {
                report.accept("broker %s has its share already".formatted(broker));
                return;
            }
            long bytes = bytes(brokers, moves.keySet());
            report.accept(String.format(
                    Locale.ROOT,
                    "moving %s of %s partitions, %.1f MB, to broker %s at %s MB/s at most",
                    moves.size(),
                    replicas.size(),
                    bytes / (double) MEGABYTE,
                    broker,
                    bytesPerSecond / MEGABYTE));
            throttle(replicas, brokers, moves, OpType.SET);
            try {
                admin.alterPartitionReassignments(moves.entrySet().stream()
                                .collect(Collectors.toMap(
                                        Map.Entry::getKey,
                                        move -> Optional.of(new NewPartitionReassignment(move.getValue())))))
                        .all()
                        .get();
                follow(moves.keySet(), broker, bytes);
            } finally {
                throttle(replicas, brokers, moves, OpType.DELETE);
            }
            report.accept("done: broker %s has its share".formatted(broker));
        } catch (ExecutionException e) {
            throw new PlatformException("the cluster refused to move partitions: " + e.getCause(), e);
        }
    }

    private Map<TopicPartition, List<Integer>> replicas() throws ExecutionException, InterruptedException {
        var names = admin.listTopics(new ListTopicsOptions().listInternal(true))
                .names()
                .get();
        var replicas = new HashMap<TopicPartition, List<Integer>>();
        admin.describeTopics(names)
                .allTopicNames()
                .get()
                .forEach((name, topic) -> topic.partitions()
                        .forEach(partition -> replicas.put(
                                new TopicPartition(name, partition.partition()),
                                partition.replicas().stream().map(Node::id).toList())));
        return replicas;
    }

    /// Returns the total size of the partitions, counting the largest replica of each.
    private long bytes(Collection<Integer> brokers, Set<TopicPartition> partitions)
            throws ExecutionException, InterruptedException {
        var largest = new HashMap<TopicPartition, Long>();
        for (var directories :
                admin.describeLogDirs(brokers).allDescriptions().get().values()) {
            directories
                    .values()
                    .forEach(directory -> directory.replicaInfos().forEach((partition, replica) -> {
                        if (partitions.contains(partition)) {
                            largest.merge(partition, replica.size(), Math::max);
                        }
                    }));
        }
        return largest.values().stream().mapToLong(Long::longValue).sum();
    }

    private void follow(Set<TopicPartition> moves, int broker, long bytes)
            throws ExecutionException, InterruptedException {
        String last = "";
        while (true) {
            int left = admin.listPartitionReassignments(moves)
                    .reassignments()
                    .get()
                    .size();
            long copied = Math.min(bytes, bytes(List.of(broker), moves));
            String progress = String.format(
                    Locale.ROOT,
                    "  %s of %s partitions, %.1f of %.1f MB",
                    moves.size() - left,
                    moves.size(),
                    copied / (double) MEGABYTE,
                    bytes / (double) MEGABYTE);
            if (!progress.equals(last)) {
                report.accept(progress);
                last = progress;
            }
            if (left == 0) {
                return;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
    }

    // ---- throttling

    /// Throttles only the moving partitions: their old replicas as leaders, and the new ones as followers.
    private void throttle(
            Map<TopicPartition, List<Integer>> replicas,
            Collection<Integer> brokers,
            Map<TopicPartition, List<Integer>> moves,
            OpType operation)
            throws ExecutionException, InterruptedException {
        var changes = new HashMap<ConfigResource, Collection<AlterConfigOp>>();
        for (int broker : brokers) {
            String rate = Long.toString(bytesPerSecond);
            changes.put(
                    new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker)),
                    List.of(change(LEADER_RATE, rate, operation), change(FOLLOWER_RATE, rate, operation)));
        }
        var sources = new HashMap<String, List<String>>();
        var copies = new HashMap<String, List<String>>();
        moves.forEach((partition, after) -> {
            List<Integer> before = replicas.getOrDefault(partition, List.of());
            add(sources, partition, before);
            add(
                    copies,
                    partition,
                    after.stream().filter(id -> !before.contains(id)).toList());
        });
        sources.forEach((topic, old) -> changes.put(
                new ConfigResource(ConfigResource.Type.TOPIC, topic),
                List.of(
                        change(LEADER_REPLICAS, String.join(",", old), operation),
                        change(
                                FOLLOWER_REPLICAS,
                                String.join(",", copies.getOrDefault(topic, List.of())),
                                operation))));
        admin.incrementalAlterConfigs(changes).all().get();
    }

    private static void add(Map<String, List<String>> to, TopicPartition partition, List<Integer> brokers) {
        List<String> entries = to.computeIfAbsent(partition.topic(), _ -> new ArrayList<>());
        brokers.forEach(broker -> entries.add("%s:%s".formatted(partition.partition(), broker)));
    }

    private static AlterConfigOp change(String key, String value, OpType operation) {
        return new AlterConfigOp(new ConfigEntry(key, value), operation);
    }

    @Override
    public void close() {
        admin.close();
    }
}
