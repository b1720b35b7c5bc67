package io.highwater.runner.move;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;

/// Lists and describes the topics of a cluster. [#all] excludes internal topics.
record Topics(Admin cluster) {
    Map<String, TopicDescription> all() throws ExecutionException, InterruptedException {
        return cluster.describeTopics(
                        names().stream().filter(name -> !name.startsWith("__")).toList())
                .allTopicNames()
                .get();
    }

    /// Describes the topics with the given names, ignoring those that do not exist.
    Map<String, TopicDescription> named(Collection<String> wanted) throws ExecutionException, InterruptedException {
        return cluster.describeTopics(names().stream().filter(wanted::contains).toList())
                .allTopicNames()
                .get();
    }

    private List<String> names() throws ExecutionException, InterruptedException {
        return cluster.listTopics().names().get().stream().sorted().toList();
    }

    /// Returns the start or end offsets of the partitions.
    Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, OffsetSpec which)
            throws ExecutionException, InterruptedException {
        return cluster
                .listOffsets(partitions.stream().collect(Collectors.toMap(partition -> partition, _ -> which)))
                .all()
                .get()
                .entrySet()
                .stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, found -> found.getValue().offset()));
    }

    static List<TopicPartition> partitions(Collection<TopicDescription> topics) {
        return topics.stream().flatMap(Topics::partitions).toList();
    }

    private static Stream<TopicPartition> partitions(TopicDescription topic) {
        return IntStream.range(0, topic.partitions().size())
                .mapToObj(partition -> new TopicPartition(topic.name(), partition));
    }
}
