package io.highwater.relay.quarantine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.relay.forwarding.QuarantineRecords;
import io.highwater.router.internal.BinaryColumns;
import java.time.Instant;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/// The operator's view of a quarantined row. Long values are truncated, and missing ones are empty.
///
/// @param id the row's id, or its position in the quarantine topic if it has no URL-safe id. Has a suffix if a row of
///     another source or topic used the id first
/// @param source the relay's name for the row's database
/// @param key the record key, in Base64 if it is binary
/// @param reason a [io.highwater.relay.forwarding.QuarantineCause.Reason], a colon and the details
/// @param at when the row was quarantined
/// @param payload for a binary row, `tombstone` or the content type and the bytes in Base64
public record QuarantinedRow(
        String id, String source, String topic, String key, String type, String reason, Instant at, String payload) {
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9_-]{1,128}");
    private static final int MOST_CHARACTERS = 256;

    static QuarantinedRow of(ConsumerRecord<byte[], byte[]> record) {
        var columns = QuarantineRecords.columns(record);
        var binary = BinaryColumns.of(columns);
        var id = columns.getOrDefault("id", "");
        var payload = columns.getOrDefault("payload", "");
        return new QuarantinedRow(
                ID.matcher(id).matches() ? id : "record-%s-%s".formatted(record.partition(), record.offset()),
                header(record, QuarantineRecords.SOURCE),
                shorten(BinaryColumns.topicOf(columns)),
                shorten(binary.map(BinaryColumns::key).orElse(columns.get("message_key"))),
                shorten(columns.get("type")),
                header(record, QuarantineRecords.REASON) + ": " + header(record, QuarantineRecords.DETAIL),
                Instant.ofEpochMilli(record.timestamp()),
                shorten(binary.map(row -> describe(row, payload)).orElse(payload)));
    }

    private static String describe(BinaryColumns row, String base64) {
        if (row.contentType() == null) {
            return base64.isEmpty() ? "tombstone" : base64;
        }
        return row.contentType() + " in Base64: " + base64;
    }

    boolean goes(@Nullable String fromSource, String toTopic) {
        return source.equals(fromSource) && topic.equals(toTopic);
    }

    QuarantinedRow withDistinctId() {
        var digest = UUID.nameUUIDFromBytes((source + " " + topic).getBytes(UTF_8));
        return new QuarantinedRow(
                id + "-" + digest.toString().substring(0, 8), source, topic, key, type, reason, at, payload);
    }

    private static String header(ConsumerRecord<byte[], byte[]> record, String name) {
        var header = record.headers().lastHeader(name);
        return header == null || header.value() == null ? "" : shorten(new String(header.value(), UTF_8));
    }

    private static String shorten(@Nullable String text) {
        if (text == null) {
            return "";
        }
        return text.codePointCount(0, text.length()) <= MOST_CHARACTERS
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MOST_CHARACTERS)) + "…";
    }
}
