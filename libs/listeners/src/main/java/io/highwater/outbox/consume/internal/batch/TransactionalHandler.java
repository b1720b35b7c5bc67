package io.highwater.outbox.consume.internal.batch;

import io.highwater.outbox.BatchWriter;
import io.highwater.outbox.CurrentMessage;
import io.highwater.outbox.Inbox;
import io.highwater.outbox.consume.internal.failure.OutageProbe;
import io.highwater.outbox.consume.internal.failure.RecordFailure;
import io.highwater.outbox.consume.internal.failure.RetryPolicy;
import io.highwater.outbox.consume.internal.failure.ServerUnavailableException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.support.micrometer.KafkaListenerObservation;
import org.springframework.kafka.support.micrometer.KafkaListenerObservation.DefaultKafkaListenerObservationConvention;
import org.springframework.kafka.support.micrometer.KafkaRecordReceiverContext;

/// Handles records in one transaction, which covers the inbox, the handlers and their outbox appends.
///
/// Thread-safety: any thread.
///
/// @param group the consumer group, under whose name the inbox stores the handled messages
public record TransactionalHandler(
        String group,
        RecordDecoder decoder,
        BatchHandler.Context context,
        RetryPolicy policy,
        Optional<Consumer<List<Object>>> preparation) {
    /// @throws RecordFailure for the first record, if the cluster does not respond
    void assignIds(List<ConsumerRecord<byte[], byte[]>> records) {
        try {
            decoder.assignIds(records);
        } catch (ServerUnavailableException e) {
            throw new RecordFailure.OutageElsewhere(records.getFirst(), e);
        }
    }

    /// Handles records in order, and returns how many are finished, which is at least one.
    ///
    /// @throws RecordFailure for the first record as it was fetched, even if an interceptor has replaced it
    int handle(List<ConsumerRecord<byte[], byte[]>> records, Invoker invoker, BatchLimit limit) {
        var first = records.getFirst();
        var unhandled = new ArrayList<Delivery>();
        try {
            invoker.intercept(records, intercepted -> {
                var deliveries = decode(first, intercepted);
                if (records.size() == 1) {
                    executeWithErrorHandler(first, deliveries, invoker, limit);
                } else {
                    unhandled.addAll(execute(first, deliveries, invoker, limit));
                }
            });
            return unhandled.isEmpty()
                    ? records.size()
                    : records.indexOf(unhandled.getFirst().record());
        } catch (RecordFailure e) {
            throw e;
        } catch (ServerUnavailableException e) {
            throw new RecordFailure.OutageElsewhere(first, e);
        } catch (RuntimeException e) { // A filter or an interceptor can fail for the same reasons as a handler.
            throw failureOf(first, e, context.probe().explains(group, e));
        } catch (StackOverflowError | AssertionError e) { // Unlike other errors, a single message can cause these.
            throw new RecordFailure.Defect(first, e);
        }
    }

    private void executeWithErrorHandler(
            ConsumerRecord<byte[], byte[]> record, List<Delivery> deliveries, Invoker invoker, BatchLimit limit) {
        try {
            execute(record, deliveries, invoker, limit);
        } catch (RecordFailure.Defect | RecordFailure.OutageElsewhere e) {
            var errorHandler = invoker.errorHandlerFor(Objects.requireNonNull(e.getCause()));
            execute(record, deliveries, errorHandler.orElseThrow(() -> e), limit);
        }
    }

    /// Runs the transaction, and returns the deliveries that were not handled because of the limit.
    private List<Delivery> execute(
            ConsumerRecord<byte[], byte[]> first, List<Delivery> deliveries, Invoker invoker, BatchLimit limit) {
        if (deliveries.isEmpty()) {
            return List.of();
        }
        var unhandled = new ArrayList<Delivery>();
        var reachedHandlers = new AtomicBoolean();
        try {
            context.transactions().execute(group, "the batch at " + RecordFailure.position(first), transaction -> {
                var open = withoutRepetitions(deliveries);
                reachedHandlers.set(true);
                unhandled.addAll(callHandlers(open, invoker, limit));
                context.inbox().forgetAll(group, identitiesOf(unhandled));
            });
        } catch (RuntimeException e) {
            throw failureOf(
                    first,
                    e,
                    reachedHandlers.get() ? context.probe().explains(group, e) : OutageProbe.isUnavailability(e));
        }
        context.outages().up();
        return unhandled;
    }

    private RecordFailure failureOf(ConsumerRecord<byte[], byte[]> first, RuntimeException thrown, boolean isOutage) {
        if (isOutage) {
            return new RecordFailure.Outage(first, thrown);
        }
        context.outages().up();
        return policy.isOutage(thrown)
                        || (policy.isRetryable(thrown) && context.otherServers().explain(thrown))
                ? new RecordFailure.OutageElsewhere(first, thrown)
                : new RecordFailure.Defect(first, thrown);
    }

    private Collection<Delivery> callHandlers(List<Delivery> deliveries, Invoker invoker, BatchLimit limit) {
        if (deliveries.size() > 1) {
            preparation.ifPresent(
                    it -> it.accept(deliveries.stream().map(Delivery::payload).toList()));
        }
        var listHandler = invoker.listHandler().filter(any -> !deliveries.isEmpty());
        if (listHandler.isPresent()) {
            BatchWriter.together(() -> observe(
                    deliveries.getFirst(), invoker, () -> listHandler.get().accept(deliveries)));
            return List.of();
        }
        var unhandled = new ArrayDeque<>(deliveries);
        BatchWriter.together(() -> {
            for (var index = 0; !unhandled.isEmpty(); index++) {
                var next = unhandled.element();
                if (!limit.allowsHandler(index, invoker.mayDefer(next.record()))) {
                    break;
                }
                callHandler(unhandled.remove(), invoker);
            }
        });
        return unhandled;
    }

    private static List<Inbox.Identity> identitiesOf(List<Delivery> deliveries) {
        return deliveries.stream()
                .filter(Delivery::once)
                .map(delivery -> Inbox.Identity.of(delivery.envelope()))
                .toList();
    }

    /// Inserts the inbox rows, and returns the deliveries without the duplicates.
    private List<Delivery> withoutRepetitions(List<Delivery> deliveries) {
        var unknown = context.inbox().acceptAll(group, identitiesOf(deliveries));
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
            return records.stream()
                    .flatMap(record -> decoder.decode(record).stream())
                    .toList();
        } catch (ServerUnavailableException e) {
            throw new RecordFailure.OutageElsewhere(first, e);
        } catch (RuntimeException | StackOverflowError e) {
            throw new RecordFailure.Defect(first, e);
        }
    }

    private void callHandler(Delivery delivery, Invoker invoker) {
        context.transactions().beginHandler("the message at " + RecordFailure.position(delivery.record()));
        Runnable handling = () -> CurrentMessage.during(delivery.envelope(), () -> invoker.invoke(delivery));
        observe(delivery, invoker, () -> context.logKeys().during(delivery.envelope(), delivery.payload(), handling));
    }

    /// Runs `work` in an observation that continues the trace in the record's headers.
    private void observe(Delivery delivery, Invoker invoker, Runnable work) {
        KafkaListenerObservation.LISTENER_OBSERVATION
                .observation(
                        invoker.observationConvention(),
                        DefaultKafkaListenerObservationConvention.INSTANCE,
                        () -> new KafkaRecordReceiverContext(delivery.unwrapped(), group, group, group, () -> null),
                        context.observations())
                .observe(work);
    }
}
