package io.highwater.outbox;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A message to publish. Whatever is left `null` is filled in by the [Outbox]; use [#of] and the `with…` methods.
///
/// @param topic         topic to publish to
/// @param key           decides the partition, hence what stays in order
/// @param payload       a record annotated with [io.highwater.contracts.MessageType], written as JSON
/// @param id            the consumers' dedupe key; give one only to send the very same message again
/// @param subject       what the message is about; the key unless given
/// @param correlationId names the business process (the order); that of the message being handled unless given
/// @param causationId   id of the message that led to this one; the message being handled unless given
/// @param traceparent   W3C trace context; the current span unless given
/// @param headers       the application's own; see [#withHeader]
public record OutboxMessage(
        String topic,
        String key,
        Object payload,
        @Nullable UUID id,
        @Nullable String subject,
        @Nullable String correlationId,
        @Nullable String causationId,
        @Nullable String traceparent,
        Map<String, Object> headers) {

    public OutboxMessage {
        headers = Collections.unmodifiableMap(new LinkedHashMap<>(headers));
        headers.forEach((name, value) -> Objects.requireNonNull(value, () -> "the header " + name + " is null"));
    }

    /// Without headers.
    public OutboxMessage(
            String topic,
            String key,
            Object payload,
            @Nullable UUID id,
            @Nullable String subject,
            @Nullable String correlationId,
            @Nullable String causationId,
            @Nullable String traceparent) {
        this(topic, key, payload, id, subject, correlationId, causationId, traceparent, Map.of());
    }

    public static OutboxMessage of(String topic, String key, Object payload) {
        return new OutboxMessage(topic, key, payload, null, null, null, null, null);
    }

    /// Sets a header of the record. All together may have 32 KiB as JSON.
    ///
    /// @param name  any but those that the outbox sets itself, such as `ce_id`
    /// @param value a `String` is sent as UTF-8, a `byte[]` as it is, and anything else as spring-kafka sends it
    public OutboxMessage withHeader(String name, Object value) {
        var all = new LinkedHashMap<>(headers);
        all.put(name, value);
        return new OutboxMessage(topic, key, payload, id, subject, correlationId, causationId, traceparent, all);
    }

    public OutboxMessage withId(UUID id) {
        return new OutboxMessage(topic, key, payload, id, subject, correlationId, causationId, traceparent, headers);
    }

    public OutboxMessage withSubject(String subject) {
        return new OutboxMessage(topic, key, payload, id, subject, correlationId, causationId, traceparent, headers);
    }

    public OutboxMessage withCorrelationId(String correlationId) {
        return new OutboxMessage(topic, key, payload, id, subject, correlationId, causationId, traceparent, headers);
    }

    public OutboxMessage withCausationId(String causationId) {
        return new OutboxMessage(topic, key, payload, id, subject, correlationId, causationId, traceparent, headers);
    }

    public OutboxMessage withTraceparent(String traceparent) {
        return new OutboxMessage(topic, key, payload, id, subject, correlationId, causationId, traceparent, headers);
    }
}
