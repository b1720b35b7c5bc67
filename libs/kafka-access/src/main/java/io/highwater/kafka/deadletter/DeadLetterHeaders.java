package io.highwater.kafka.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.header.Headers;

/// The headers that describe a dead letter. Those that begin with `kafka_` have spring-kafka's names and formats.
public final class DeadLetterHeaders {
    /// The tenant, as the original record has it.
    static final String TENANT = "ce_tenantid";

    public static final String GROUP = "kafka_dlt-original-consumer-group";
    public static final String APPLICATION = "highwater_dlt-application";
    public static final String LISTENER = "highwater_dlt-listener";

    /// The number of attempts, in four bytes.
    public static final String ATTEMPTS = "kafka_deliveryAttempt";

    /// The class and message of the innermost exception.
    public static final String ROOT_CAUSE = "highwater_dlt-root-cause";

    /// The time of the failure, in eight bytes of epoch milliseconds. A copy keeps it, unlike its timestamp.
    public static final String FAILED_AT = "highwater_dlt-failed-at";

    /// Marks a record without key and value, which would otherwise pass for a [DeadLetter#isReference].
    public static final String EMPTY = "highwater_empty";

    static final String MESSAGE = "kafka_dlt-exception-message";
    static final String ORIGINAL_TOPIC = "kafka_dlt-original-topic";
    static final String ORIGINAL_PARTITION = "kafka_dlt-original-partition";
    static final String ORIGINAL_OFFSET = "kafka_dlt-original-offset";
    static final String ORIGINAL_TIMESTAMP = "kafka_dlt-original-timestamp";
    static final String ORIGINAL_TIMESTAMP_TYPE = "kafka_dlt-original-timestamp-type";

    /// How often the record was redriven. The handler gets it too.
    static final String REDRIVES = "highwater_redrives";

    /// Marks a copy that a purge has written, and keeps its id.
    static final String COPY_OF = "highwater_dlt-copy-of";

    /// Marks the first record of a partition whose files hold no deleted dead letter.
    static final String FRESH_SEGMENT = "highwater_dlt-fresh-segment";

    /// The headers that a record gets on its way into the dead letter topic.
    public static final List<String> ADDED = List.of(
            GROUP,
            APPLICATION,
            LISTENER,
            ATTEMPTS,
            ROOT_CAUSE,
            FAILED_AT,
            MESSAGE,
            "kafka_dlt-exception-fqcn",
            "kafka_dlt-exception-cause-fqcn",
            "kafka_dlt-exception-stacktrace",
            ORIGINAL_TOPIC,
            ORIGINAL_PARTITION,
            ORIGINAL_OFFSET,
            ORIGINAL_TIMESTAMP,
            ORIGINAL_TIMESTAMP_TYPE,
            COPY_OF,
            FRESH_SEGMENT);

    private DeadLetterHeaders() {}

    public static byte[] bytesOf(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    /// Returns the last header with this name as text, or an empty string.
    static String text(Headers headers, String name) {
        var header = headers.lastHeader(name);
        return header == null || header.value() == null ? "" : new String(header.value(), UTF_8);
    }

    /// Returns the last header with this name as a number, or empty unless it has four or eight bytes.
    static OptionalLong number(Headers headers, String name) {
        var header = headers.lastHeader(name);
        var bytes = ByteBuffer.wrap(header == null || header.value() == null ? new byte[0] : header.value());
        return switch (bytes.remaining()) {
            case Integer.BYTES -> OptionalLong.of(bytes.getInt());
            case Long.BYTES -> OptionalLong.of(bytes.getLong());
            default -> OptionalLong.empty();
        };
    }
}
