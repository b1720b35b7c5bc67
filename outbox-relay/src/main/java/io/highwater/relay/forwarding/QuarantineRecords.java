package io.highwater.relay.forwarding;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.router.internal.BinaryColumns;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;

/// Builds and parses the records of the quarantine topic, which hold a row's readable columns and why it was rejected.
///
/// Headers: `hw_reason`, `hw_detail`, `hw_relay_source`, `hw_payload_bytes`, `hw_payload_truncated` and
/// `hw_columns_truncated` (only when truncated), and every other column as `hw_column_<name>`. The value is the
/// payload. A binary payload is Base64-decoded so that the largest one fits, and is marked by `hw_payload_decoded`. The
/// row itself stays in its table until its partition is dropped.
public final class QuarantineRecords {
    public static final String REASON = "hw_reason";
    public static final String DETAIL = "hw_detail";
    public static final String SOURCE = "hw_relay_source";

    /// The number of a [held row][HeldRows]. A source's numbers rise with their records' offsets.
    public static final String HELD = "hw_held";

    public static final String COLUMN = "hw_column_";

    private static final String PAYLOAD_DECODED = "hw_payload_decoded";
    private static final String PAYLOAD_TRUNCATED = "hw_payload_truncated";
    private static final String COLUMNS_TRUNCATED = "hw_columns_truncated";

    /// The outbox table's payload limit. With the headers it stays below the default `max.request.size`, so an
    /// oversized row still fits into the quarantine.
    private static final int MAX_PAYLOAD_BYTES = 900_000;

    /// With the headers, an excerpt fits into any topic that accepts 16 KiB.
    private static final int EXCERPT_BYTES = 1024;

    private static final int MAX_HEADER_BYTES = 1024;

    /// The outbox library's limit for the `headers` column.
    private static final int MAX_OWN_HEADERS_BYTES = 32_768;

    private final String topic;
    private final String source;

    /// @param source the relay's name for the database that the rows come from
    public QuarantineRecords(String topic, String source) {
        this.topic = topic;
        this.source = source;
    }

    /// Returns the quarantine record for `refusal`, keyed by the row's id.
    public ProducerRecord<byte[], byte[]> record(QuarantineCause refusal) {
        return record(refusal, MAX_PAYLOAD_BYTES);
    }

    /// Returns the record of a held row. All go to the first partition, which keeps their order. A truncated row cannot
    /// be released, so it gets no number and waits for an operator.
    public ProducerRecord<byte[], byte[]> held(QuarantineCause cause, long number) {
        var record = record(cause);
        if (isWhole(record.headers())) {
            add(record, HELD, Long.toString(number));
        }
        return new ProducerRecord<>(topic, 0, record.key(), record.value(), record.headers());
    }

    /// Returns the number of a held row, or empty for another record.
    public static OptionalLong heldNumber(ConsumerRecord<byte[], byte[]> record) {
        var header = record.headers().lastHeader(HELD);
        var number = header == null || header.value() == null ? "" : new String(header.value(), UTF_8);
        return number.matches("[0-9]{1,18}") ? OptionalLong.of(Long.parseLong(number)) : OptionalLong.empty();
    }

    /// Returns a replacement with truncated payload and headers for a record that the quarantine topic rejected, or
    /// empty if it would be no smaller.
    Optional<ProducerRecord<byte[], byte[]>> excerpt(QuarantineCause refusal, ProducerRecord<byte[], byte[]> refused) {
        var own = refused.headers().lastHeader(COLUMN + "headers");
        var longest = Math.max(refused.value().length, own == null ? 0 : own.value().length);
        return longest > EXCERPT_BYTES ? Optional.of(record(refusal, EXCERPT_BYTES)) : Optional.empty();
    }

    private ProducerRecord<byte[], byte[]> record(QuarantineCause refusal, int maxPayloadBytes) {
        var text = refusal.columns().getOrDefault("payload", "");
        var decoded = BinaryColumns.of(refusal.columns()).flatMap(_ -> BinaryColumns.decode(text));
        var payload = decoded.orElseGet(() -> text.getBytes(UTF_8));
        var kept = cut(payload, maxPayloadBytes);
        var key = cut(refusal.columns().getOrDefault("id", source).getBytes(UTF_8), MAX_HEADER_BYTES);
        var record = new ProducerRecord<>(topic, key, kept);
        add(record, REASON, refusal.reason().name());
        add(record, DETAIL, refusal.detail());
        add(record, SOURCE, source);
        add(record, "hw_payload_bytes", Integer.toString(payload.length));
        decoded.ifPresent(_ -> add(record, PAYLOAD_DECODED, "true"));
        if (kept.length < payload.length) {
            add(record, PAYLOAD_TRUNCATED, "true");
        }
        refusal.columns().entrySet().stream()
                .filter(column -> !column.getKey().equals("payload"))
                .sorted(Map.Entry.comparingByKey())
                .forEach(column -> addColumn(record, column.getKey(), column.getValue(), maxPayloadBytes));
        return record;
    }

    /// Returns the row's columns from a quarantine record, or empty if any was truncated.
    public static Optional<Map<String, String>> wholeColumns(ConsumerRecord<byte[], byte[]> record) {
        return isWhole(record.headers()) ? Optional.of(columns(record)) : Optional.empty();
    }

    private static boolean isWhole(Headers headers) {
        return headers.lastHeader(PAYLOAD_TRUNCATED) == null && headers.lastHeader(COLUMNS_TRUNCATED) == null;
    }

    /// Returns the row's columns from a quarantine record, possibly truncated.
    public static Map<String, String> columns(ConsumerRecord<byte[], byte[]> record) {
        var columns = new HashMap<String, String>();
        for (var header : record.headers()) {
            if (header.key().startsWith(COLUMN) && header.value() != null) {
                columns.put(header.key().substring(COLUMN.length()), new String(header.value(), UTF_8));
            }
        }
        var value = Objects.requireNonNullElse(record.value(), new byte[0]);
        var isDecoded = record.headers().lastHeader(PAYLOAD_DECODED) != null;
        columns.put("payload", isDecoded ? Base64.getEncoder().encodeToString(value) : new String(value, UTF_8));
        return columns;
    }

    private static void addColumn(
            ProducerRecord<byte[], byte[]> record, String name, String value, int maxPayloadBytes) {
        var maxBytes = name.equals("headers") ? Math.min(MAX_OWN_HEADERS_BYTES, maxPayloadBytes) : MAX_HEADER_BYTES;
        var bytes = value.getBytes(UTF_8);
        record.headers().add(COLUMN + name, cut(bytes, maxBytes));
        if (bytes.length > maxBytes) {
            add(record, COLUMNS_TRUNCATED, name);
        }
    }

    private static void add(ProducerRecord<byte[], byte[]> record, String name, String value) {
        record.headers().add(name, cut(value.getBytes(UTF_8), MAX_HEADER_BYTES));
    }

    /// Truncates at a character boundary, so that the result is still valid UTF-8.
    private static byte[] cut(byte[] text, int maxBytes) {
        if (text.length <= maxBytes) {
            return text;
        }
        var end = maxBytes;
        while (end > 0 && isContinuation(text[end])) {
            end--;
        }
        return Arrays.copyOf(text, end);
    }

    private static boolean isContinuation(byte b) {
        return (b & 0xC0) == 0x80;
    }
}
