package io.highwater.kafka.redrive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import tools.jackson.databind.json.JsonMapper;

/// A record in a dead letter topic: the original key, value and headers, plus headers that describe the failure.
public record DeadLetter(ConsumerRecord<byte[], byte[]> message) {
    private static final String ADDED = "kafka_dlt-";
    private static final String CAUSE = ADDED + "exception-message";
    private static final String REDRIVES = "highwater_redrives";
    private static final int MAX_NOTE_CHARS = 2_000;

    /// The maximum number of redrives. A record that fails this often does not fail for a transient reason.
    private static final int MOST_TIMES = 3;

    /// Returns the topic from which the record was originally consumed.
    public String origin() {
        return DeadLetterTopics.origin(message.topic());
    }

    /// Returns whether the record has reached the redrive limit, and must not be redriven again.
    public boolean staysForGood() {
        return redrives() >= MOST_TIMES;
    }

    /// Returns the record's topic, partition and offset, such as `orders_events-dlt-2@15`.
    public String place() {
        return "%s-%s@%s".formatted(message.topic(), message.partition(), message.offset());
    }

    /// Returns how many times the record was redriven and failed again.
    public int redrives() {
        var times = header(REDRIVES);
        return times.matches("[0-9]{1,9}") ? Integer.parseInt(times) : 0;
    }

    /// Returns whether the record's type, id, key or failure cause contains `text`.
    public boolean mentions(String text) {
        var key = message.key() == null ? "" : new String(message.key(), UTF_8);
        return Stream.of(header("ce_type"), header("ce_id"), key, header(CAUSE)).anyMatch(it -> it.contains(text));
    }

    /// Returns the position, type, id and failure cause in human-readable form.
    public String summary() {
        return "%s %s %s: %s".formatted(place(), header("ce_type"), header("ce_id"), header(CAUSE));
    }

    /// Sends the record to its original topic, then an audit note to [DeadLetterTopics#AUDIT], and waits for both.
    public void writeBack(Producer<byte[], byte[]> producer, String operator, String reason)
            throws InterruptedException, ExecutionException {
        producer.send(again()).get();
        note(producer, "redrive", operator, reason);
    }

    /// Sends a discard note to [DeadLetterTopics#AUDIT], and waits for it. The dead letter stays in its topic.
    public void discard(Producer<byte[], byte[]> producer, String operator, String reason)
            throws InterruptedException, ExecutionException {
        note(producer, "discard", operator, reason);
    }

    private void note(Producer<byte[], byte[]> producer, String action, String operator, String reason)
            throws InterruptedException, ExecutionException {
        String summary = summary();
        var note = Map.of(
                "letter",
                summary.length() > MAX_NOTE_CHARS ? summary.substring(0, MAX_NOTE_CHARS) + "…" : summary,
                "at",
                Instant.now().toString(),
                "operator",
                operator,
                "reason",
                reason,
                "action",
                action);
        // A note older than its dead letter is ignored, and the clock of the letter's producer may be ahead.
        long timestamp = Math.max(System.currentTimeMillis(), message.timestamp());
        producer.send(new ProducerRecord<>(
                        DeadLetterTopics.AUDIT,
                        null,
                        timestamp,
                        place().getBytes(UTF_8),
                        JsonMapper.shared().writeValueAsBytes(note)))
                .get();
    }

    /// Rebuilds the original record, with an incremented redrive count. Its key maps it to the same partition.
    private ProducerRecord<byte[], byte[]> again() {
        var again = new ProducerRecord<>(origin(), message.key(), message.value());
        for (var header : message.headers()) {
            if (!header.key().startsWith(ADDED) && !header.key().equals(REDRIVES)) {
                again.headers().add(header);
            }
        }
        again.headers().add(REDRIVES, String.valueOf(redrives() + 1).getBytes(UTF_8));
        return again;
    }

    private String header(String name) {
        var header = message.headers().lastHeader(name);
        return header == null || header.value() == null ? "" : new String(header.value(), UTF_8);
    }
}
