package io.highwater.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.contracts.MessageType;
import io.highwater.outbox.internal.message.PayloadWriter;
import io.highwater.outbox.internal.row.Content;
import io.highwater.outbox.internal.row.Row;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataIntegrityViolationException;

/// Encodes the key, payload and headers of a message: with a matching serializer, as raw bytes, or as JSON.
///
/// Thread-safety: any thread.
final class MessageEncoder {
    private static final String BYTES_TYPE = "io.highwater.bytes";
    private static final String BYTES_CONTENT_TYPE = "application/octet-stream";
    private static final String JSON_CONTENT_TYPE = "application/json";

    private final PayloadWriter json;
    private final SerializerRegistry serializers;

    /// @param headers the value of the column `headers`; null if there are none
    record Encoded(String type, Content content, @Nullable String headers) {}

    MessageEncoder(PayloadWriter json, List<OutboxSerializer> serializers) {
        this.json = json;
        this.serializers = new SerializerRegistry(serializers);
    }

    /// Returns the message type, which the message's serializer may still override.
    ///
    /// @throws IllegalArgumentException if the payload would be written as JSON but has no message type, or if
    ///     another class has its type
    String typeOf(OutboxMessage message) {
        var payload = Objects.requireNonNull(
                message.payload(), "the payload is null: for a tombstone, use OutboxMessage.tombstone(topic, key)");
        var given = MessageOptions.of(message).type();
        return given != null ? given : json.typeOf(payload.getClass()).orElseGet(() -> defaultTypeOf(message));
    }

    private String defaultTypeOf(OutboxMessage message) {
        var payload = message.payload();
        if (payload instanceof MessageOptions.Tombstone) {
            return Row.TOMBSTONE_TYPE;
        }
        if (payload instanceof byte[]) {
            return BYTES_TYPE;
        }
        if (serializers.find(message.topic(), payload).isEmpty()) {
            throw new IllegalArgumentException(
                    "%s lacks @%s, and no OutboxSerializer is registered for it or for the topic %s"
                            .formatted(
                                    payload.getClass().getName(), MessageType.class.getSimpleName(), message.topic()));
        }
        return payload.getClass().getName();
    }

    /// @param type the result of [#typeOf]
    Encoded encode(OutboxMessage message, String type) {
        var headers = HeaderColumn.valuesOf(message.headers());
        if (message.payload() instanceof MessageOptions.Tombstone) {
            return binary(message, type, null, BYTES_CONTENT_TYPE, headers);
        }
        var serializer = serializers.find(message.topic(), message.payload());
        if (serializer.isPresent()) {
            return serialize(message, type, serializer.get(), headers);
        }
        if (message.payload() instanceof byte[] bytes) {
            return binary(message, type, bytes, BYTES_CONTENT_TYPE, headers);
        }
        var text = json.write(message.payload(), type);
        var options = MessageOptions.of(message);
        return options.hasTextKey() && options.contentType() == null
                ? new Encoded(type, Content.json(message.topic(), message.key(), text), HeaderColumn.of(headers))
                : binary(message, type, text.getBytes(UTF_8), JSON_CONTENT_TYPE, headers);
    }

    /// See [Outbox#validate].
    void validate(OutboxMessage message) {
        try {
            encode(message, typeOf(message));
        } catch (RuntimeException e) {
            if (e instanceof DataIntegrityViolationException
                    || serializers.find(message.topic(), message.payload()).isEmpty()) {
                throw e;
            }
        }
    }

    private static Encoded serialize(
            OutboxMessage message, String type, OutboxSerializer serializer, Map<String, Object> own) {
        var serialized = serializer.serialize(message.topic(), own, message.payload());
        var headers = serialized.headers();
        var ownType = lastOf(headers.remove(HeaderColumn.TYPE))
                .or(() -> serialized.value() == null ? Optional.of(Row.TOMBSTONE_TYPE) : Optional.empty())
                .filter(any -> MessageOptions.of(message).type() == null);
        var contentType = lastOf(headers.remove(HeaderColumn.CONTENT_TYPE)).orElse(serializer.contentType());
        return binary(message, ownType.orElse(type), serialized.value(), contentType, headers);
    }

    private static Optional<String> lastOf(@Nullable List<byte @Nullable []> values) {
        return Optional.ofNullable(values).map(List::getLast).map(value -> new String(value, UTF_8));
    }

    /// @param contentType the content type to use if the message specifies none
    private static Encoded binary(
            OutboxMessage message, String type, byte @Nullable [] value, String contentType, Map<String, ?> headers) {
        var options = MessageOptions.of(message);
        var key = options.hasTextKey()
                ? Content.requireTextKey(message.key()).getBytes(UTF_8)
                : options.keyBytes().orElse(null);
        var content = Content.binary(
                message.topic(), key, value, Objects.requireNonNullElse(options.contentType(), contentType), type);
        return new Encoded(type, content, HeaderColumn.of(headers));
    }
}
