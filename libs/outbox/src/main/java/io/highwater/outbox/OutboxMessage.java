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
/// @param key           decides the partition, hence what stays in order; empty if the key is binary or absent
/// @param payload       written by the [OutboxSerializer] for its topic or class. Without one, a `byte[]` is sent as it
///                      is, and a class with a [io.highwater.contracts.MessageType] as JSON
/// @param id            the consumers' dedupe key; give one only to send the very same message again
/// @param subject       what the message is about; the key unless given
/// @param correlationId names the business process (the order); that of the message being handled unless given
/// @param causationId   id of the message that led to this one; the message being handled unless given
/// @param traceparent   W3C trace context; the current span unless given
/// @param headers       the application's own; see [#withHeader]. One entry that is not sent may hold the key, the type
///                      and the content type, so keep all entries when you copy a message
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

    /// Without a key. It goes to any partition, so it has no order, and a compacted topic refuses it.
    public static OutboxMessage of(String topic, Object payload) {
        return of(topic, "", payload).with(MessageOptions.DEFAULT.withKey(null));
    }

    /// A record without a value, which deletes its key from a compacted topic.
    public static OutboxMessage tombstone(String topic, String key) {
        return of(topic, key, MessageOptions.Tombstone.TOMBSTONE);
    }

    /// A tombstone for a binary key.
    public static OutboxMessage tombstone(String topic, byte[] key) {
        return tombstone(topic, "").withKey(key);
    }

    /// Replaces the key with these bytes, at most 768.
    public OutboxMessage withKey(byte[] key) {
        return new OutboxMessage(topic, "", payload, id, subject, correlationId, causationId, traceparent, headers)
                .with(MessageOptions.of(this).withKey(Objects.requireNonNull(key, "the key is null")));
    }

    /// Sets `ce_type`, of 1 to 128 characters. The default is the payload's `@MessageType`, or with a serializer the
    /// name of its class.
    public OutboxMessage withType(String type) {
        return with(MessageOptions.of(this).withType(type));
    }

    /// Sets `content-type`, of 1 to 255 characters. The default is the serializer's, `application/octet-stream` for a
    /// `byte[]`, or else `application/json`.
    ///
    /// @throws IllegalStateException for a tombstone
    public OutboxMessage withContentType(String contentType) {
        if (payload instanceof MessageOptions.Tombstone) {
            throw new IllegalStateException("a tombstone has no content type");
        }
        return with(MessageOptions.of(this).withContentType(contentType));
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

    private OutboxMessage with(MessageOptions options) {
        return withHeader(MessageOptions.HEADER, options);
    }
}
