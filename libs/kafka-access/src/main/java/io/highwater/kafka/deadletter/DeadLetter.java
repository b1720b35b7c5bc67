package io.highwater.kafka.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;

/// A record in a dead letter topic: the original key, value and headers, plus the [DeadLetterHeaders].
public record DeadLetter(ConsumerRecord<byte[], byte[]> record) {

    /// The headers in which spring-kafka, Kafka Connect and a Streams application give the cause.
    private static final List<String> CAUSES =
            List.of(DeadLetterHeaders.MESSAGE, "__connect.errors.exception.message", "insights_cause");

    /// Returns the id. All dead letters that one group writes for one record share it, so they count as one.
    public DeadLetterId id() {
        return group().isEmpty() || originalOffset() < 0
                ? DeadLetterId.parse(header(DeadLetterHeaders.COPY_OF)).orElseGet(() -> DeadLetterId.ofPlace(place()))
                : idFor(group());
    }

    DeadLetterId idFor(String group) {
        return DeadLetterId.of(originalPartition(), originalOffset(), originalTimestamp(), group);
    }

    /// Returns the position in the dead letter topic, such as `loans-dlt-2@15`.
    public String place() {
        return "%s-%s@%s".formatted(record.topic(), record.partition(), record.offset());
    }

    /// Returns the consumer group that failed, or an empty string if the dead letter does not name it.
    public String group() {
        return header(DeadLetterHeaders.GROUP);
    }

    /// Names the group, the tenant, the application, the listener and the attempts, as far as they are known.
    public String failedBy() {
        var attempts = number(DeadLetterHeaders.ATTEMPTS).orElse(0);
        return Stream.of(
                        "group " + (group().isEmpty() ? "unknown" : group()),
                        labelled("tenant", header(DeadLetterHeaders.TENANT)),
                        labelled("application", header(DeadLetterHeaders.APPLICATION)),
                        labelled("listener", header(DeadLetterHeaders.LISTENER)),
                        attempts == 0 ? "" : "attempts " + attempts,
                        redrives() == 0 ? "" : "redrives " + redrives())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static String labelled(String label, String value) {
        return value.isEmpty() ? "" : label + " " + value;
    }

    /// Returns the messages of the exception and its causes, or an empty string.
    public String cause() {
        var cause = CAUSES.stream()
                .map(this::header)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
        // spring-kafka joins the messages of an exception and its cause, which are often the same.
        return Stream.of(cause.split("; ")).distinct().collect(Collectors.joining("; "));
    }

    public String rootCause() {
        return header(DeadLetterHeaders.ROOT_CAUSE);
    }

    public String type() {
        return header("ce_type");
    }

    public String messageId() {
        return header("ce_id");
    }

    public String key() {
        return record.key() == null ? "" : new String(record.key(), UTF_8);
    }

    public Instant failedAt() {
        return Instant.ofEpochMilli(failedAtMs());
    }

    long failedAtMs() {
        return number(DeadLetterHeaders.FAILED_AT).orElse(record.timestamp());
    }

    /// Whether the id, type, message id, key, tenant or cause contains the text.
    boolean mentions(String text) {
        return text.isEmpty()
                || Stream.of(
                                id().toString(),
                                type(),
                                messageId(),
                                key(),
                                header(DeadLetterHeaders.TENANT),
                                cause(),
                                rootCause())
                        .anyMatch(part -> part.contains(text));
    }

    /// Whether only the headers of a dead letter were kept, because it was too large. Up to 1.1, a redrive wrote such a
    /// record to the original topic.
    public static boolean isReference(ConsumerRecord<?, ?> record) {
        var headers = record.headers();
        return record.key() == null
                && record.value() == null
                && headers.lastHeader(DeadLetterHeaders.EMPTY) == null
                && (headers.lastHeader(DeadLetterHeaders.ORIGINAL_TOPIC) != null
                        || headers.lastHeader(DeadLetterHeaders.REDRIVES) != null);
    }

    TopicPartition originalPartition() {
        var partition = number(DeadLetterHeaders.ORIGINAL_PARTITION).orElse(record.partition());
        return new TopicPartition(DeadLetterTopics.originOf(record.topic()), (int) partition);
    }

    /// Returns the record's offset in its original partition, or -1 if it is unknown.
    long originalOffset() {
        return number(DeadLetterHeaders.ORIGINAL_OFFSET).orElse(-1);
    }

    private long originalTimestamp() {
        return number(DeadLetterHeaders.ORIGINAL_TIMESTAMP).orElseGet(this::failedAtMs);
    }

    /// Returns the record as its group has read it, with one more redrive in the header `highwater_redrives`.
    public ConsumerRecord<byte[], byte[]> original() {
        var type = header(DeadLetterHeaders.ORIGINAL_TIMESTAMP_TYPE);
        return new ConsumerRecord<>(
                originalPartition().topic(),
                originalPartition().partition(),
                originalOffset(),
                originalTimestamp(),
                type.equals(TimestampType.LOG_APPEND_TIME.name)
                        ? TimestampType.LOG_APPEND_TIME
                        : TimestampType.CREATE_TIME,
                record.serializedKeySize(),
                record.serializedValueSize(),
                record.key(),
                record.value(),
                originalHeaders(),
                Optional.empty());
    }

    /// Removes only the last header of each name, because the original may itself be a dead letter.
    private Headers originalHeaders() {
        var toRemove = new HashSet<>(DeadLetterHeaders.ADDED);
        var kept = new ArrayList<Header>();
        for (var header : List.of(record.headers().toArray()).reversed()) {
            if (!toRemove.remove(header.key())) {
                kept.add(header);
            }
        }
        return new RecordHeaders(kept.reversed())
                .remove(DeadLetterHeaders.REDRIVES)
                .add(DeadLetterHeaders.REDRIVES, String.valueOf(redrives() + 1).getBytes(UTF_8));
    }

    /// Returns a copy for the end of the same partition, with the same id and time of failure.
    ProducerRecord<byte[], byte[]> copy(long timestampMs) {
        var headers = new RecordHeaders(record.headers().toArray()).remove(DeadLetterHeaders.FRESH_SEGMENT);
        if (number(DeadLetterHeaders.FAILED_AT).isEmpty()) {
            headers.add(DeadLetterHeaders.FAILED_AT, DeadLetterHeaders.bytesOf(failedAtMs()));
        }
        headers.remove(DeadLetterHeaders.COPY_OF)
                .add(DeadLetterHeaders.COPY_OF, id().toString().getBytes(UTF_8));
        return new ProducerRecord<>(
                record.topic(), record.partition(), timestampMs, record.key(), record.value(), headers);
    }

    /// Whether the key is missing, or the first offset: up to 1.1, a redrive gave the record a new one.
    boolean hasUnknownOrder() {
        return isReference(record) || (group().isEmpty() && redrives() > 0 && record.key() != null);
    }

    /// A reference stands for a record that was too large for a topic, whose limit is about 1 MB by default.
    int sizeBytes() {
        return isReference(record)
                ? 1_000_000
                : Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
    }

    private int redrives() {
        var times = header(DeadLetterHeaders.REDRIVES);
        return times.matches("[0-9]{1,9}") ? Integer.parseInt(times) : 0;
    }

    private String header(String name) {
        return DeadLetterHeaders.text(record.headers(), name);
    }

    private OptionalLong number(String name) {
        return DeadLetterHeaders.number(record.headers(), name);
    }
}
