package io.highwater.router.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/// One row of an outbox table. The nullable components are optional columns.
///
/// @param id the message id, by which consumers detect duplicates
/// @param key the record key, if it is a string
/// @param payload the record value, sent unchanged as UTF-8; Base64-encoded in a binary row
/// @param created when the row was written
/// @param headers the application's headers, as JSON
/// @param binary the binary columns; null for a JSON payload with a string key
public record OutboxRow(
        String id,
        String topic,
        @Nullable String key,
        String type,
        String source,
        @Nullable String subject,
        String payload,
        Instant created,
        @Nullable String traceparent,
        @Nullable String tracestate,
        @Nullable String correlationId,
        @Nullable String causationId,
        @Nullable String headers,
        @Nullable BinaryColumns binary) {
    /// Kafka's rule for topic names. The names `.` and `..` and those of internal topics are rejected separately.
    private static final Pattern TOPIC = Pattern.compile("[A-Za-z0-9._-]{1,249}");

    private static final String INTERNAL_TOPIC_PREFIX = "__";

    /// @param columns the row's string-valued columns, by name
    public static OutboxRow of(Map<String, String> columns) throws MalformedRowException {
        var binary = BinaryColumns.of(columns).orElse(null);
        return new OutboxRow(
                required(columns, "id"),
                topic(required(columns, binary == null ? "topic" : BinaryColumns.TOPIC)),
                binary == null ? required(columns, "message_key") : nonEmpty(columns, "message_key"),
                required(columns, "type"),
                present(columns, "source"),
                binary == null ? columns.get("subject") : nonEmpty(columns, "subject"),
                present(columns, "payload"),
                timestamp(required(columns, "created_at")),
                columns.get("traceparent"),
                columns.get("tracestate"),
                columns.get("correlation_id"),
                columns.get("causation_id"),
                columns.get("headers"),
                binary);
    }

    /// Rejects an empty source or an empty JSON payload, which the table allows. Only the relay calls this, because
    /// Kafka Connect has no quarantine and would stop at such a row.
    public void requireValidEvent() throws MalformedRowException {
        if (source.isEmpty()) {
            throw missing("source");
        }
        if (binary == null && payload.isEmpty()) {
            throw missing("payload");
        }
    }

    /// Returns the columns by name, as the inverse of [#of].
    public Map<String, String> columns() {
        var columns = new LinkedHashMap<String, String>();
        columns.put("id", id);
        columns.put(binary == null ? "topic" : BinaryColumns.TOPIC, topic);
        columns.put("type", type);
        columns.put("source", source);
        columns.put("payload", payload);
        columns.put("created_at", created.toString());
        putIfPresent(columns, "message_key", key);
        putIfPresent(columns, "subject", subject);
        putIfPresent(columns, "traceparent", traceparent);
        putIfPresent(columns, "tracestate", tracestate);
        putIfPresent(columns, "correlation_id", correlationId);
        putIfPresent(columns, "causation_id", causationId);
        putIfPresent(columns, "headers", headers);
        if (binary != null) {
            putIfPresent(columns, BinaryColumns.KEY, binary.key());
            putIfPresent(columns, BinaryColumns.CONTENT_TYPE, binary.contentType());
        }
        return columns;
    }

    /// Returns the key shared by the rows that must stay in order within a topic; empty for a row without a key.
    public Optional<String> orderingKey() {
        return Optional.ofNullable(key != null || binary == null ? key : binary.key());
    }

    /// Builds the Kafka record, in the binary mode of CloudEvents 1.0.
    @SuppressWarnings("NullAway") // Kafka has no nullness annotations, and accepts a null key or value.
    public ProducerRecord<byte[], byte[]> toRecord(List<Header> ownHeaders) throws MalformedRowException {
        var record = new ProducerRecord<>(topic, null, created.toEpochMilli(), keyBytes(), valueBytes());
        var all = record.headers();
        add(all, "ce_specversion", "1.0");
        add(all, "ce_id", id);
        add(all, "ce_type", type);
        add(all, "ce_source", source);
        add(all, "ce_subject", subject);
        add(all, "ce_time", created.toString());
        add(all, "content-type", binary == null ? "application/json" : binary.contentType());
        add(all, "ce_correlationid", correlationId);
        add(all, "ce_causationid", causationId);
        add(all, "traceparent", traceparent);
        add(all, "tracestate", tracestate);
        if (!ownHeaders.isEmpty()) {
            addOwn(all, ownHeaders);
        }
        return record;
    }

    private byte @Nullable [] keyBytes() throws MalformedRowException {
        if (key != null) {
            return key.getBytes(UTF_8);
        }
        return binary == null || binary.key() == null ? null : decode(BinaryColumns.KEY, binary.key());
    }

    private byte @Nullable [] valueBytes() throws MalformedRowException {
        if (binary == null) {
            return payload.getBytes(UTF_8);
        }
        if (binary.contentType() != null) {
            return decode("payload", payload);
        }
        if (!payload.isEmpty()) {
            throw new MalformedRowException("a row with a payload needs the column " + BinaryColumns.CONTENT_TYPE);
        }
        return null;
    }

    private static byte[] decode(String column, String base64) throws MalformedRowException {
        return BinaryColumns.decode(base64)
                .orElseThrow(() -> new MalformedRowException("column %s is no Base64".formatted(column)));
    }

    /// Adds the application's headers, except those that would override a standard header.
    private static void addOwn(Headers all, List<Header> own) {
        var allowed = own.stream()
                .filter(header -> all.lastHeader(header.key()) == null)
                .toList();
        allowed.forEach(all::add);
    }

    private static void add(Headers headers, String name, @Nullable String value) {
        if (value != null) {
            headers.add(name, value.getBytes(UTF_8));
        }
    }

    private static void putIfPresent(Map<String, String> columns, String name, @Nullable String value) {
        if (value != null) {
            columns.put(name, value);
        }
    }

    private static String required(Map<String, String> columns, String name) throws MalformedRowException {
        var value = nonEmpty(columns, name);
        if (value == null) {
            throw missing(name);
        }
        return value;
    }

    private static MalformedRowException missing(String column) {
        return new MalformedRowException("column %s is missing or empty".formatted(column));
    }

    private static String present(Map<String, String> columns, String name) throws MalformedRowException {
        return "".equals(columns.get(name)) ? "" : required(columns, name);
    }

    private static @Nullable String nonEmpty(Map<String, String> columns, String name) {
        var value = columns.get(name);
        return value == null || value.isEmpty() ? null : value;
    }

    private static String topic(String name) throws MalformedRowException {
        var legal = TOPIC.matcher(name).matches() && !name.equals(".") && !name.equals("..");
        if (!legal || name.startsWith(INTERNAL_TOPIC_PREFIX)) {
            throw new MalformedRowException("not a topic that a row may be sent to: " + abbreviate(name), true);
        }
        return name;
    }

    private static Instant timestamp(String value) throws MalformedRowException {
        try {
            var instant = OffsetDateTime.parse(value)
                    .withOffsetSameInstant(ZoneOffset.UTC)
                    .toInstant();
            if (instant.toEpochMilli() >= 0) {
                return instant;
            }
        } catch (DateTimeException | ArithmeticException e) {
            // Rejected below: `infinity`, and years beyond the range of a record timestamp.
        }
        throw new MalformedRowException("created_at is not a usable time: " + abbreviate(value));
    }

    private static String abbreviate(String value) {
        return value.length() <= 80 ? value : value.substring(0, 80) + "…";
    }
}
