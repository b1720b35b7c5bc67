package io.highwater.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.internal.registry.RegistryOutages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.TransientDataAccessResourceException;

/// A bean that makes the outbox encode certain payloads with a Kafka [Serializer] instead of as JSON. A serializer for
/// a topic takes precedence over one for a class, and one for a subclass over one for its superclass.
///
/// ```java
/// @Bean
/// OutboxSerializer protobuf() {
///     Serializer<Message> serializer = (topic, message) -> message.toByteArray();
///     return OutboxSerializer.forClass(Message.class, serializer, "application/protobuf");
/// }
/// ```
///
/// The serializer must already be configured, as for the constructor of `KafkaProducer`. It is called concurrently from
/// `append`, except for tombstones, and is closed with the application. A null result makes the message a tombstone. It
/// may change the message's headers, but of the reserved ones only `content-type` and `ce_type`.
public final class OutboxSerializer implements AutoCloseable {
    private final Set<String> topics;
    private final @Nullable Class<?> type;
    private final Serializer<?> serializer;
    private final String contentType;

    private OutboxSerializer(
            Set<String> topics, @Nullable Class<?> type, Serializer<?> serializer, String contentType) {
        if (contentType.isBlank()) {
            throw new IllegalArgumentException("the content type of a serializer is empty");
        }
        this.topics = topics;
        this.type = type;
        this.serializer = serializer;
        this.contentType = contentType;
    }

    /// Creates a serializer for every payload of these topics, including a `byte[]`.
    ///
    /// @param contentType the records' `content-type`, of at most 255 characters
    /// @throws IllegalArgumentException if `topics` is empty or `contentType` is blank
    public static OutboxSerializer forTopics(Collection<String> topics, Serializer<?> serializer, String contentType) {
        if (topics.isEmpty()) {
            throw new IllegalArgumentException("a serializer for topics needs at least one");
        }
        return new OutboxSerializer(Set.copyOf(topics), null, serializer, contentType);
    }

    /// Creates a serializer for the payloads of this class or interface, in any topic.
    ///
    /// @param contentType the records' `content-type`, of at most 255 characters
    /// @throws IllegalArgumentException if `contentType` is blank
    public static <T> OutboxSerializer forClass(Class<T> type, Serializer<? super T> serializer, String contentType) {
        return new OutboxSerializer(Set.of(), type, serializer, contentType);
    }

    @Override
    public void close() {
        serializer.close();
    }

    Set<String> topics() {
        return topics;
    }

    Optional<Class<?>> type() {
        return Optional.ofNullable(type);
    }

    String contentType() {
        return contentType;
    }

    /// @param value   null for a tombstone
    /// @param headers all values of each name, in their order
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record Serialized(byte @Nullable [] value, Map<String, List<byte @Nullable []>> headers) {}

    /// @param own the message's headers, each a `String` or a `byte[]`
    /// @throws IllegalArgumentException if the serializer does not accept the payload's class
    /// @throws TransientDataAccessResourceException if the schema registry is down, which listeners treat as an
    ///     outage
    @SuppressWarnings("unchecked") // A payload of the wrong class fails the serializer's own cast.
    Serialized serialize(String topic, Map<String, Object> own, Object payload) {
        var headers = new RecordHeaders();
        own.forEach((name, value) -> headers.add(
                name, value instanceof byte[] bytes ? bytes : value.toString().getBytes(UTF_8)));
        try {
            var value = ((Serializer<Object>) serializer).serialize(topic, headers, payload);
            var byName = new LinkedHashMap<String, List<byte @Nullable []>>();
            headers.forEach(header ->
                    byName.computeIfAbsent(header.key(), _ -> new ArrayList<>()).add(header.value()));
            return new Serialized(value, byName);
        } catch (ClassCastException e) {
            throw new IllegalArgumentException(
                    "%s cannot write a %s to the topic %s"
                            .formatted(
                                    serializer.getClass().getName(),
                                    payload.getClass().getTypeName(),
                                    topic),
                    e);
        } catch (RuntimeException e) {
            throw RegistryOutages.explain(e)
                    ? new TransientDataAccessResourceException(
                            "%s failed for the topic %s"
                                    .formatted(serializer.getClass().getName(), topic),
                            e)
                    : e;
        }
    }
}
