package io.highwater.outbox.consume.internal.batch;

import io.highwater.outbox.BatchWriter;
import io.highwater.outbox.CurrentMessage;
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
import java.util.Objects;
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

    public String group() {
        return group;
    }

    public Routes routes() {
        return routes;
    }

    /// @throws RecordFailure unless all records have taken effect
    public void handle(List<ConsumerRecord<byte[], byte[]>> records, Invoker invoker) {
        if (records.size() == 1
                || !invoker.sharesTransactions()
                || records.stream().anyMatch(results::containsKey)) {
            handleOneByOne(records, invoker);
            return;
        }
        try {
            handleTogether(records, invoker);
        } catch (RecordFailure.Defect e) {
            handleOneByOne(records, invoker);
        }
    }

    private void handleOneByOne(List<ConsumerRecord<byte[], byte[]>> records, Invoker invoker) {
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
                handleTogether(List.of(record), invoker);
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

    /// A failure names the first record as it was fetched, whatever an interceptor has made of it.
    private void handleTogether(List<ConsumerRecord<byte[], byte[]>> records, Invoker invoker) {
        var first = records.getFirst();
        try {
            invoker.intercept(records, intercepted -> {
                var deliveries = decode(first, intercepted);
                if (records.size() == 1) {
                    executeWithErrorHandler(first, deliveries, invoker);
                } else {
                    execute(first, deliveries, invoker);
                }
            });
        } catch (RecordFailure e) {
            throw e;
        } catch (RuntimeException e) { // A filter or an interceptor can fail for the same reasons as a handler.
            throw failureOf(first, e, context.probe().explains(group, e));
        } catch (StackOverflowError | AssertionError e) { // Unlike other errors, one message can cause them.
            throw new RecordFailure.Defect(first, e);
        }
    }

    private void executeWithErrorHandler(
            ConsumerRecord<byte[], byte[]> record, List<Delivery> deliveries, Invoker invoker) {
        try {
            execute(record, deliveries, invoker);
        } catch (RecordFailure.Defect | RecordFailure.OutageElsewhere e) {
            var errorHandler = invoker.errorHandlerFor(Objects.requireNonNull(e.getCause()));
            execute(record, deliveries, errorHandler.orElseThrow(() -> e));
        }
    }

    private void execute(ConsumerRecord<byte[], byte[]> first, List<Delivery> deliveries, Invoker invoker) {
        if (deliveries.isEmpty()) {
            return;
        }
        var reachedHandlers = new AtomicBoolean();
        try {
            context.transactions().execute(group, "the batch at " + RecordFailure.position(first), transaction -> {
                var open = withoutRepetitions(deliveries);
                reachedHandlers.set(true);
                callHandlers(open, invoker);
            });
        } catch (RuntimeException e) {
            throw failureOf(
                    first,
                    e,
                    reachedHandlers.get() ? context.probe().explains(group, e) : OutageProbe.isUnavailability(e));
        }
        context.outages().up();
    }

    private RecordFailure failureOf(ConsumerRecord<byte[], byte[]> first, RuntimeException thrown, boolean isOutage) {
        if (isOutage) {
            return new RecordFailure.Outage(first, thrown);
        }
        context.outages().up();
        return context.otherServers().explain(thrown)
                ? new RecordFailure.OutageElsewhere(first, thrown)
                : new RecordFailure.Defect(first, thrown);
    }

    private void callHandlers(List<Delivery> deliveries, Invoker invoker) {
        if (deliveries.size() > 1) {
            preparation.accept(deliveries.stream().map(Delivery::payload).toList());
        }
        var listHandler = invoker.listHandler().filter(any -> !deliveries.isEmpty());
        BatchWriter.together(() -> listHandler.ifPresentOrElse(
                handler -> observe(deliveries.getFirst(), invoker, () -> handler.accept(deliveries)),
                () -> deliveries.forEach(delivery -> callHandler(delivery, invoker))));
    }

    /// Notes the messages in the inbox, and leaves out those that it had.
    private List<Delivery> withoutRepetitions(List<Delivery> deliveries) {
        var ids = deliveries.stream()
                .filter(Delivery::once)
                .map(delivery -> Inbox.Identity.of(delivery.envelope()))
                .toList();
        var unknown = context.inbox().acceptAll(group, ids);
        var open = new ArrayList<Delivery>();
        for (var delivery : deliveries) {
            if (!delivery.once() || unknown.remove(Inbox.Identity.of(delivery.envelope()))) {
                open.add(delivery);
            }
        }
        return open;
    }

    private List<Delivery> decode(ConsumerRecord<byte[], byte[]> first, List<ConsumerRecord<byte[], byte[]>> records) {
        try {
            return records.stream().flatMap(record -> decode(record).stream()).toList();
        } catch (RuntimeException | StackOverflowError e) {
            throw new RecordFailure.Defect(first, e);
        }
    }

    private Optional<Delivery> decode(ConsumerRecord<byte[], byte[]> record) {
        var envelope = EnvelopeReader.read(record);
        return routes.find(envelope.topic(), envelope.type())
                .map(route -> new Delivery(record, envelope, route.decode(envelope, context.payloads()), route.once()));
    }

    private void callHandler(Delivery delivery, Invoker invoker) {
        Runnable handling = () -> CurrentMessage.during(delivery.envelope(), () -> invoker.invoke(delivery));
        observe(delivery, invoker, () -> context.logKeys().during(delivery.envelope(), delivery.payload(), handling));
    }

    /// In the trace that the record's headers name.
    private void observe(Delivery delivery, Invoker invoker, Runnable work) {
        KafkaListenerObservation.LISTENER_OBSERVATION
                .observation(
                        invoker.observationConvention(),
                        DefaultKafkaListenerObservationConvention.INSTANCE,
                        () -> new KafkaRecordReceiverContext(delivery.record(), group, group, group, () -> null),
                        context.observations())
                .observe(work);
    }

    private enum Result {
        DONE,
        FAILED
    }
}
