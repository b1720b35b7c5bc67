package io.highwater.broker.benchmarks;

import io.highwater.broker.benchmarks.failover.Cluster;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/// A topic with a replica on each node of a cluster.
record ReplicatedTopic(Admin admin, String name) {

    private static final int TIMEOUT_SECONDS = 600;

    /// Creates the topic with leaders that the cluster assigns, and waits until all replicas are in sync.
    static ReplicatedTopic create(Admin admin, String name, int partitions, int nodes)
            throws InterruptedException, ExecutionException {
        return create(admin, new NewTopic(name, partitions, (short) nodes), nodes);
    }

    /// Creates the topic with one leader for all partitions, and waits until all replicas are in sync.
    static ReplicatedTopic createLedBy(int leader, Admin admin, String name, int partitions)
            throws InterruptedException, ExecutionException {
        List<Integer> replicas = List.of(leader, leader % Cluster.NODES + 1, (leader + 1) % Cluster.NODES + 1);
        var assignments = new HashMap<Integer, List<Integer>>();
        for (int partition = 0; partition < partitions; partition++) {
            assignments.put(partition, replicas);
        }
        return create(admin, new NewTopic(name, assignments), Cluster.NODES);
    }

    private static ReplicatedTopic create(Admin admin, NewTopic newTopic, int nodes)
            throws InterruptedException, ExecutionException {
        awaitNodes(admin, nodes);
        admin.createTopics(List.of(newTopic)).all().get();
        var topic = new ReplicatedTopic(admin, newTopic.name());
        topic.await(partition -> partition.isr().size() == nodes);
        return topic;
    }

    /// Waits until every partition satisfies the condition.
    void await(Predicate<TopicPartitionInfo> condition) throws InterruptedException, ExecutionException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        for (List<TopicPartitionInfo> partitions = partitions();
                partitions.isEmpty() || !partitions.stream().allMatch(condition);
                partitions = partitions()) {
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException("waited %s s for %s".formatted(TIMEOUT_SECONDS, partitions));
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    /// Waits until the leaders have opened their logs: the admin client retries ListOffsets until they respond.
    void awaitLeaders() throws InterruptedException, ExecutionException {
        var ends = new HashMap<TopicPartition, OffsetSpec>();
        partitions().forEach(each -> ends.put(new TopicPartition(name, each.partition()), OffsetSpec.latest()));
        admin.listOffsets(ends).all().get();
    }

    /// Returns the partitions, or an empty list while the queried node has no metadata for the topic.
    private List<TopicPartitionInfo> partitions() throws InterruptedException, ExecutionException {
        try {
            return admin.describeTopics(List.of(name)).allTopicNames().get().values().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .toList();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException) {
                return List.of();
            }
            throw e;
        }
    }

    private static void awaitNodes(Admin admin, int nodes) throws InterruptedException, ExecutionException {
        while (admin.describeCluster().nodes().get().size() < nodes) {
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }
}
