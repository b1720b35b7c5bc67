package io.highwater.listeners.internal.redrive;

import io.highwater.kafka.deadletter.DeadLetterTopics;
import io.highwater.listeners.internal.handle.TransactionalHandler;
import io.highwater.listeners.internal.poll.ActiveConsumers;
import io.highwater.listeners.internal.poll.TypedContainer;
import io.highwater.listeners.internal.topic.AclCheck;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.MessageListenerContainer;

/// The listeners of this instance, typed or not.
///
/// Thread-safety: any thread.
public record LocalListeners(
        Supplier<List<TypedContainer>> typed,
        Supplier<Stream<MessageListenerContainer>> annotated,
        ActiveConsumers consumers) {

    private Stream<MessageListenerContainer> untyped() {
        return annotated.get().filter(container -> !(container instanceof TypedContainer));
    }

    /// Returns the dead letter topics of the partitions that this instance reads now.
    Set<String> activeDeadLetterTopics() {
        return Stream.concat(typed.get().stream(), untyped())
                .flatMap(container -> partitionsOf(container).stream())
                .map(partition -> partition.topic() + DeadLetterTopics.SUFFIX)
                .collect(Collectors.toSet());
    }

    /// Also returns those of the topics that typed listeners name, as they may not have started yet.
    Set<String> allDeadLetterTopics() {
        var topics = new TreeSet<>(activeDeadLetterTopics());
        AclCheck.of(typed.get()).topics().forEach(topic -> topics.add(topic + DeadLetterTopics.SUFFIX));
        return topics;
    }

    @SuppressWarnings("unchecked") // The target gives the listener what its own deserializers return.
    Optional<RedriveTarget> targetOf(String group, TopicPartition partition) {
        return consumers
                .workersOf(group, partition)
                .<RedriveTarget>map(TypedTarget::new)
                .or(() -> untyped()
                        .filter(container -> group.equals(container.getGroupId())
                                && partitionsOf(container).contains(partition))
                        .filter(AbstractMessageListenerContainer.class::isInstance)
                        .map(container ->
                                new UntypedTarget((AbstractMessageListenerContainer<Object, Object>) container))
                        .findFirst());
    }

    /// Returns the groups of all listeners.
    public Set<String> groups() {
        return Stream.concat(typed.get().stream(), untyped())
                .flatMap(container -> Stream.ofNullable(container.getGroupId()))
                .collect(Collectors.toSet());
    }

    /// Returns the dead letter topics that any instance may have written: also those of the topics that an untyped
    /// listener names, and of which this instance has no partition.
    public Set<String> everyDeadLetterTopic() {
        var topics = allDeadLetterTopics();
        untyped()
                .flatMap(container ->
                        Stream.ofNullable(container.getContainerProperties().getTopics()))
                .flatMap(Stream::of)
                .forEach(topic -> topics.add(topic + DeadLetterTopics.SUFFIX));
        return topics;
    }

    /// Returns the handlers of the typed listeners that read a topic.
    List<TransactionalHandler> handlersOf(String topic) {
        return typed.get().stream()
                .filter(container -> AclCheck.of(List.of(container)).topics().contains(topic)
                        || partitionsOf(container).stream()
                                .anyMatch(partition -> partition.topic().equals(topic)))
                .map(container -> container.listener().handler())
                .toList();
    }

    /// Whether the inbox of a group's typed listener knows the record.
    boolean hasHandled(String group, ConsumerRecord<byte[], byte[]> record) {
        return handlersOf(record.topic()).stream()
                .filter(handler -> handler.group().equals(group))
                .anyMatch(handler -> {
                    var tenants = handler.context().tenants();
                    return tenants.query(
                                    tenants.tenantOf(record),
                                    () -> handler.identityOf(record)
                                            .filter(id ->
                                                    handler.context().inbox().mayKnow(group, id))
                                            .isPresent())
                            .orElse(false);
                });
    }

    static Collection<TopicPartition> partitionsOf(MessageListenerContainer container) {
        return Objects.requireNonNullElse(container.isRunning() ? container.getAssignedPartitions() : null, List.of());
    }
}
