package io.highwater.insights.topology;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.insights.model.Fact;
import io.highwater.insights.model.Totals;
import io.highwater.kafka.deadletter.DeadLetterHeaders;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.jspecify.annotations.Nullable;

/// Converts a record to a fact that is timestamped with its event time, or to a dead letter.
final class DecodingProcessor extends ContextualProcessor<byte[], byte[], byte[], DecodingProcessor.Result> {
    private static final Instant EARLIEST = Instant.parse("2000-01-01T00:00:00Z");

    /// How far in the future an event time may be. A single event far in the future would close every window.
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

    /// The largest record that is copied into a dead letter, leaving space for the added headers.
    private static final int MAX_COPY_BYTES = 900_000;

    private static final int HEADER_OVERHEAD_BYTES = 10;
    private static final int MAX_CAUSE_CHARS = 500;

    sealed interface Result {}

    record Decoded(Fact fact) implements Result {}

    record DeadLetter(Record<byte[], byte[]> record) implements Result {}

    /// Substitutes the current time for a missing timestamp, on which Kafka Streams would fail or skip the record.
    static long timeOfRecord(ConsumerRecord<?, ?> record, long partitionTimeMs) {
        return record.timestamp() < 0 ? System.currentTimeMillis() : record.timestamp();
    }

    @Override
    public void process(Record<byte[], byte[]> record) {
        Optional<Fact> fact;
        try {
            fact = FactParser.read(typeOf(record), orEmpty(record.value()));
            fact.ifPresent(read -> requirePlausible(read.at(), record));
            fact.ifPresent(this::requireRemembered);
        } catch (IllegalArgumentException e) {
            refuse(record, String.valueOf(e.getMessage()));
            return;
        }
        fact.ifPresent(read -> context()
                .forward(new Record<>(record.key(), new Decoded(read), read.at().toEpochMilli())));
    }

    /// Validates the event time, also against the record timestamp so that a replay rejects the same events.
    private void requirePlausible(Instant at, Record<?, ?> record) {
        var written =
                Instant.ofEpochMilli(Math.min(record.timestamp(), context().currentSystemTimeMs()));
        if (at.isBefore(EARLIEST) || at.isAfter(written.plus(CLOCK_SKEW))) {
            throw new IllegalArgumentException(
                    "the event has the time %s but was written at %s".formatted(at, written));
        }
    }

    private void requireRemembered(Fact fact) {
        if (new SeenFacts(context().getStateStore(StateStores.SEEN)).isInDoubt(fact)) {
            throw new IllegalArgumentException(
                    "the event of %s is older than highwater.insights.remember, and may have been counted before"
                            .formatted(fact.at()));
        }
    }

    private void refuse(Record<byte[], byte[]> record, String cause) {
        StateStores.add(context().getStateStore(StateStores.TOTALS), StateStores.ALL, Totals.DEAD_LETTER, Totals::plus);
        long nowMs = context().currentSystemTimeMs();
        Record<byte[], byte[]> letter =
                sizeOf(record) > MAX_COPY_BYTES ? new Record<>(null, null, nowMs) : record.withTimestamp(nowMs);
        var origin = context().recordMetadata().orElseThrow();
        letter.headers()
                .add(
                        "insights_cause",
                        cause.substring(0, Math.min(cause.length(), MAX_CAUSE_CHARS))
                                .getBytes(UTF_8))
                .add(
                        "insights_origin",
                        "%s-%s@%s"
                                .formatted(origin.topic(), origin.partition(), origin.offset())
                                .getBytes(UTF_8))
                .add(DeadLetterHeaders.GROUP, context().applicationId().getBytes(UTF_8))
                .add(DeadLetterHeaders.APPLICATION, "order-insights".getBytes(UTF_8))
                .add("insights_group", context().applicationId().getBytes(UTF_8));
        context().forward(letter.withValue(new DeadLetter(letter)));
    }

    private static String typeOf(Record<?, ?> record) {
        Header type = record.headers().lastHeader("ce_type");
        return type == null ? "" : new String(orEmpty(type.value()), UTF_8);
    }

    private static int sizeOf(Record<byte[], byte[]> record) {
        int size = orEmpty(record.key()).length + orEmpty(record.value()).length;
        for (Header header : record.headers()) {
            size += header.key().getBytes(UTF_8).length + orEmpty(header.value()).length + HEADER_OVERHEAD_BYTES;
        }
        return size;
    }

    private static byte[] orEmpty(byte @Nullable [] bytes) {
        return bytes == null ? new byte[0] : bytes;
    }
}
