package io.highwater.outbox.consume;

import io.highwater.outbox.schema.SetupException;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.support.TopicPartitionOffset;

/// Finds listeners of one group that read the same topic. Kafka gives each partition to only one of them, and that one
/// skips the messages that are meant for the other.
final class SharedGroups {
    private static final Logger LOG = LoggerFactory.getLogger(SharedGroups.class);

    private SharedGroups() {}

    /// @param others those of all `@KafkaListener` annotations, typed or not
    /// @throws SetupException when a typed listener is one of two such listeners
    static void refuse(List<MessageListenerContainer> typed, Collection<MessageListenerContainer> others) {
        var remaining = new LinkedHashSet<>(typed);
        remaining.addAll(others);
        for (var one : typed) {
            remaining.remove(one);
            var group = one.getGroupId();
            remaining.stream()
                    .filter(other -> group != null && group.equals(other.getGroupId()))
                    .forEach(other -> refuse(
                            String.valueOf(group), one.getContainerProperties(), other.getContainerProperties()));
        }
    }

    private static void refuse(String group, ContainerProperties one, ContainerProperties other) {
        var shared = Stream.concat(readBy(one, other), readBy(other, one)).findFirst();
        if (shared.isPresent()) {
            throw new SetupException(("Two listeners of the group %s read %s, so each would miss messages:"
                            + " give each its own group, or make them @KafkaHandler methods of one class.")
                    .formatted(group, shared.get()));
        }
        if (one.getTopicPattern() != null && other.getTopicPattern() != null) {
            LOG.warn(
                    "Two listeners of the group {} miss messages if a topic matches both {} and {}.",
                    group,
                    one.getTopicPattern(),
                    other.getTopicPattern());
        }
    }

    /// What `named` names and `reader` reads, too.
    private static Stream<String> readBy(ContainerProperties reader, ContainerProperties named) {
        if (reader.getTopicPartitions() != null && named.getTopicPartitions() != null) {
            return partitionsOf(named)
                    .filter(partitionsOf(reader).toList()::contains)
                    .map(String::valueOf);
        }
        var pattern = reader.getTopicPattern();
        var topics = topicsOf(reader).toList();
        return topicsOf(named)
                .filter(topic -> topics.contains(topic)
                        || (pattern != null && pattern.matcher(topic).matches()));
    }

    /// A pattern stands for itself: `loans.*` covers `loans-.*`.
    private static Stream<String> topicsOf(ContainerProperties listener) {
        if (listener.getTopicPattern() != null) {
            return Stream.of(listener.getTopicPattern().pattern());
        }
        return Stream.concat(
                Stream.ofNullable(listener.getTopics()).flatMap(Arrays::stream),
                partitionsOf(listener).map(TopicPartition::topic));
    }

    private static Stream<TopicPartition> partitionsOf(ContainerProperties listener) {
        return Stream.ofNullable(listener.getTopicPartitions())
                .flatMap(Arrays::stream)
                .filter(Objects::nonNull)
                .map(TopicPartitionOffset::getTopicPartition);
    }
}
