package io.highwater.broker.core.group.consumer;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.state.Topic;
import io.highwater.broker.core.group.state.Topics;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A snapshot of the existing topics that a group subscribes to, as of the group's last metadata refresh.
record SubscribedTopics(NavigableMap<String, Topic> byName) {
    static final SubscribedTopics NONE = new SubscribedTopics(Collections.emptyNavigableMap());

    /// An odd number whose bits look random: 2^64 divided by the golden ratio.
    private static final long MIXER = 0x9E37_79B9_7F4A_7C15L;

    static SubscribedTopics of(Stream<String> names, Topics topics) {
        var byName = new TreeMap<String, Topic>();
        names.forEach(name -> topics.named(name).ifPresent(topic -> byName.put(name, topic)));
        return new SubscribedTopics(byName);
    }

    /// Returns the subscribed topics that have one of these names.
    Stream<Topic> named(Stream<String> names) {
        return names.map(byName::get).filter(Objects::nonNull);
    }

    long partitionCount() {
        return byName.values().stream().mapToLong(Topic::partitionCount).sum();
    }

    Stream<Partition> lastPartitions() {
        return byName.values().stream().map(topic -> new Partition(topic.id(), topic.partitionCount() - 1));
    }

    /// Returns the topics with their partition counts reduced to just cover these partitions.
    SubscribedTopics upTo(Stream<Partition> partitions) {
        var counts = partitions.collect(Collectors.toMap(Partition::topicId, one -> one.index() + 1, Math::max));
        var fewer = new TreeMap<>(byName);
        fewer.replaceAll((name, topic) ->
                new Topic(name, topic.id(), Math.min(topic.partitionCount(), counts.getOrDefault(topic.id(), 0))));
        fewer.values().removeIf(topic -> topic.partitionCount() == 0);
        return new SubscribedTopics(fewer);
    }

    /// Hashes the topic ids and partition counts; 0 without topics. The hash differs from Apache Kafka's, so a
    /// group that migrates from or to Kafka gets one new epoch, with the same assignment.
    long hash() {
        long hash = 0;
        for (var topic : byName.values()) {
            hash = mix(mix(mix(hash, topic.id().msb()), topic.id().lsb()), topic.partitionCount());
        }
        return hash;
    }

    private static long mix(long hash, long value) {
        return Long.rotateLeft((hash ^ value) * MIXER, 31);
    }
}
