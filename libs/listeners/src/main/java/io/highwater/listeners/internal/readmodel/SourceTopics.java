package io.highwater.listeners.internal.readmodel;

import io.highwater.kafka.internal.Futures;
import io.highwater.listeners.internal.topic.TopicProvisioner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.AuthorizationException;

/// Asks the cluster about the topics of one read model. Each method opens its own client, because it is rarely called,
/// and throws Kafka's exceptions if the cluster fails.
///
/// Thread-safety: any thread.
///
/// @param connection the addresses and credentials of the listeners' cluster
record SourceTopics(Set<String> names, Map<String, Object> connection) {
    /// Returns the offsets that each partition has now, with nothing read yet.
    Map<TopicPartition, Progress> measure() {
        try (var admin = admin()) {
            var ids = new HashMap<TopicPartition, String>();
            Futures.get(admin.describeTopics(names).allTopicNames())
                    .forEach((name, topic) -> topic.partitions()
                            .forEach(it -> ids.put(
                                    new TopicPartition(name, it.partition()),
                                    topic.topicId().toString())));
            // The earliest offset includes the segments in tiered storage.
            var starts = offsets(admin, ids.keySet(), OffsetSpec.earliest());
            var ends = offsets(admin, ids.keySet(), OffsetSpec.latest());
            var partitions = new HashMap<TopicPartition, Progress>();
            ids.forEach((partition, id) -> {
                var start = starts.applyAsLong(partition);
                partitions.put(partition, new Progress(id, start, start, ends.applyAsLong(partition), Set.of()));
            });
            return partitions;
        }
    }

    private static ToLongFunction<TopicPartition> offsets(
            Admin admin, Set<TopicPartition> partitions, OffsetSpec spec) {
        var found = admin.listOffsets(partitions.stream().collect(Collectors.toMap(it -> it, _ -> spec)));
        return partition -> Futures.get(found.partitionResult(partition)).offset();
    }

    /// Says what the topics have lost, as a clause. It is empty if they are whole.
    ///
    /// @param before the partitions of the read model's previous generation
    String missingRecords(Map<TopicPartition, Progress> now, Map<TopicPartition, Progress> before) {
        return names.stream()
                .sorted()
                .flatMap(topic -> lossOf(topic, now, before).stream())
                .collect(Collectors.joining(", and "));
    }

    private Optional<String> lossOf(
            String topic, Map<TopicPartition, Progress> now, Map<TopicPartition, Progress> before) {
        var first = new TopicPartition(topic, 0);
        var earlier = before.get(first);
        if (earlier != null
                && !earlier.topicId()
                        .equals(Objects.requireNonNull(now.get(first)).topicId())) {
            return Optional.of(
                    "the topic %s was deleted and created anew, or copied from another cluster".formatted(topic));
        }
        var deleted = now.entrySet().stream()
                .filter(each -> each.getKey().topic().equals(topic))
                .mapToLong(each -> each.getValue().startOffset())
                .sum();
        return deleted == 0 || isOnlyCompacted(topic)
                ? Optional.empty()
                : Optional.of("the topic %s has lost its beginning: its first %s offsets are deleted"
                        .formatted(topic, deleted));
    }

    /// Compaction keeps the last record of each key. With `compact,delete`, retention may have removed that too.
    private boolean isOnlyCompacted(String topic) {
        try (var admin = admin()) {
            var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
            return Futures.get(admin.describeConfigs(List.of(resource)).all()).values().stream()
                    .map(config -> config.get(TopicConfig.CLEANUP_POLICY_CONFIG))
                    .allMatch(policy -> policy != null && TopicConfig.CLEANUP_POLICY_COMPACT.equals(policy.value()));
        } catch (AuthorizationException e) { // Without DESCRIBE_CONFIGS, the operator decides.
            return false;
        }
    }

    private Admin admin() {
        return Admin.create(TopicProvisioner.impatient(connection));
    }
}
