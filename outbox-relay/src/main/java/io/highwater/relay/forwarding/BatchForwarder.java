package io.highwater.relay.forwarding;

import io.debezium.engine.DebeziumEngine;
import io.debezium.engine.RecordChangeEvent;
import io.highwater.router.internal.BinaryColumns;
import io.highwater.router.internal.OutboxRow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/// Forwards the batches of one engine run at least once. Sends all rows of a batch, awaits the acknowledgements in row
/// order, and only then commits the offset. A crash in between repeats a batch.
///
/// Order per key survives a broker outage: the producer never expires a record (`delivery.timeout.ms` is unlimited),
/// and a record that the producer did not accept is retried before the next one is sent.
///
/// Thread-safety: {@link #handleBatch} runs on the engine's thread, {@link #stop} on any thread.
public final class BatchForwarder implements Forwarder {
    private static final Duration ANSWER_EXPECTED_WITHIN = Duration.ofSeconds(5);

    private final Producer<byte[], byte[]> producer;
    private final KnownTopics topics;
    private final QuarantineRecords quarantine;
    private final ForwardingListener listener;
    private final ForwardingTimeouts timeouts;
    private final OutboxEventRouter router;

    /// The topics that have accepted a record without a key during this run.
    private final Set<String> topicsThatNeedNoKey = new HashSet<>();

    public BatchForwarder(
            Producer<byte[], byte[]> producer,
            OutboxEventRouter router,
            TopicLookup topics,
            QuarantineRecords quarantine,
            ForwardingListener listener,
            ForwardingTimeouts timeouts) {
        this.producer = producer;
        this.topics = new KnownTopics(topics, listener, timeouts);
        this.router = router;
        this.quarantine = quarantine;
        this.listener = listener;
        this.timeouts = timeouts;
    }

    @Override
    public void stop() {
        topics.stop();
    }

    @Override
    public void handleBatch(
            List<RecordChangeEvent<SourceRecord>> events,
            DebeziumEngine.RecordCommitter<RecordChangeEvent<SourceRecord>> committer)
            throws InterruptedException {
        var mappings =
                events.stream().map(event -> router.route(event.record())).toList();
        announce(mappings);
        var from = 0;
        for (var i = 0; i < mappings.size(); i++) {
            if (mustGoAlone(mappings.get(i))) {
                forward(mappings.subList(from, i), events.subList(from, i), committer);
                forward(mappings.subList(i, i + 1), events.subList(i, i + 1), committer);
                from = i + 1;
            }
        }
        forward(mappings.subList(from, mappings.size()), events.subList(from, events.size()), committer);
        committer.markBatchFinished();
        listener.settled();
    }

    /// Whether to send a record alone. A compacted topic rejects a keyless record along with its producer batch.
    private boolean mustGoAlone(RoutingResult mapping) {
        return mapping instanceof RoutingResult.Forward(var _, var record)
                && record.key() == null
                && !topicsThatNeedNoKey.contains(record.topic());
    }

    private void forward(
            List<RoutingResult> mappings,
            List<RecordChangeEvent<SourceRecord>> events,
            DebeziumEngine.RecordCommitter<RecordChangeEvent<SourceRecord>> committer)
            throws InterruptedException {
        var sends = new ArrayList<Optional<PendingSend>>(mappings.size());
        for (var mapping : mappings) {
            sends.add(start(mapping));
        }
        for (var i = 0; i < sends.size(); i++) {
            if (sends.get(i).isPresent()) {
                settle(sends.get(i).get());
            }
            committer.markProcessed(events.get(i));
        }
    }

    private void announce(List<RoutingResult> mappings) {
        for (var mapping : mappings) {
            if (mapping instanceof RoutingResult.Forward(var row, var _)) {
                listener.pending(row.created());
                return;
            }
        }
    }

    /// A row that awaits its acknowledgement.
    private record PendingSend(OutboxRow row, Future<RecordMetadata> acknowledgement) {}

    /// Starts sending a row. Returns empty for a skipped or quarantined event.
    private Optional<PendingSend> start(RoutingResult mapping) throws InterruptedException {
        return switch (mapping) {
            case RoutingResult.Forward(var row, var record) -> Optional.of(new PendingSend(row, enqueue(record)));
            case RoutingResult.Refuse(var refusal) -> {
                quarantineRow(refusal);
                yield Optional.empty();
            }
            case RoutingResult.Skip() -> Optional.empty();
        };
    }

    /// Passes a record to the producer, and retries while `send` times out because the topic's metadata is missing
    /// or the buffer is full.
    private Future<RecordMetadata> enqueue(ProducerRecord<byte[], byte[]> record) throws InterruptedException {
        while (topics.contains(record.topic())) {
            topics.stopIfAsked();
            var acknowledgement = producer.send(record);
            if (!(failureOf(acknowledgement) instanceof TimeoutException)) {
                return acknowledgement;
            }
            topics.forget(record.topic());
        }
        return CompletableFuture.failedFuture(new MissingTopic(record.topic()));
    }

    private static @Nullable Throwable failureOf(Future<?> acknowledgement) {
        return acknowledgement.state() == Future.State.FAILED ? acknowledgement.exceptionNow() : null;
    }

    private void settle(PendingSend send) throws InterruptedException {
        var row = send.row();
        try {
            sent(row, await(row.topic(), send.acknowledgement()));
        } catch (ExecutionException failed) {
            var cause = Objects.requireNonNullElse(failed.getCause(), failed);
            var reason = cause instanceof MissingTopic
                    ? QuarantineCause.Reason.UNKNOWN_TOPIC
                    : QuarantineCause.reasonOf(cause).orElseThrow(() -> notAboutTheRow(row.columns(), cause));
            quarantineRow(new QuarantineCause(reason, Objects.toString(cause.getMessage(), ""), row.columns()));
        }
    }

    private static ForwardingFailedException notAboutTheRow(Map<String, String> row, Throwable cause) {
        return new ForwardingFailedException(
                "the producer failed at row %s for topic %s: %s"
                        .formatted(row.get("id"), BinaryColumns.topicOf(row), cause),
                cause);
    }

    private void sent(OutboxRow row, RecordMetadata metadata) {
        if (row.orderingKey().isEmpty()) {
            topicsThatNeedNoKey.add(row.topic());
        }
        listener.sent(row);
        RowLogger.forwarded(row, metadata);
    }

    /// Waits for an acknowledgement until the broker timeout expires or the forwarder is stopped.
    private RecordMetadata await(String topic, Future<RecordMetadata> acknowledgement)
            throws InterruptedException, ExecutionException {
        var waitedSince = Instant.now();
        var beganNs = System.nanoTime();
        while (true) {
            try {
                var metadata = acknowledgement.get(ANSWER_EXPECTED_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
                listener.resumes();
                return metadata;
            } catch (java.util.concurrent.TimeoutException _) {
                topics.stopIfAsked();
                topics.failIfDeleted(topic);
                listener.waits("no acknowledgement from the broker since " + waitedSince);
                if (System.nanoTime() - beganNs > timeouts.broker().toNanos()) {
                    throw new ForwardingFailedException("no acknowledgement since " + waitedSince);
                }
            }
        }
    }

    private void quarantineRow(QuarantineCause refusal) throws InterruptedException {
        RowLogger.refused(refusal);
        quarantine(refusal, quarantine.record(refusal));
        listener.quarantined(refusal.reason());
    }

    private void quarantine(QuarantineCause refusal, ProducerRecord<byte[], byte[]> record)
            throws InterruptedException {
        try {
            await(record.topic(), enqueue(record));
        } catch (ExecutionException failed) {
            var cause = Objects.requireNonNullElse(failed.getCause(), failed);
            if (!(cause instanceof MissingTopic)
                    && QuarantineCause.reasonOf(cause).isEmpty()) {
                throw notAboutTheRow(refusal.columns(), cause);
            }
            var excerpt = quarantine.excerpt(refusal, record);
            if (excerpt.isPresent()) {
                quarantine(refusal, excerpt.get());
            } else {
                RowLogger.left(refusal, cause.toString());
            }
        }
    }

    /// Signals that a record's topic does not exist.
    private static final class MissingTopic extends Exception {
        private MissingTopic(String topic) {
            super("topic %s does not exist".formatted(topic));
        }
    }
}
