package io.highwater.outbox.internal.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.Envelope;
import io.highwater.outbox.UndecodableMessageException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Reads a record's headers as a CloudEvent in binary mode.
public final class EnvelopeReader {
    /// Width of `inbox_message.message_id` and of the outbox's id columns.
    private static final int MAX_ID_CHARS = 128;

    /// A valid `traceparent` has 55 characters. One above this limit is ignored, which starts a new trace.
    private static final int MAX_TRACEPARENT_CHARS = 64;

    private EnvelopeReader() {}

    /// @throws UndecodableMessageException if the record lacks an id, a type, a key or a value
    public static Envelope read(ConsumerRecord<byte[], byte[]> message) {
        var id = id(message, "ce_id").orElseThrow(() -> new UndecodableMessageException("header ce_id is missing"));
        return new Envelope(
                id,
                required(message, "ce_type"),
                header(message, "ce_source").orElse(""),
                header(message, "ce_subject").orElse(""),
                time(message),
                id(message, "ce_correlationid").orElse(id),
                id(message, "ce_causationid").orElse(""),
                header(message, "traceparent")
                        .filter(value -> value.length() <= MAX_TRACEPARENT_CHARS)
                        .orElse(""),
                new String(present(message.key(), "key"), UTF_8),
                present(message.value(), "value"),
                message.topic(),
                message.partition(),
                message.offset());
    }

    private static byte[] present(byte @Nullable [] bytes, String what) {
        if (bytes == null) {
            throw new UndecodableMessageException("the record has no " + what);
        }
        return bytes;
    }

    private static Optional<String> id(ConsumerRecord<byte[], byte[]> message, String name) {
        var id = header(message, name);
        if (id.isPresent() && id.get().codePoints().count() > MAX_ID_CHARS) {
            throw new UndecodableMessageException("%s has more than %s characters".formatted(name, MAX_ID_CHARS));
        }
        if (id.isPresent() && id.get().indexOf('\0') >= 0) {
            throw new UndecodableMessageException("%s has a NUL character, which no database stores".formatted(name));
        }
        return id;
    }

    private static String required(ConsumerRecord<byte[], byte[]> message, String name) {
        return header(message, name)
                .orElseThrow(() -> new UndecodableMessageException("header %s is missing".formatted(name)));
    }

    private static Instant time(ConsumerRecord<byte[], byte[]> message) {
        try {
            return header(message, "ce_time")
                    .map(Instant::parse)
                    .orElseGet(() -> Instant.ofEpochMilli(message.timestamp()));
        } catch (DateTimeException e) {
            throw new UndecodableMessageException("header ce_time is not an RFC 3339 time", e);
        }
    }

    /// Returns the text of the last header with this name, or empty if it is absent or has no bytes.
    public static Optional<String> header(ConsumerRecord<?, ?> message, String name) {
        return Optional.ofNullable(message.headers().lastHeader(name))
                .flatMap(header -> Optional.ofNullable(header.value()))
                .map(bytes -> new String(bytes, UTF_8))
                .map(value -> isQuotedBySpring(message, value) ? unquote(value) : value)
                .filter(value -> !value.isEmpty());
    }

    /// spring-kafka's header mapper writes a `URI`, a time or a `UUID` as a JSON string, and then lists their classes.
    private static boolean isQuotedBySpring(ConsumerRecord<?, ?> message, String value) {
        return value.startsWith("\"") && message.headers().lastHeader("spring_json_header_types") != null;
    }

    private static String unquote(String json) {
        try {
            return JsonMapper.shared().readValue(json, String.class);
        } catch (JacksonException e) { // The mapper leaves a String as it is, even if it begins with a quote.
            return json;
        }
    }
}
