package io.highwater.outbox.consume;

import io.highwater.outbox.consume.internal.batch.RecordDecoder;
import io.highwater.outbox.schema.SetupException;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.config.AbstractKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.support.TopicPartitionOffset;
import org.springframework.util.StringUtils;

/// Finds listeners of one group that read the same topic. Kafka assigns each partition to only one of them, which then
/// skips the messages that are meant for the other.
final class SharedGroupCheck {
    private static final Logger LOG = LoggerFactory.getLogger(SharedGroupCheck.class);

    private final Map<MessageListenerContainer, RecordDecoder> typed;
    private final List<? extends MessageListenerContainer> starting;
    private final boolean hasSeveralClusters;

    /// @param factories the application's container factories
    SharedGroupCheck(
            MessageListenerContainerFactory factory, Stream<AbstractKafkaListenerContainerFactory<?, ?, ?>> factories) {
        this.typed = factory.typedContainers();
        this.starting = factory.waitingForTopics();
        this.hasSeveralClusters = Stream.concat(factories, Stream.of(factory))
                        .flatMap(SharedGroupCheck::clusterOf)
                        .distinct()
                        .count()
                > 1;
    }

    /// @param others the containers of all `@KafkaListener` annotations, typed or not
    /// @throws SetupException if a typed listener is certain to miss messages
    void refuse(Stream<MessageListenerContainer> others) {
        var remaining = new LinkedHashSet<>(typed.keySet());
        others.forEach(remaining::add);
        for (var one : typed.keySet()) {
            remaining.remove(one);
            var group = one.getGroupId();
            remaining.stream()
                    .filter(other -> group != null && group.equals(other.getGroupId()))
                    .forEach(other -> refuse(one, other));
        }
    }

    private void refuse(MessageListenerContainer one, MessageListenerContainer other) {
        var first = one.getContainerProperties();
        var second = other.getContainerProperties();
        var shared = Stream.concat(readBy(first, second), readBy(second, first)).toList();
        var missed =
                shared.stream().filter(topic -> !mayShare(one, other, topic)).findFirst();
        if (missed.isPresent() && starts(one) && starts(other)) {
            throw new SetupException(("Two listeners of the group %s read %s, so each would miss messages:"
                            + " give each its own group, or make them @KafkaHandler methods of one class.")
                    .formatted(one.getGroupId(), missed.get()));
        }
        if (!shared.isEmpty() || (first.getTopicPattern() != null && second.getTopicPattern() != null)) {
            LOG.warn(
                    "Two listeners of the group {} miss messages if they ever read one topic together: {} and {}.",
                    one.getGroupId(),
                    topicsOf(first).toList(),
                    topicsOf(second).toList());
        }
    }

    /// Whether sharing may be intended: both handle the same types, or an untyped one may read another cluster.
    private boolean mayShare(MessageListenerContainer one, MessageListenerContainer other, String topic) {
        var others = typed.get(other);
        return others == null
                ? hasSeveralClusters
                : others.types(topic)
                        .equals(Objects.requireNonNull(typed.get(one)).types(topic));
    }

    private boolean starts(MessageListenerContainer container) {
        return container.isAutoStartup() || starting.contains(container);
    }

    /// Returns the factory's bootstrap servers, or nothing if unknown. The setting may be a list or a string.
    private static Stream<String> clusterOf(AbstractKafkaListenerContainerFactory<?, ?, ?> factory) {
        var consumers = factory.getConsumerFactory();
        var servers = consumers instanceof DefaultKafkaConsumerFactory<?, ?> known
                ? known.getConfigurationProperties().get(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG)
                : null;
        return Stream.ofNullable(servers).map(setting -> StringUtils.deleteAny(String.valueOf(setting), "[] "));
    }

    /// Returns the topics or partitions of `named` that `reader` also reads.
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

    /// Returns the listener's topics. A pattern counts as a topic name, so that `loans.*` matches `loans-.*`.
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
