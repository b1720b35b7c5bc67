package io.highwater.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.internal.row.Row;
import io.highwater.outbox.internal.scheduling.Occurrence;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A message captured by a [RecordingOutbox], with the Kafka record that the relay would produce. Immutable.
public final class RecordedMessage {
    private final OutboxMessage message;
    private final Row row;
    private final String source;
    private final Instant time;

    RecordedMessage(OutboxMessage message, Row row, String source, Instant time) {
        this.message = message;
        this.row = row;
        this.source = source;
        this.time = time;
    }

    RecordedMessage at(Instant other) {
        return new RecordedMessage(message, row, source, other);
    }

    RecordedMessage as(Occurrence occurrence) {
        var sent = new Row(
                occurrence.idIn(row.id()).toString(),
                row.content(),
                row.type(),
                row.subject(),
                row.traceparent(),
                row.tracestate(),
                row.correlationId(),
                row.causationId(),
                occurrence.addTo(row.headers()));
        return new RecordedMessage(message, sent, source, occurrence.time());
    }

    public String topic() {
        return message.topic();
    }

    /// Returns the payload instance that was appended, not a copy.
    public Object payload() {
        return message.payload();
    }

    /// Returns when the message was appended or, with a [Schedule], when it was due.
    public Instant time() {
        return time;
    }

    /// Returns the record key, or empty if there is none.
    public Optional<byte[]> key() {
        return Optional.ofNullable(row.content().key())
                .map(text -> text.getBytes(UTF_8))
                .or(() -> Optional.ofNullable(row.content().binaryKey()).map(Base64.getDecoder()::decode));
    }

    /// Returns the record value, or empty for a tombstone.
    public Optional<byte[]> value() {
        var content = row.content();
        return content.binaryTopic() == null
                ? Optional.of(content.payload().getBytes(UTF_8))
                : Optional.ofNullable(content.binaryContentType())
                        .map(type -> Base64.getDecoder().decode(content.payload()));
    }

    /// Returns the CloudEvents headers and the application's headers, with the last value of each name.
    public Map<String, byte[]> headers() {
        var content = row.content();
        var headers = new LinkedHashMap<String, byte[]>();
        put(headers, "ce_specversion", "1.0");
        put(headers, "ce_id", row.id());
        put(headers, HeaderColumn.TYPE, row.type());
        put(headers, "ce_source", source);
        put(headers, "ce_subject", row.subject());
        put(headers, "ce_time", time.toString());
        put(
                headers,
                HeaderColumn.CONTENT_TYPE,
                content.binaryTopic() == null ? "application/json" : content.binaryContentType());
        put(headers, "ce_correlationid", row.correlationId());
        put(headers, "ce_causationid", row.causationId());
        put(headers, "traceparent", row.traceparent());
        put(headers, "tracestate", row.tracestate());
        headers.putAll(HeaderColumn.read(Objects.requireNonNullElse(row.headers(), "{}")));
        return headers;
    }

    private static void put(Map<String, byte[]> headers, String name, @Nullable String value) {
        if (value != null) {
            headers.put(name, value.getBytes(UTF_8));
        }
    }

    @Override
    public String toString() {
        return "%s to %s: %s".formatted(row.type(), topic(), payload());
    }
}
