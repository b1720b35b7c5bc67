package io.highwater.runner.move;

import io.highwater.runner.PlatformException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/// The result of a dry run of a cluster copy. Neither cluster is changed.
///
/// @param topics the size of each topic, by name
/// @param backlogs the lag of each consumer group, in records
/// @param obstacles the reasons why the copy cannot start
/// @param warning a warning about data that would not be copied
public record CopyPreview(
        Map<String, Size> topics, Map<String, Long> backlogs, List<String> obstacles, Optional<String> warning) {
    /// The size of a topic.
    ///
    /// @param records an upper bound: compaction and transactions leave offsets without a record
    public record Size(int partitions, long records) {
        private Size plus(Size other) {
            return new Size(partitions + other.partitions, records + other.records);
        }
    }

    /// @param replicationFactor the factor for new topics, as passed to the real copy
    public static CopyPreview of(ClusterAddress source, ClusterAddress target, short replicationFactor)
            throws InterruptedException {
        ClusterCopy.refuseUnreachable(source);
        try (var admin = Admin.create(source.properties())) {
            var topics = new Topics(admin);
            var partitions = Topics.partitions(topics.all().values());
            Map<TopicPartition, Long> begins = topics.offsets(partitions, OffsetSpec.earliest());
            Map<TopicPartition, Long> ends = topics.offsets(partitions, OffsetSpec.latest());
            List<String> obstacles = obstacles(admin, target, replicationFactor);
            Optional<String> warning = obstacles.isEmpty() ? warning(admin, target) : Optional.empty();
            return new CopyPreview(sizes(begins, ends), backlogs(admin, begins, ends), obstacles, warning);
        } catch (ExecutionException | KafkaException e) {
            throw new PlatformException(source.complaint(e), e);
        }
    }

    /// Prints the preview, and returns 0 only if the copy could start.
    public int print(PrintStream out) {
        Size all = topics.values().stream().reduce(new Size(0, 0), Size::plus);
        out.printf(
                "would copy %s topics with %s partitions and up to %s records%n",
                topics.size(), all.partitions(), all.records());
        topics.forEach((topic, size) -> out.printf("  %-44s %5s %10s%n", topic, size.partitions(), size.records()));
        out.printf("would copy the positions of %s consumer groups, with the records before them%n", backlogs.size());
        backlogs.forEach((group, count) -> out.printf("  %-44s %16s%n", group, count));
        warning.ifPresent(out::println);
        obstacles.forEach(obstacle -> out.println("would fail: " + obstacle));
        return obstacles.isEmpty() ? 0 : 1;
    }

    private static Map<String, Size> sizes(Map<TopicPartition, Long> begins, Map<TopicPartition, Long> ends) {
        var sizes = new TreeMap<String, Size>();
        ends.forEach((partition, end) ->
                sizes.merge(partition.topic(), new Size(1, end - begins.getOrDefault(partition, 0L)), Size::plus));
        return sizes;
    }

    private static Map<String, Long> backlogs(
            Admin source, Map<TopicPartition, Long> begins, Map<TopicPartition, Long> ends)
            throws ExecutionException, InterruptedException {
        var backlogs = new TreeMap<String, Long>();
        for (var group : source.listGroups().all().get()) {
            OffsetTranslator.committed(source, group).forEach((partition, position) -> {
                Long end = ends.get(partition);
                if (end != null) { // null if the topic is not copied
                    long next = Math.max(begins.getOrDefault(partition, 0L), position.offset());
                    backlogs.merge(group.groupId(), Math.max(0, end - next), Long::sum);
                }
            });
        }
        return backlogs;
    }

    private static Optional<String> warning(Admin source, ClusterAddress address)
            throws ExecutionException, InterruptedException {
        try (var target = Admin.create(address.properties())) {
            return new SharedCluster(source, target).warning();
        }
    }

    private static List<String> obstacles(Admin source, ClusterAddress address, short replicationFactor)
            throws InterruptedException {
        var complaint = address.complaint();
        if (complaint.isPresent()) {
            return List.of(complaint.get());
        }
        try (var target = Admin.create(address.properties())) {
            return ClusterCopy.obstacles(source, target, new TargetTopics(source, target, replicationFactor));
        } catch (ExecutionException | KafkaException e) {
            return List.of(address.complaint(e));
        }
    }
}
