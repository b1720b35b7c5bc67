package io.highwater.runner.move;

import io.highwater.kafka.internal.Complaint;
import io.highwater.runner.PlatformException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/// Copies topics, records and consumer group offsets to another cluster, or into a tenant.
///
/// [#open] and [#copy] may run while the source is in use, which shortens the downtime. All producers and consumer
/// groups of the source must have stopped before [#finish].
///
/// Thread-safety: none; one owner.
public final class ClusterCopy implements AutoCloseable {
    private final ClusterAddress sourceAddress;
    private final ClusterAddress targetAddress;
    private final Admin source;
    private final Admin target;
    private final TopicMirror mirror;
    private final TargetTopics topics;
    private final Consumer<String> report;
    private List<TopicPartition> partitions = List.of();

    private ClusterCopy(
            ClusterAddress sourceAddress,
            ClusterAddress targetAddress,
            short replicationFactor,
            Consumer<String> report) {
        this.sourceAddress = sourceAddress;
        this.targetAddress = targetAddress;
        this.report = report;
        source = Admin.create(sourceAddress.properties());
        target = Admin.create(targetAddress.properties());
        mirror = new TopicMirror(sourceAddress, targetAddress);
        topics = new TargetTopics(source, target, replicationFactor);
    }

    /// Validates both clusters and creates the topics in the target.
    public static ClusterCopy open(
            ClusterAddress source, ClusterAddress target, short replicationFactor, Consumer<String> report)
            throws InterruptedException {
        refuseUnreachable(source);
        refuseUnusable(target);
        var copy = new ClusterCopy(source, target, replicationFactor, report);
        try {
            copy.attempt(copy::prepare);
            return copy;
        } catch (RuntimeException e) {
            copy.close();
            throw e;
        }
    }

    /// Copies the records that have not been copied yet, up to the current end offsets.
    public void copy() throws InterruptedException {
        attempt(() -> report.accept(
                "copied %s records of %s partitions".formatted(mirror.copy(partitions), partitions.size())));
    }

    /// Copies the remaining records, verifies the record counts, and transfers the groups' offsets.
    public void finish() throws InterruptedException {
        copy();
        attempt(() -> {
            Map<TopicPartition, Long> ends = topics.ends(partitions);
            refuseDifference(ends);
            new OffsetTranslator(source, target, mirror)
                    .carryOver(ends)
                    .forEach((group, left) -> report.accept(
                            "group %s goes on where it was, with %s records to handle".formatted(group, left)));
        });
    }

    private void prepare() throws ExecutionException, InterruptedException {
        List<String> obstacles = obstacles(source, target, topics);
        if (!obstacles.isEmpty()) {
            throw new PlatformException(String.join("\nhighwater: ", obstacles));
        }
        new SharedCluster(source, target).warning().ifPresent(report);
        partitions = topics.create();
    }

    /// Returns the reasons why a copy cannot start, if any. Changes nothing.
    static List<String> obstacles(Admin source, Admin target, TargetTopics topics)
            throws ExecutionException, InterruptedException {
        List<String> ofOneCluster = new SharedCluster(source, target).obstacles();
        if (!ofOneCluster.isEmpty()) {
            return ofOneCluster;
        }
        var obstacles = new ArrayList<>(topics.obstacles());
        obstacles.addAll(OffsetTranslator.obstacles(source, target));
        return obstacles;
    }

    private void refuseDifference(Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Long> copied = mirror.copied();
        for (TopicPartition partition : partitions) {
            long sent = copied.getOrDefault(partition, 0L);
            long there = ends.getOrDefault(partition, 0L);
            if (sent != there) {
                throw new PlatformException(
                        "%s has %s records in the target, though %s were copied: another client writes to it"
                                .formatted(partition, there, sent));
            }
        }
    }

    /// Throws if the cluster is unusable, with the remedy in the message.
    static void refuseUnusable(ClusterAddress address) throws InterruptedException {
        var complaint = address.complaint();
        if (complaint.isPresent()) {
            throw new PlatformException(complaint.get());
        }
    }

    /// Like [#refuseUnusable], but checks only the connection, for a cluster that is only read.
    static void refuseUnreachable(ClusterAddress address) throws InterruptedException {
        var complaint = address.connectionComplaint();
        if (complaint.isPresent()) {
            throw new PlatformException(complaint.get());
        }
    }

    /// Rejects a move within one cluster, because the source's brokers no longer run after a move.
    static void refuseSameCluster(ClusterAddress from, ClusterAddress to) throws InterruptedException {
        refuseUnreachable(from);
        refuseUnreachable(to);
        try (var source = Admin.create(from.properties());
                var target = Admin.create(to.properties())) {
            if (new SharedCluster(source, target).exists()) {
                throw new PlatformException("source and target are the same cluster");
            }
        } catch (ExecutionException | KafkaException e) {
            throw new PlatformException(to.complaint(e), e);
        }
    }

    private void attempt(Step step) throws InterruptedException {
        try {
            step.run();
        } catch (ExecutionException | KafkaException e) {
            throw new PlatformException(
                    Complaint.of(
                            e,
                            "%s or %s".formatted(sourceAddress.bootstrapServers(), targetAddress.bootstrapServers()),
                            targetAddress.client().getOrDefault("security.protocol", "PLAINTEXT")),
                    e);
        }
    }

    @Override
    public void close() {
        mirror.close();
        source.close();
        target.close();
    }

    /// An operation that sends requests to a cluster.
    private interface Step {
        void run() throws ExecutionException, InterruptedException;
    }
}
