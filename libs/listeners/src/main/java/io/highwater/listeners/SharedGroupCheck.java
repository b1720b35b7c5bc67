package io.highwater.listeners;

import io.highwater.listeners.internal.poll.TypedContainer;
import io.highwater.outbox.schema.SetupException;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Supplier;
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

/// Keeps listeners of one group from reading the same topic. Kafka assigns each partition to only one of them, so each
/// would miss the other's messages. What the declarations do not settle becomes a [TypedContainer.Rival].
final class SharedGroupCheck {
    private static final Logger LOG = LoggerFactory.getLogger(SharedGroupCheck.class);

    private final Supplier<Stream<MessageListenerContainer>> containers;
    private final boolean hasSeveralClusters;

    /// @param factories the application's container factories
    /// @param annotated supplies the containers of all `@KafkaListener` annotations, typed or not
    SharedGroupCheck(
            MessageListenerContainerFactory factory,
            Stream<AbstractKafkaListenerContainerFactory<?, ?, ?>> factories,
            Supplier<Stream<MessageListenerContainer>> annotated) {
        this.containers = () -> Stream.concat(factory.typedContainers().stream(), annotated.get())
                .distinct();
        this.hasSeveralClusters = Stream.concat(factories, Stream.of(factory))
                        .flatMap(SharedGroupCheck::clusterOf)
                        .distinct()
                        .count()
                > 1;
    }

    /// @throws SetupException if the listener is certain to miss messages
    void check(TypedContainer one) {
        othersInGroup(one).forEach(other -> refuse(one, other));
    }

    /// Checks a listener that is created after the start, which the others do not know yet.
    void checkLate(TypedContainer late) {
        check(late);
        othersInGroup(late).filter(TypedContainer.class::isInstance).forEach(one -> refuse((TypedContainer) one, late));
    }

    private Stream<MessageListenerContainer> othersInGroup(TypedContainer one) {
        return containers
                .get()
                .filter(other -> Objects.equals(one.getGroupId(), other.getGroupId()))
                // Typed listeners without a group share an inbox, but take nothing from an untyped one.
                .filter(other -> other instanceof TypedContainer typed
                        ? !typed.listener().code().equals(one.listener().code())
                        : one.getGroupId() != null);
    }

    private void refuse(TypedContainer one, MessageListenerContainer other) {
        var first = one.getContainerProperties();
        var second = other.getContainerProperties();
        var conflict = Stream.concat(readBy(first, second), readBy(second, first))
                .findFirst()
                .map(topic -> ("Two listeners of the group %s read %s, so each would miss messages: give each its own"
                                + " group, or make them one method, or @KafkaHandler methods of one class.")
                        .formatted(one.getGroupId(), topic));
        if (hasSeveralClusters && !(other instanceof TypedContainer)) { // Its container does not reveal its cluster.
            conflict.ifPresent(text -> LOG.warn("{} Ignore this if they read different clusters.", text));
        } else if (conflict.isPresent() && starts(one) && starts(other)) {
            throw new SetupException(conflict.get());
        } else if (conflict.isPresent() || (first.getTopicPattern() != null && second.getTopicPattern() != null)) {
            one.addRival(new TypedContainer.Rival(other, partition -> reads(second, partition), conflict.orElse(null)));
        }
    }

    private static boolean starts(MessageListenerContainer container) {
        return container instanceof TypedContainer own ? own.startsWithTopics() : container.isAutoStartup();
    }

    private static boolean reads(ContainerProperties listener, TopicPartition partition) {
        if (listener.getTopicPattern() != null) {
            return listener.getTopicPattern().matcher(partition.topic()).matches();
        }
        return listener.getTopicPartitions() == null
                ? topicsOf(listener).anyMatch(partition.topic()::equals)
                : partitionsOf(listener).anyMatch(partition::equals);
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
