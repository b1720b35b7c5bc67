package io.highwater.outbox.consume.internal.batch;

import io.highwater.outbox.BatchWriter;
import io.highwater.outbox.CurrentMessage;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.EnvelopeReader;
import io.highwater.outbox.Inbox;
import io.highwater.outbox.PayloadReader;
import io.highwater.outbox.consume.internal.failure.DependencyOutages;
import io.highwater.outbox.consume.internal.failure.OutageProbe;
import io.highwater.outbox.consume.internal.failure.RecordFailure;
import io.highwater.outbox.consume.internal.retry.RecordKey;
import io.highwater.outbox.consume.internal.transaction.ListenerTransactions;
import io.highwater.outbox.outage.OutageLog;
import io.micrometer.observation.ObservationRegistry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.support.micrometer.KafkaListenerObservation;
import org.springframework.kafka.support.micrometer.KafkaListenerObservation.DefaultKafkaListenerObservationConvention;
import org.springframework.kafka.support.micrometer.KafkaRecordReceiverContext;

/// Handles what a consumer has polled in one transaction: inbox, handlers, and what they append to the outbox. The
/// more is waiting, the less each message costs.
///
/// When that fails, each record gets a transaction of its own. Those that succeed are done, also behind one that does
/// not; only records of the same key wait for it. The failures go to the container's error handler, which has the
/// rest delivered again.
///
/// Thread-safety: any thread; the records of a partition are handled by one at a time.
public final class BatchHandler {

    private final String group;
    private final Routes routes;
    private final Context context;
    private final Consumer<List<Object>> preparation;

    /// What came of records that had a transaction of their own, for as long as the container retains them. A record
    /// that is fetched again is another object, and is left to the inbox.
    private final Map<ConsumerRecord<?, ?>, Result> results = Collections.synchronizedMap(new WeakHashMap<>());

    /// @param group the consumer group, under whose name the inbox remembers what was handled
    public BatchHandler(String group, Routes routes, Context context, Consumer<List<Object>> preparation) {
        this.group = group;
        this.routes = routes;
        this.context = context;
        this.preparation = preparation;
    }

    /// What all listeners of a service share.
    public record Context(
            PayloadReader payloads,
            Inbox inbox,
            ListenerTransactions transactions,
            OutageProbe probe,
            OutageLog outages,
            DependencyOutages otherServers,
            ObservationRegistry observations,
            MessageMdc logKeys) {}

    /// Calls the method or the lambda for a message.
    @FunctionalInterface
    public interface Call {
        void handle(ConsumerRecord<byte[], byte[]> record, Object message, Envelope envelope);
    }

    public String group() {
        return group;
    }

    public Routes routes() {
        return routes;
    }

    /// @throws RecordFailure unless all records have taken effect
    public void handle(List<ConsumerRecord<byte[], byte[]>> records, Call call) {
        if (records.size() == 1 || records.stream().anyMatch(results::containsKey)) {
            handleOneByOne(records, call);
            return;
        }
        try {
            handleTogether(records, call);
        } catch (RecordFailure.Defect e) {
            handleOneByOne(records, call);
        }
    }

    private void handleOneByOne(List<ConsumerRecord<byte[], byte[]>> records, Call call) {
        var waiting = new HashSet<RecordKey>();
        var defects = new ArrayList<RecordFailure.Defect>();
        for (var record : records) {
            var key = RecordKey.of(record);
            // Spring's error handlers count only the attempts of the first failure, so the next one waits for its turn.
            if (!defects.isEmpty() && results.get(record) == Result.FAILED) {
                waiting.add(key);
            }
            if (waiting.contains(key) || results.get(record) == Result.DONE) {
                continue;
            }
            try {
                handleTogether(List.of(record), call);
                results.put(record, Result.DONE);
            } catch (RecordFailure.Outage e) {
                if (defects.isEmpty()) {
                    throw e;
                }
                break;
            } catch (RecordFailure.Defect e) {
                defects.add(e);
                results.put(record, Result.FAILED);
                waiting.add(key);
            }
        }
        if (!defects.isEmpty()) {
            throw RecordFailure.Defect.ofBatch(
                    defects,
                    records.stream()
                            .filter(record -> results.get(record) != Result.DONE)
                            .toList());
        }
    }

    /// Ends an outage without a message, if the database answers. Returns whether it does.
    boolean recover() {
        if (context.probe().databaseIsDown(group)) {
            return false;
        }
        context.outages().up();
        return true;
    }

    private void handleTogether(List<ConsumerRecord<byte[], byte[]>> records, Call call) {
        var first = records.getFirst();
        var messages = decode(records);
        if (messages.isEmpty()) {
            return;
        }
        var reachedHandlers = new AtomicBoolean();
        try {
            context.transactions().execute(group, "the batch at " + RecordFailure.position(first), transaction -> {
                var open = withoutRepetitions(messages);
                reachedHandlers.set(true);
                callHandlers(open, call);
            });
        } catch (RuntimeException e) {
            if (reachedHandlers.get() ? context.probe().explains(group, e) : OutageProbe.isUnavailability(e)) {
                throw new RecordFailure.Outage(first, e);
            }
            context.outages().up();
            if (context.otherServers().explain(e)) {
                throw new RecordFailure.OutageElsewhere(first, e);
            }
            throw new RecordFailure.Defect(first, e);
        } catch (StackOverflowError | AssertionError e) { // Unlike other errors, one message can cause them.
            throw new RecordFailure.Defect(first, e);
        }
        context.outages().up();
    }

    private void callHandlers(List<Message> messages, Call call) {
        if (messages.size() > 1) {
            preparation.accept(messages.stream().map(Message::payload).toList());
        }
        BatchWriter.together(() -> messages.forEach(message -> handle(message, call)));
    }

    /// Notes the messages in the inbox, and leaves out those that it had.
    private List<Message> withoutRepetitions(List<Message> messages) {
        var ids = messages.stream().filter(Message::once).map(Message::id).toList();
        var unknown = context.inbox().acceptAll(group, ids);
        var open = new ArrayList<Message>();
        for (var message : messages) {
            if (!message.once() || unknown.remove(message.id())) {
                open.add(message);
            }
        }
        return open;
    }

    private List<Message> decode(List<ConsumerRecord<byte[], byte[]>> records) {
        try {
            return records.stream().flatMap(record -> decode(record).stream()).toList();
        } catch (RuntimeException | StackOverflowError e) {
            throw new RecordFailure.Defect(records.getFirst(), e);
        }
    }

    private Optional<Message> decode(ConsumerRecord<byte[], byte[]> record) {
        var envelope = EnvelopeReader.read(record);
        return routes.find(envelope.topic(), envelope.type())
                .map(route -> new Message(record, envelope, payloadOf(envelope, route.type()), route.once()));
    }

    private Object payloadOf(Envelope envelope, Class<?> type) {
        return type.equals(Envelope.class) ? envelope : context.payloads().read(envelope, type);
    }

    /// In the trace that the record's headers name.
    private void handle(Message message, Call call) {
        Runnable handling = () -> CurrentMessage.during(
                message.envelope(), () -> call.handle(message.record(), message.payload(), message.envelope()));
        KafkaListenerObservation.LISTENER_OBSERVATION
                .observation(
                        null,
                        DefaultKafkaListenerObservationConvention.INSTANCE,
                        () -> new KafkaRecordReceiverContext(message.record(), group, group, group, () -> null),
                        context.observations())
                .observe(() -> context.logKeys().during(message.envelope(), message.payload(), handling));
    }

    private record Message(ConsumerRecord<byte[], byte[]> record, Envelope envelope, Object payload, boolean once) {
        Inbox.Identity id() {
            return Inbox.Identity.of(envelope);
        }
    }

    private enum Result {
        DONE,
        FAILED
    }
}
