package io.highwater.relay.forwarding;

import io.debezium.engine.DebeziumEngine;
import io.debezium.engine.RecordChangeEvent;
import io.highwater.router.internal.OutboxRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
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
/// the row is alone, and its quarantine record is sent instead. A forbidden topic aborts it too, and that topic's
/// rows are [held][HeldRows]. Any other failure, including being fenced by another relay, ends the run,
/// and the next run reads the transaction's outcome from the cluster.
///
/// Thread-safety: {@link #handleBatch} runs on the engine's thread, {@link #stop} on any thread.
public final class TransactionalForwarder implements Forwarder {
    private static final int FLUSH_WAIT_SECONDS = 5;

    private final Producer<byte[], byte[]> producer;
    private final OffsetRecordFactory positions;
    private final KnownTopics topics;
    private final QuarantineRecords quarantine;
    private final HeldRows held;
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
            HeldRows held,
            ForwardingListener listener,
            ForwardingTimeouts timeouts) {
        this.producer = producer;
        this.positions = positions;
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
        var entries = new ArrayList<Entry>(events.size());
        for (var event : events) {
            entries.add(pack(taken -> positions.after(event.record(), taken), router.route(event.record())));
        }
        var unsent = send(entries);
        while (!unsent.isEmpty()) {
            unsent = send(holdBlocked(unsent));
        }
        for (var event : events) {
            committer.markProcessed(event);
        }
        committer.markBatchFinished();
        listener.settled();
    }

    private void release(List<HeldRows.Row> rows) throws InterruptedException {
        var entries = new ArrayList<Entry>(rows.size());
        for (var row : rows) {
            entries.add(pack(_ -> row.receipt().get(), OutboxEventRouter.route(row.columns())));
        }
        // If the topic is blocked again, the rows stay where they are. Holding them anew would put them behind others.
        if (entries.stream().noneMatch(Entry.Held.class::isInstance)) {
            var _ = send(entries);
        }
    }

    /// Creates the record that marks everything up to an entry as done.
    private interface Progress {
        /// @param taken the transaction's other records in flight
        ProducerRecord<byte[], byte[]> record(List<ProducerRecord<byte[], byte[]>> taken);
    }

    /// The record, if any, to send for one event or released row.
    private sealed interface Entry {
        Progress progress();

        record Row(Progress progress, OutboxRow row, ProducerRecord<byte[], byte[]> record) implements Entry {}

        record Held(Progress progress, OutboxRow row, HeldRows.Hold hold) implements Entry {}

        record Refused(Progress progress, QuarantineCause refusal, ProducerRecord<byte[], byte[]> record)
                implements Entry {}

        /// An event that only advances the offset.
        record Nothing(Progress progress) implements Entry {}
    }

    /// Looks up the topic here, while no transaction is open that could time out.
    private Entry pack(Progress progress, RoutingResult mapping) throws InterruptedException {
        return switch (mapping) {
            case RoutingResult.Forward(var row, var record) -> {
                listener.pending(row.created());
                yield topics.accepts(record.topic()) ? new Entry.Row(progress, row, record) : hold(progress, row);
            }
            case RoutingResult.Refuse(var refusal) -> refuse(progress, refusal);
            case RoutingResult.Skip() -> new Entry.Nothing(progress);
        };
    }

    /// Replaces the rows of blocked topics. Rows that were held already are held anew, to keep all in their order.
    private List<Entry> holdBlocked(List<Entry> entries) throws InterruptedException {
        var replaced = new ArrayList<Entry>(entries.size());
        for (var entry : entries) {
            replaced.add(
                    switch (entry) {
                        case Entry.Row(var progress, var row, var _)
                        when held.isBlocked(row.topic()) -> hold(progress, row);
                        case Entry.Held(var progress, var row, var _) -> hold(progress, row);
                        case Entry.Row _, Entry.Refused _, Entry.Nothing _ -> entry;
                    });
        }
        return replaced;
    }

    private Entry hold(Progress progress, OutboxRow row) throws InterruptedException {
        var hold = held.hold(row);
        topics.await(hold.record().topic());
        return new Entry.Held(progress, row, hold);
    }

    private Entry refuse(Progress progress, QuarantineCause refusal) throws InterruptedException {
        RowLogger.refused(refusal);
        var record = quarantine.record(refusal);
        topics.await(record.topic());
        return new Entry.Refused(progress, refusal, record);
    }

    /// Sends the entries until a topic turns out to be forbidden. Blocks that topic, and returns the unsent entries.
    private List<Entry> send(List<Entry> entries) throws InterruptedException {
        topics.stopIfAsked();
        try {
            sendTogether(entries);
            return List.of();
        } catch (KafkaException failure) {
            var ofRows = topicsOfRows(entries);
            if (causesOf(failure).anyMatch(cause -> topics.blockIfForbidden(cause, ofRows))) {
                producer.abortTransaction();
                return entries;
            }
            var refused = causesOf(failure)
                    .filter(cause -> QuarantineCause.reasonOf(cause).isPresent())
                    .findFirst()
                    .orElseThrow(() -> new ForwardingFailedException("the transaction failed: " + failure, failure));
            producer.abortTransaction();
            return entries.size() == 1
                    ? send(List.of(withoutRefused(entries.getFirst(), refused)))
                    : sendInHalves(entries);
        }
    }

    private List<Entry> sendInHalves(List<Entry> entries) throws InterruptedException {
        var second = entries.subList(entries.size() / 2, entries.size());
        var unsent = send(entries.subList(0, entries.size() / 2));
        return unsent.isEmpty()
                ? send(second)
                : Stream.concat(unsent.stream(), second.stream()).toList();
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
        var _ = producer.send(entries.getLast().progress().record(taken));
        commit(entries);
        var answer = answers.iterator();
        for (var entry : entries) {
            switch (entry) {
                case Entry.Row(var _, var row, var _) -> {
                    listener.sent(row);
                    RowLogger.forwarded(row, answer.next().resultNow());
                }
                case Entry.Held(var _, var _, var hold) -> {
                    listener.quarantined(hold.cause().reason());
                    answer.next();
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
            case Entry.Held waiting -> Stream.of(waiting.hold().record());
            case Entry.Refused refused -> Stream.of(refused.record());
            case Entry.Nothing _ -> Stream.empty();
        });
    }

    private static Set<String> topicsOfRows(List<Entry> entries) {
        return recordsOf(entries.stream().filter(Entry.Row.class::isInstance).toList())
                .map(ProducerRecord::topic)
                .collect(Collectors.toSet());
    }

    private static Stream<Throwable> causesOf(KafkaException failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }

    private Entry withoutRefused(Entry entry, Throwable cause) throws InterruptedException {
        return switch (entry) {
            case Entry.Row(var progress, var row, var _) -> {
                var reason = QuarantineCause.reasonOf(cause).orElseThrow();
                yield refuse(
                        progress, new QuarantineCause(reason, Objects.toString(cause.getMessage(), ""), row.columns()));
            }
            case Entry.Held(var progress, var _, var hold) -> shorten(progress, hold.cause(), hold.record(), cause);
            case Entry.Refused(var progress, var refusal, var record) -> shorten(progress, refusal, record, cause);
            case Entry.Nothing(var _) ->
                throw new ForwardingFailedException("the position itself is refused: " + cause, cause);
        };
    }

    /// Replaces a record that the quarantine has rejected with an excerpt, or leaves the row out if it is one.
    private Entry shorten(
            Progress progress, QuarantineCause refusal, ProducerRecord<byte[], byte[]> record, Throwable cause) {
        var excerpt = quarantine.excerpt(refusal, record);
        if (excerpt.isPresent()) {
            return new Entry.Refused(progress, refusal, excerpt.get());
        }
        RowLogger.left(refusal, cause.toString());
        listener.quarantined(refusal.reason());
        return new Entry.Nothing(progress);
    }
}
