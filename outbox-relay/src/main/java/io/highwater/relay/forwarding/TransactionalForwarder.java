package io.highwater.relay.forwarding;

import io.debezium.engine.DebeziumEngine;
import io.debezium.engine.RecordChangeEvent;
import io.highwater.router.internal.OutboxRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.connect.source.SourceRecord;

/// Forwards the batches of one engine run exactly once, as seen by `read_committed` consumers. Each batch is sent in
/// one transaction with its offset.
///
/// A rejected row aborts its transaction, and the client fails all rows in it. The batch is therefore bisected until
/// the row is alone, and its quarantine record is sent instead. Any other failure, including being fenced by another
/// relay, ends the run, and the next run reads the transaction's outcome from the cluster.
///
/// Thread-safety: {@link #handleBatch} runs on the engine's thread, {@link #stop} on any thread.
public final class TransactionalForwarder implements Forwarder {
    private static final int FLUSH_WAIT_SECONDS = 5;

    private final Producer<byte[], byte[]> producer;
    private final OffsetRecordFactory positions;
    private final KnownTopics topics;
    private final QuarantineRecords quarantine;
    private final ForwardingListener listener;
    private final ForwardingTimeouts timeouts;
    private final OutboxEventRouter router;

    /// @param producer a producer on which `initTransactions` has been called
    public TransactionalForwarder(
            Producer<byte[], byte[]> producer,
            OffsetRecordFactory positions,
            OutboxEventRouter router,
            TopicLookup topics,
            QuarantineRecords quarantine,
            ForwardingListener listener,
            ForwardingTimeouts timeouts) {
        this.producer = producer;
        this.positions = positions;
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
        var entries = new ArrayList<Entry>(events.size());
        for (var event : events) {
            entries.add(pack(event.record()));
        }
        send(entries);
        for (var event : events) {
            committer.markProcessed(event);
        }
        committer.markBatchFinished();
        listener.settled();
    }

    /// The record, if any, to send for one event.
    private sealed interface Entry {
        SourceRecord event();

        record Row(SourceRecord event, OutboxRow row, ProducerRecord<byte[], byte[]> record) implements Entry {}

        record Refused(SourceRecord event, QuarantineCause refusal, ProducerRecord<byte[], byte[]> record)
                implements Entry {}

        /// An event that only advances the offset.
        record Nothing(SourceRecord event) implements Entry {}
    }

    /// Routes an event. Waits for its topic here, while no transaction is open that could time out.
    private Entry pack(SourceRecord event) throws InterruptedException {
        return switch (router.route(event)) {
            case RoutingResult.Forward(var row, var record) -> {
                listener.pending(row.created());
                yield topics.contains(record.topic())
                        ? new Entry.Row(event, row, record)
                        : refuse(event, row, QuarantineCause.Reason.UNKNOWN_TOPIC, record.topic() + " does not exist");
            }
            case RoutingResult.Refuse(var refusal) -> refuse(event, refusal);
            case RoutingResult.Skip() -> new Entry.Nothing(event);
        };
    }

    private Entry refuse(SourceRecord event, OutboxRow row, QuarantineCause.Reason reason, String detail)
            throws InterruptedException {
        return refuse(event, new QuarantineCause(reason, detail, row.columns()));
    }

    private Entry refuse(SourceRecord event, QuarantineCause refusal) throws InterruptedException {
        RowLogger.refused(refusal);
        var record = quarantine.record(refusal);
        return topics.contains(record.topic())
                ? new Entry.Refused(event, refusal, record)
                : leave(event, refusal, "there is no topic " + record.topic());
    }

    private Entry leave(SourceRecord event, QuarantineCause refusal, String cause) {
        RowLogger.left(refusal, cause);
        listener.quarantined(refusal.reason());
        return new Entry.Nothing(event);
    }

    private void send(List<Entry> entries) throws InterruptedException {
        topics.stopIfAsked();
        try {
            sendTogether(entries);
        } catch (KafkaException failure) {
            var refused = refusalIn(failure)
                    .orElseThrow(() -> new ForwardingFailedException("the transaction failed: " + failure, failure));
            producer.abortTransaction();
            if (entries.size() == 1) {
                send(List.of(withoutRefused(entries.getFirst(), refused)));
            } else {
                send(entries.subList(0, entries.size() / 2));
                send(entries.subList(entries.size() / 2, entries.size()));
            }
        }
    }

    private void sendTogether(List<Entry> entries) throws InterruptedException {
        var answers = new ArrayList<Future<RecordMetadata>>(entries.size());
        producer.beginTransaction();
        var taken = new ArrayList<ProducerRecord<byte[], byte[]>>(entries.size());
        for (var record : recordsOf(entries).toList()) {
            var future = producer.send(record);
            answers.add(future);
            if (!future.isDone()) {
                taken.add(record);
            }
        }
        var _ = producer.send(positions.after(entries.getLast().event(), taken));
        commit(entries);
        var answer = answers.iterator();
        for (var entry : entries) {
            switch (entry) {
                case Entry.Row(var _, var row, var _) -> {
                    listener.sent(row);
                    RowLogger.forwarded(row, answer.next().resultNow());
                }
                case Entry.Refused(var _, var refusal, var _) -> {
                    listener.quarantined(refusal.reason());
                    answer.next();
                }
                case Entry.Nothing _ -> {}
            }
        }
    }

    /// Commits the transaction. A commit that times out is retried, which is idempotent.
    ///
    /// Flushes first, because the client's sender thread checks for unsent records before it acquires its lock. If
    /// it is delayed there, the commit overtakes the last records, and rows are committed without their offset.
    private void commit(List<Entry> entries) throws InterruptedException {
        var flushed = new CountDownLatch(1);
        // A flush has no timeout. At the latest, it ends when the run closes the producer.
        Thread.startVirtualThread(() -> {
            try {
                producer.flush();
            } finally {
                flushed.countDown();
            }
        });
        var waitedSince = Instant.now();
        var beganNs = System.nanoTime();
        while (true) {
            try {
                if (!flushed.await(FLUSH_WAIT_SECONDS, TimeUnit.SECONDS)) {
                    throw new TimeoutException("the broker has not acknowledged the records of the transaction");
                }
                producer.commitTransaction();
                listener.resumes();
                return;
            } catch (TimeoutException unanswered) {
                topics.stopIfAsked();
                recordsOf(entries).map(ProducerRecord::topic).distinct().forEach(topics::failIfDeleted);
                listener.waits("the broker has not committed the transaction since " + waitedSince);
                if (System.nanoTime() - beganNs > timeouts.broker().toNanos()) {
                    throw unanswered;
                }
            }
        }
    }

    private static Stream<ProducerRecord<byte[], byte[]>> recordsOf(List<Entry> entries) {
        return entries.stream().flatMap(entry -> switch (entry) {
            case Entry.Row row -> Stream.of(row.record());
            case Entry.Refused refused -> Stream.of(refused.record());
            case Entry.Nothing _ -> Stream.empty();
        });
    }

    /// Returns the first exception in the cause chain by which the cluster or the client rejects a record.
    private static Optional<Throwable> refusalIn(KafkaException failure) {
        return Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(cause -> QuarantineCause.reasonOf(cause).isPresent())
                .findFirst();
    }

    private Entry withoutRefused(Entry entry, Throwable cause) throws InterruptedException {
        return switch (entry) {
            case Entry.Row(var event, var row, var _) ->
                refuse(
                        event,
                        row,
                        QuarantineCause.reasonOf(cause).orElseThrow(),
                        Objects.toString(cause.getMessage(), ""));
            case Entry.Refused(var event, var refusal, var record) ->
                quarantine
                        .excerpt(refusal, record)
                        .<Entry>map(excerpt -> new Entry.Refused(event, refusal, excerpt))
                        .orElseGet(() -> leave(event, refusal, cause.toString()));
            case Entry.Nothing(var _) ->
                throw new ForwardingFailedException("the position itself is refused: " + cause, cause);
        };
    }
}
