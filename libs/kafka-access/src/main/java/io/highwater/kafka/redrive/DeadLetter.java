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

/// A record that a service could not handle, as its listener left it: bytes and headers as they were, the cause beside
/// them.
public record DeadLetter(ConsumerRecord<byte[], byte[]> message) {
    private static final String ADDED = "kafka_dlt-";
    private static final String CAUSE = ADDED + "exception-message";
    private static final String REDRIVES = "highwater_redrives";
    private static final int MAX_NOTE_CHARS = 2_000;

    /// A letter that comes back this often does not fail for a temporary reason.
    private static final int MOST_TIMES = 3;

    /// The topic that it comes from.
    public String origin() {
        return DeadLetterTopics.origin(message.topic());
    }

    /// Whether it is not to be written back any more.
    public boolean staysForGood() {
        return redrives() >= MOST_TIMES;
    }

    /// Where it lies: `orders_events-dlt-2@15`.
    public String place() {
        return "%s-%s@%s".formatted(message.topic(), message.partition(), message.offset());
    }

    /// How often it was written back before, and could not be handled again.
    public int redrives() {
        var times = header(REDRIVES);
        return times.matches("[0-9]{1,9}") ? Integer.parseInt(times) : 0;
    }

    /// Whether its type, id, key or cause contains the text.
    public boolean mentions(String text) {
        var key = message.key() == null ? "" : new String(message.key(), UTF_8);
        return Stream.of(header("ce_type"), header("ce_id"), key, header(CAUSE)).anyMatch(it -> it.contains(text));
    }

    /// For people.
    public String summary() {
        return "%s %s %s: %s".formatted(place(), header("ce_type"), header("ce_id"), header(CAUSE));
    }

    /// Returns when it is in its origin again, and a note about that in [DeadLetterTopics#AUDIT].
    public void writeBack(Producer<byte[], byte[]> producer, String operator, String reason)
            throws InterruptedException, ExecutionException {
        producer.send(again()).get();
        note(producer, "redrive", operator, reason);
    }

    /// Returns when a note in [DeadLetterTopics#AUDIT] says that it is discarded. The record stays in its topic.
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
        // A note counts only if it is not older than its letter, whose writer's clock may be ahead.
        long timestamp = Math.max(System.currentTimeMillis(), message.timestamp());
        producer.send(new ProducerRecord<>(
                        DeadLetterTopics.AUDIT,
                        null,
                        timestamp,
                        place().getBytes(UTF_8),
                        JsonMapper.shared().writeValueAsBytes(note)))
                .get();
    }

    /// As it came the first time, but for a note of how often it has come. Its key leads it to the same partition.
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
