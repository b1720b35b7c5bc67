package io.highwater.relay.forwarding;

import io.debezium.engine.DebeziumEngine;
import io.debezium.engine.RecordChangeEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.connect.source.SourceRecord;

/// Sends the batches of one engine run, each in one transaction with the position behind it: exactly once, for
/// consumers that read committed records.
///
/// A row that the cluster refuses spoils its transaction, and the client blames all rows in it. So the batch is halved
/// until the row is alone, and its quarantine record takes its place. Every other failure ends the run, a fence by
/// another relay included: the next run learns from the cluster what became of the transaction.
///
/// Thread-safety: {@link #handleBatch} runs on the engine's thread, {@link #stop} on any.
public final class TransactionForwarder implements Forwarder {
    private final Producer<byte[], byte[]> producer;
    private final Positions positions;
    private final KnownTopics topics;
    private final QuarantineRecords quarantine;
    private final ForwardingListener listener;
    private final Patience patience;
    private final RowMapper mapper;

    /// @param producer its transactions are initialized
    public TransactionForwarder(
            Producer<byte[], byte[]> producer,
            Positions positions,
            RowMapper mapper,
            Topics topics,
            QuarantineRecords quarantine,
            ForwardingListener listener,
            Patience patience) {
        this.producer = producer;
        this.positions = positions;
        this.topics = new KnownTopics(topics, listener, patience);
        this.mapper = mapper;
        this.quarantine = quarantine;
        this.listener = listener;
        this.patience = patience;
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
        var parcels = new ArrayList<Parcel>(events.size());
        for (var event : events) {
            parcels.add(pack(event.record()));
        }
        send(parcels);
        for (var event : events) {
            committer.markProcessed(event);
        }
        committer.markBatchFinished();
        listener.settled();
    }

    /// What is sent for one event.
    private sealed interface Parcel {
        SourceRecord event();

        record Row(SourceRecord event, OutboxRow row, ProducerRecord<byte[], byte[]> record) implements Parcel {}

        record Refused(SourceRecord event, Refusal refusal, ProducerRecord<byte[], byte[]> record) implements Parcel {}

        /// Only the position moves on.
        record Nothing(SourceRecord event) implements Parcel {}
    }

    /// Waits for topics here, while no transaction is open that could time out.
    private Parcel pack(SourceRecord event) throws InterruptedException {
        return switch (mapper.map(event)) {
            case Mapping.Forward(var row, var record) -> {
                listener.pending(row.created());
                yield topics.contains(record.topic())
                        ? new Parcel.Row(event, row, record)
                        : refuse(event, row, Refusal.Reason.UNKNOWN_TOPIC, record.topic() + " does not exist");
            }
            case Mapping.Refuse(var refusal) -> refuse(event, refusal);
            case Mapping.Skip() -> new Parcel.Nothing(event);
        };
    }

    private Parcel refuse(SourceRecord event, OutboxRow row, Refusal.Reason reason, String detail)
            throws InterruptedException {
        return refuse(event, new Refusal(reason, detail, row.columns()));
    }

    private Parcel refuse(SourceRecord event, Refusal refusal) throws InterruptedException {
        RowLog.refused(refusal);
        var record = quarantine.record(refusal);
        return topics.contains(record.topic())
                ? new Parcel.Refused(event, refusal, record)
                : leave(event, refusal, "there is no topic " + record.topic());
    }

    private Parcel leave(SourceRecord event, Refusal refusal, String cause) {
        RowLog.left(refusal, cause);
        listener.quarantined(refusal.reason());
        return new Parcel.Nothing(event);
    }

    private void send(List<Parcel> parcels) throws InterruptedException {
        topics.stopIfAsked();
        try {
            sendTogether(parcels);
        } catch (KafkaException failure) {
            var refused = refusalIn(failure)
                    .orElseThrow(() -> new ForwardingFailedException("the transaction failed: " + failure, failure));
            producer.abortTransaction();
            if (parcels.size() == 1) {
                send(List.of(withoutRefused(parcels.getFirst(), refused)));
            } else {
                send(parcels.subList(0, parcels.size() / 2));
                send(parcels.subList(parcels.size() / 2, parcels.size()));
            }
        }
    }

    private void sendTogether(List<Parcel> parcels) {
        var answers = new ArrayList<Future<RecordMetadata>>(parcels.size());
        producer.beginTransaction();
        var taken = new ArrayList<ProducerRecord<byte[], byte[]>>(parcels.size());
        for (var record : recordsOf(parcels).toList()) {
            var future = producer.send(record);
            answers.add(future);
            if (!future.isDone()) {
                taken.add(record);
            }
        }
        var _ = producer.send(positions.after(parcels.getLast().event(), taken));
        commit(parcels);
        var answer = answers.iterator();
        for (var parcel : parcels) {
            switch (parcel) {
                case Parcel.Row(var _, var row, var _) -> {
                    listener.sent(row);
                    RowLog.forwarded(row, answer.next().resultNow());
                }
                case Parcel.Refused(var _, var refusal, var _) -> {
                    listener.quarantined(refusal.reason());
                    answer.next();
                }
                case Parcel.Nothing _ -> {}
            }
        }
    }

    /// A commit that was not answered is asked for again, which changes nothing if it was done.
    private void commit(List<Parcel> parcels) {
        var waitedSince = Instant.now();
        var beganNs = System.nanoTime();
        while (true) {
            try {
                producer.commitTransaction();
                listener.resumes();
                return;
            } catch (TimeoutException unanswered) {
                topics.stopIfAsked();
                recordsOf(parcels).map(ProducerRecord::topic).distinct().forEach(topics::failIfDeleted);
                listener.waits("the broker has not committed the transaction since " + waitedSince);
                if (System.nanoTime() - beganNs > patience.broker().toNanos()) {
                    throw unanswered;
                }
            }
        }
    }

    private static Stream<ProducerRecord<byte[], byte[]>> recordsOf(List<Parcel> parcels) {
        return parcels.stream().flatMap(parcel -> switch (parcel) {
            case Parcel.Row row -> Stream.of(row.record());
            case Parcel.Refused refused -> Stream.of(refused.record());
            case Parcel.Nothing _ -> Stream.empty();
        });
    }

    /// What the cluster or the client has against a record of the transaction, somewhere down the chain of causes.
    private static Optional<Throwable> refusalIn(KafkaException failure) {
        return Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(cause -> Refusal.reasonOf(cause).isPresent())
                .findFirst();
    }

    private Parcel withoutRefused(Parcel parcel, Throwable cause) throws InterruptedException {
        return switch (parcel) {
            case Parcel.Row(var event, var row, var _) ->
                refuse(event, row, Refusal.reasonOf(cause).orElseThrow(), Objects.toString(cause.getMessage(), ""));
            case Parcel.Refused(var event, var refusal, var record) ->
                quarantine
                        .excerpt(refusal, record)
                        .<Parcel>map(excerpt -> new Parcel.Refused(event, refusal, excerpt))
                        .orElseGet(() -> leave(event, refusal, cause.toString()));
            case Parcel.Nothing(var _) ->
                throw new ForwardingFailedException("the position itself is refused: " + cause, cause);
        };
    }
}
