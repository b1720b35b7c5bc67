package io.highwater.runner.move;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;

/// Creates the source's topics in the target, with the same partition counts and configs. Existing topics must have
/// that partition count and be empty: their records would precede the copied ones and invalidate the groups' offsets.
///
/// @param replicationFactor the replication factor of new topics; -1 uses the target's default
record TargetTopics(Admin source, Admin target, short replicationFactor) {
    /// Creates the missing topics and returns the partitions to copy.
    List<TopicPartition> create() throws ExecutionException, InterruptedException {
        Map<String, TopicDescription> wanted = wanted();
        for (NewTopic topic : missing(wanted, new Topics(target).named(wanted.keySet()))) {
            target.createTopics(List.of(topic)).all().get();
        }
        return Topics.partitions(wanted.values());
    }

    /// Returns the reasons why the target cannot accept the topics, if any. Creates nothing.
    List<String> obstacles() throws ExecutionException, InterruptedException {
        Map<String, TopicDescription> wanted = wanted();
        Map<String, TopicDescription> present = new Topics(target).named(wanted.keySet());
        var obstacles = new ArrayList<>(obstacles(wanted, present));
        for (NewTopic topic : missing(wanted, present)) {
            refusal(topic).ifPresent(obstacles::add);
        }
        return obstacles;
    }

    private Map<String, TopicDescription> wanted() throws ExecutionException, InterruptedException {
        var wanted = new TreeMap<>(new Topics(source).all());
        if (new SharedCluster(source, target).exists()) {
            wanted.putAll(new Topics(source).named(List.of(SharedCluster.RELAY_POSITIONS)));
        }
        return wanted;
    }

    /// Returns the end offsets, which equal the record counts: the partitions were empty and have no other writer.
    Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions)
            throws ExecutionException, InterruptedException {
        return new Topics(target).offsets(partitions, OffsetSpec.latest());
    }

    private List<String> obstacles(Map<String, TopicDescription> wanted, Map<String, TopicDescription> present)
            throws ExecutionException, InterruptedException {
        var obstacles = new ArrayList<String>();
        present.forEach((name, topic) -> {
            int partitions = wanted.getOrDefault(name, topic).partitions().size();
            if (topic.partitions().size() != partitions) {
                obstacles.add(
                        "topic %s has %s partitions in the target but %s here. Delete it there; the copy recreates it with the right partition count"
                                .formatted(name, topic.partitions().size(), partitions));
            }
        });
        String full = records(present.values()).entrySet().stream()
                .filter(topic -> topic.getValue() > 0)
                .map(topic -> "%s (%s)".formatted(topic.getKey(), topic.getValue()))
                .collect(Collectors.joining(", "));
        if (!full.isEmpty()) {
            obstacles.add(
                    "the target already has records in these topics: %s. Move into empty ones: delete them there, or take another cluster"
                            .formatted(full));
        }
        return obstacles;
    }

    private Map<String, Long> records(Collection<TopicDescription> present)
            throws ExecutionException, InterruptedException {
        var records = new TreeMap<String, Long>();
        ends(Topics.partitions(present)).forEach((partition, end) -> records.merge(partition.topic(), end, Long::sum));
        return records;
    }

    private List<NewTopic> missing(Map<String, TopicDescription> wanted, Map<String, TopicDescription> present)
            throws ExecutionException, InterruptedException {
        Map<String, Map<String, String>> settings = settings(wanted.keySet());
        return wanted.values().stream()
                .filter(topic -> !present.containsKey(topic.name()))
                .map(topic -> new NewTopic(
                                topic.name(),
                                Optional.of(topic.partitions().size()),
                                replicationFactor < 0 ? Optional.empty() : Optional.of(replicationFactor))
                        .configs(settings.getOrDefault(topic.name(), Map.of())))
                .toList();
    }

    /// Returns each topic's config overrides. Defaults are not copied, so the target's own apply.
    private Map<String, Map<String, String>> settings(Collection<String> topics)
            throws ExecutionException, InterruptedException {
        var resources = topics.stream()
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                .toList();
        var settings = new HashMap<String, Map<String, String>>();
        source.describeConfigs(resources).all().get().forEach((resource, config) -> {
            var own = new LinkedHashMap<String, String>();
            config.entries().stream()
                    .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                    .forEach(entry -> own.put(entry.name(), entry.value()));
            settings.put(resource.name(), own);
        });
        return settings;
    }

    /// Returns why the target would reject the topic's configs, or empty if they are valid.
    private Optional<String> refusal(NewTopic topic) throws ExecutionException, InterruptedException {
        try {
            target.createTopics(List.of(topic), new CreateTopicsOptions().validateOnly(true))
                    .all()
                    .get();
            return Optional.empty();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof InvalidConfigurationException cause) {
                return Optional.of(
                        "the target does not know a setting of topic %s: %s. Create the topic there without it, with %s partitions"
                                .formatted(topic.name(), cause.getMessage(), topic.numPartitions()));
            }
            throw e;
        }
    }
}
