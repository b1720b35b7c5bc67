package io.highwater.outbox;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A message to publish, created with [#of] and the `with…` methods. The [Outbox] fills in components that are `null`.
///
/// @param topic the destination topic
/// @param key the record key, which determines the partition and thus the order; empty if binary or absent
/// @param payload the value, encoded by the [OutboxSerializer] for its topic or class. Without one, a `byte[]` is sent
///     unchanged, and a class with a [io.highwater.contracts.MessageType] as JSON
/// @param id the consumers' deduplication key; set it only to resend the same message
/// @param subject the entity that the message is about; defaults to the key
/// @param correlationId the business process, such as a trip; defaults to that of the message being handled
/// @param causationId the id of the message that caused this one; defaults to the message being handled
/// @param traceparent the W3C trace context; defaults to the current span
/// @param headers the application's headers; see [#withHeader]. An internal entry, which is not sent, may hold the key,
///     the type and the content type, so keep all entries when copying a message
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

    public static OutboxMessage of(String topic, String key, Object payload) {
        return new OutboxMessage(topic, key, payload, null, null, null, null, null, Map.of());
    }

    /// Creates a message without a key. It goes to any partition, unordered, and a compacted topic rejects it.
    public static OutboxMessage of(String topic, Object payload) {
        return of(topic, "", payload).with(MessageOptions.DEFAULT.withKey(null));
    }

    /// Creates a tombstone: a record without a value, which deletes its key from a compacted topic.
    public static OutboxMessage tombstone(String topic, String key) {
        return of(topic, key, MessageOptions.Tombstone.TOMBSTONE);
    }

    /// Creates a tombstone for a binary key.
    public static OutboxMessage tombstone(String topic, byte[] key) {
        return tombstone(topic, "").withKey(key);
    }

    /// Replaces the key with a binary key of at most 768 bytes.
    public OutboxMessage withKey(byte[] key) {
        return new OutboxMessage(topic, "", payload, id, subject, correlationId, causationId, traceparent, headers)
                .with(MessageOptions.of(this).withKey(Objects.requireNonNull(key, "the key is null")));
    }

    /// Sets `ce_type`, of 1 to 128 characters. The default is the payload's `@MessageType`, or else its class name
    /// if a serializer encodes it.
    public OutboxMessage withType(String type) {
        return with(MessageOptions.of(this).withType(type));
    }

    /// Sets `content-type`, of 1 to 255 characters. The default is the serializer's content type,
    /// `application/octet-stream` for a `byte[]`, or else `application/json`.
    ///
    /// @throws IllegalStateException if the message is a tombstone
    public OutboxMessage withContentType(String contentType) {
        if (payload instanceof MessageOptions.Tombstone) {
            throw new IllegalStateException("a tombstone has no content type");
        }
        return with(MessageOptions.of(this).withContentType(contentType));
    }

    /// Sets a record header. All headers together are limited to 32 KiB as JSON.
    ///
    /// @param name any name except those reserved by the outbox, such as `ce_id`
    /// @param value a `String` is sent as UTF-8, a `byte[]` unchanged, and anything else as spring-kafka sends it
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
