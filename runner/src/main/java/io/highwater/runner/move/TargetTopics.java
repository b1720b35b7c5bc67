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

/// The source's topics, created in the target with the same partitions and settings. Topics that the target already has
/// must be empty and have the same number of partitions: records in them would come before those that are copied, and
/// the groups' positions would not fit.
///
/// @param replicationFactor copies of each partition; -1 leaves it to the target
record TargetTopics(Admin source, Admin target, short replicationFactor) {
    /// Creates what is missing and returns the partitions to copy.
    List<TopicPartition> create() throws ExecutionException, InterruptedException {
        Map<String, TopicDescription> wanted = wanted();
        for (NewTopic topic : missing(wanted, new Topics(target).named(wanted.keySet()))) {
            target.createTopics(List.of(topic)).all().get();
        }
        return Topics.partitions(wanted.values());
    }

    /// Why the target would not take the topics; empty when it would. Creates nothing.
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

    /// Where the partitions end, which is how many records they hold: they were empty, and no other client writes.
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
                        "topic %s has %s partitions in the target but %s here. Delete it there; it is made anew as it must be"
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

    /// What was set for a topic by hand; defaults are the target's own.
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

    /// Why the target would refuse the topic's settings; empty when it would take them.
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
