package io.highwater.console.kafka.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/// A Kafka record, decoded and truncated for display.
///
/// @param moreHeaders the number of omitted headers
public record Message(
        String topic,
        int partition,
        long offset,
        Instant at,
        Payload key,
        Payload payload,
        List<Field> headers,
        int moreHeaders) {
    private static final int MAX_VALUE_BYTES = 8_192;
    private static final int MAX_FIELD_BYTES = 512;
    private static final int MAX_HEADERS = 40;
    private static final int PREVIEW_CHARS = 120;
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    public record Field(Payload name, Payload content) {
        static Field of(Header header) {
            byte[] content = header.value() == null ? null : readable(header.key(), header.value());
            return new Field(
                    Payload.of(header.key().getBytes(UTF_8), MAX_FIELD_BYTES), Payload.of(content, MAX_FIELD_BYTES));
        }

        /// Decodes the binary numbers in which Spring Kafka stores a dead letter's origin.
        private static byte[] readable(String name, byte[] content) {
            var number = ByteBuffer.wrap(content);
            Object decoded = switch (name) {
                case "kafka_dlt-original-partition" -> content.length == Integer.BYTES ? number.getInt() : null;
                case "kafka_dlt-original-offset" -> content.length == Long.BYTES ? number.getLong() : null;
                case "kafka_dlt-original-timestamp" ->
                    content.length == Long.BYTES ? Instant.ofEpochMilli(number.getLong()) : null;
                default -> null;
            };
            return decoded == null ? content : decoded.toString().getBytes(UTF_8);
        }
    }

    public static Message of(ConsumerRecord<byte[], byte[]> record) {
        Header[] all = record.headers().toArray();
        var headers = Stream.of(all).limit(MAX_HEADERS).map(Field::of).toList();
        return new Message(
                record.topic(),
                record.partition(),
                record.offset(),
                Instant.ofEpochMilli(record.timestamp()),
                Payload.of(record.key(), MAX_FIELD_BYTES),
                Payload.of(record.value(), MAX_VALUE_BYTES).indented(),
                headers,
                all.length - headers.size());
    }

    /// Returns the record's cluster-wide unique position, such as `visits-2@15`.
    public String place() {
        return topic + "-" + partition + "@" + offset;
    }

    /// Returns the value of the last header with this name, or an empty string.
    public String header(String name) {
        return headers.reversed().stream()
                .filter(field -> field.name.text().equals(name))
                .findFirst()
                .map(field -> field.content.text() + (field.content.isCut() ? "…" : ""))
                .orElse("");
    }

    public String type() {
        return header("ce_type");
    }

    /// Returns `tombstone`, or the value's format and size. A binary value is named by its content type, if any.
    public String valueSummary() {
        if (payload.format().equals("null")) {
            return "tombstone";
        }
        String contentType = payload.isOpaque() ? header("content-type") : "";
        return "%s, %s bytes".formatted(contentType.isEmpty() ? payload.format() : contentType, payload.bytes());
    }

    /// Returns the start of a text value on one line, or the summary of any other value.
    public String preview() {
        if (payload.isOpaque()) {
            return valueSummary();
        }
        String line = payload.text().replaceAll("\\s+", " ");
        return line.substring(
                0, line.offsetByCodePoints(0, Math.min(PREVIEW_CHARS, line.codePointCount(0, line.length()))));
    }

    /// Returns the name of the producing service, or an empty string.
    public String sender() {
        return header("ce_source").replaceFirst("^/", "");
    }

    /// Returns the correlation id if it is a UUID, or else an empty string.
    public String correlationUuid() {
        String id = header("ce_correlationid");
        return UUID.matcher(id).matches() ? id : "";
    }

    /// Returns a dead letter's exception message, or an empty string.
    public String cause() {
        // Spring Kafka joins the messages of an exception and its cause, which are often the same.
        return Stream.of(header("kafka_dlt-exception-message").split("; "))
                .distinct()
                .collect(Collectors.joining("; "));
    }
}
