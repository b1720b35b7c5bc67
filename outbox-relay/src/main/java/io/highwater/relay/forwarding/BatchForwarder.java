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
    private final HeldRows held;
    private final ForwardingListener listener;
    private final ForwardingTimeouts timeouts;
    private final OutboxEventRouter router;

    /// The topics that have accepted a record during this run.
    private final Set<String> provenTopics = new HashSet<>();

    /// The topics that have accepted a record without a key during this run.
    private final Set<String> topicsThatNeedNoKey = new HashSet<>();

    public BatchForwarder(
            Producer<byte[], byte[]> producer,
            OutboxEventRouter router,
            TopicLookup topics,
            QuarantineRecords quarantine,
            HeldRows held,
            ForwardingListener listener,
            ForwardingTimeouts timeouts) {
        this.producer = producer;
        this.topics = new KnownTopics(topics, held, listener, timeouts);
        this.router = router;
        this.quarantine = quarantine;
        this.held = held;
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
        held.release(this::release);
        var mappings =
                events.stream().map(event -> router.route(event.record())).toList();
        announce(mappings);
        hold(forward(mappings));
        for (var event : events) {
            committer.markProcessed(event);
        }
        committer.markBatchFinished();
        listener.settled();
    }

    private void release(List<HeldRows.Row> rows) throws InterruptedException {
        var mappings =
                rows.stream().map(row -> OutboxEventRouter.route(row.columns())).toList();
        if (forward(mappings).isEmpty()) {
            var receipt = rows.getLast().receipt().get();
            try {
                await(receipt.topic(), enqueueOwn(receipt));
            } catch (ExecutionException failed) {
                throw new ForwardingFailedException("the receipt for held rows failed: " + failed.getCause(), failed);
            }
        }
    }

    private void hold(List<OutboxRow> rows) throws InterruptedException {
        var holds = rows.stream().map(held::hold).toList();
        var acknowledgements = new ArrayList<Future<RecordMetadata>>(holds.size());
        for (var hold : holds) {
            acknowledgements.add(enqueueOwn(hold.record()));
        }
        for (var i = 0; i < holds.size(); i++) {
            var hold = holds.get(i);
            settleQuarantine(hold.cause(), hold.record(), acknowledgements.get(i));
            listener.quarantined(hold.cause().reason());
        }
    }

    /// Sends or quarantines the rows, and returns those whose topic is blocked.
    private List<OutboxRow> forward(List<RoutingResult> mappings) throws InterruptedException {
        var blocked = new ArrayList<OutboxRow>();
        var from = 0;
        for (var i = 0; i < mappings.size(); i++) {
            if (mustGoAlone(mappings.get(i))) {
                blocked.addAll(forwardTogether(mappings.subList(from, i)));
                blocked.addAll(forwardTogether(mappings.subList(i, i + 1)));
                from = i + 1;
            }
        }
        blocked.addAll(forwardTogether(mappings.subList(from, mappings.size())));
        return blocked;
    }

    /// Whether to send a record alone. If a topic is forbidden and then allowed, the records in flight behind the first
    /// one would overtake it. A compacted topic rejects a keyless record along with its producer batch.
    private boolean mustGoAlone(RoutingResult mapping) {
        return mapping instanceof RoutingResult.Forward(var _, var record)
                && !held.isBlocked(record.topic())
                && !(record.key() == null ? topicsThatNeedNoKey : provenTopics).contains(record.topic());
    }

    private List<OutboxRow> forwardTogether(List<RoutingResult> mappings) throws InterruptedException {
        var sends = new ArrayList<PendingSend>(mappings.size());
        for (var mapping : mappings) {
            start(mapping).ifPresent(sends::add);
        }
        var blocked = new ArrayList<OutboxRow>();
        for (var send : sends) {
            if (!settle(send)) {
                blocked.add(send.row());
            }
        }
        return blocked;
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

    /// Passes a row's record to the producer, unless its topic is blocked. Retries while `send` times out because the
    /// topic's metadata is missing or the buffer is full.
    private Future<RecordMetadata> enqueue(ProducerRecord<byte[], byte[]> record) throws InterruptedException {
        while (topics.accepts(record.topic())) {
            var acknowledgement = offer(record);
            if (acknowledgement.isPresent()) {
                return acknowledgement.get();
            }
        }
        return CompletableFuture.failedFuture(new BlockedTopic());
    }

    private Future<RecordMetadata> enqueueOwn(ProducerRecord<byte[], byte[]> record) throws InterruptedException {
        while (true) {
            topics.await(record.topic());
            var acknowledgement = offer(record);
            if (acknowledgement.isPresent()) {
                return acknowledgement.get();
            }
        }
    }

    private Optional<Future<RecordMetadata>> offer(ProducerRecord<byte[], byte[]> record) {
        topics.stopIfAsked();
        var acknowledgement = producer.send(record);
        if (acknowledgement.state() == Future.State.FAILED
                && acknowledgement.exceptionNow() instanceof TimeoutException) {
            topics.forget(record.topic());
            return Optional.empty();
        }
        return Optional.of(acknowledgement);
    }

    /// Waits for the row's acknowledgement, or quarantines it. Returns false if it has to be held instead.
    private boolean settle(PendingSend send) throws InterruptedException {
        var row = send.row();
        try {
            sent(row, await(row.topic(), send.acknowledgement()));
        } catch (ExecutionException failed) {
            var cause = Objects.requireNonNullElse(failed.getCause(), failed);
            if (cause instanceof BlockedTopic || topics.blockIfForbidden(cause, Set.of(row.topic()))) {
                provenTopics.remove(row.topic());
                return false;
            }
            var reason = QuarantineCause.reasonOf(cause).orElseThrow(() -> notAboutTheRow(row.columns(), cause));
            quarantineRow(new QuarantineCause(reason, Objects.toString(cause.getMessage(), ""), row.columns()));
        }
        return true;
    }

    private static ForwardingFailedException notAboutTheRow(Map<String, String> row, Throwable cause) {
        return new ForwardingFailedException(
                "the producer failed at row %s for topic %s: %s"
                        .formatted(row.get("id"), BinaryColumns.topicOf(row), cause),
                cause);
    }

    private void sent(OutboxRow row, RecordMetadata metadata) {
        provenTopics.add(row.topic());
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
        var record = quarantine.record(refusal);
        settleQuarantine(refusal, record, enqueueOwn(record));
        listener.quarantined(refusal.reason());
    }

    private void settleQuarantine(
            QuarantineCause refusal, ProducerRecord<byte[], byte[]> record, Future<RecordMetadata> acknowledgement)
            throws InterruptedException {
        try {
            await(record.topic(), acknowledgement);
        } catch (ExecutionException failed) {
            var cause = Objects.requireNonNullElse(failed.getCause(), failed);
            if (QuarantineCause.reasonOf(cause).isEmpty()) {
                throw notAboutTheRow(refusal.columns(), cause);
            }
            var excerpt = quarantine.excerpt(refusal, record);
            if (excerpt.isPresent()) {
                settleQuarantine(refusal, excerpt.get(), enqueueOwn(excerpt.get()));
            } else {
                RowLogger.left(refusal, cause.toString());
            }
        }
    }

    /// Signals that a record was not sent because its topic is blocked.
    private static final class BlockedTopic extends Exception {}
}
