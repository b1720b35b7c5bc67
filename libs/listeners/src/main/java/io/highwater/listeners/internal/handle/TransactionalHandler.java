package io.highwater.listeners.internal.handle;

import io.highwater.listeners.internal.decode.Delivery;
import io.highwater.listeners.internal.decode.RecordDecoder;
import io.highwater.listeners.internal.readmodel.ReplayBegunException;
import io.highwater.listeners.internal.retry.Causes;
import io.highwater.listeners.internal.retry.OtherServers;
import io.highwater.listeners.internal.retry.RecordFailure;
import io.highwater.listeners.internal.retry.RecordFailure.Kind;
import io.highwater.listeners.internal.retry.RetryPolicy;
import io.highwater.listeners.internal.retry.ServerUnavailableException;
import io.highwater.listeners.internal.transaction.HandlerTransaction;
import io.highwater.listeners.internal.transaction.SharedTransaction;
import io.highwater.outbox.Inbox;
import io.highwater.outbox.internal.message.CurrentMessage;
import io.highwater.outbox.internal.outage.Failure;
import io.micrometer.observation.Observation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.support.micrometer.KafkaListenerObservation;
import org.springframework.kafka.support.micrometer.KafkaListenerObservation.DefaultKafkaListenerObservationConvention;
import org.springframework.kafka.support.micrometer.KafkaRecordReceiverContext;

/// Handles a record in one transaction, which covers its inbox row, its handler and its outbox appends. A listener that
/// asks for batches gets one such transaction for several records. A handler that declares `NOT_SUPPORTED` runs between
/// two transactions: one that looks into the inbox, and one that writes it.
///
/// Thread-safety: any thread.
///
/// @param group the consumer group, under whose name the inbox stores the handled messages
public record TransactionalHandler(
        String group,
        RecordDecoder decoder,
        HandlerContext context,
        RetryPolicy policy,
        Optional<Consumer<List<Object>>> preparation) {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionalHandler.class);

    /// Whether the listener asks for batches, by taking a list or by preparing them.
    public boolean takesBatches(Invoker invoker) {
        return invoker.listHandler().isPresent() || (preparation.isPresent() && invoker.allowsBatches());
    }

    /// @param fetched one record, unless the listener [#takesBatches]
    /// @return whether a handler was called
    /// @throws RecordFailure if the records have not taken effect
    public boolean handle(List<ConsumerRecord<byte[], byte[]>> fetched, Invoker invoker, InboxCheck check) {
        try {
            return attempt(fetched, invoker, check);
        } catch (RecordFailure failure) {
            throw check.noted(failure);
        }
    }

    private boolean attempt(List<ConsumerRecord<byte[], byte[]>> fetched, Invoker invoker, InboxCheck check) {
        var wasCalled = new AtomicBoolean();
        try {
            var records = withoutWithdrawals(fetched);
            if (records.isEmpty()) {
                return false;
            }
            decoder.assignIds(records);
            invoker.intercept(records, intercepted -> {
                var unknown = new ArrayList<ConsumerRecord<byte[], byte[]>>();
                var deliveries = decode(intercepted, unknown::add);
                wasCalled.set(
                        records.size() == 1
                                ? executeWithErrorHandler(deliveries, invoker, check)
                                : execute(deliveries, invoker, check));
                unknown.forEach(record -> context.skipped().unknownType(group, record));
            });
            return wasCalled.get();
        } catch (RecordFailure e) {
            throw e;
        } catch (ServerUnavailableException e) {
            throw new RecordFailure(Kind.OUTAGE, e);
        } catch (RuntimeException e) { // A filter or an interceptor can fail for the same reasons as a handler.
            throw explain(e);
        } catch (Exception | StackOverflowError | AssertionError e) {
            // A single message can cause these errors, and a callback in Kotlin can throw a checked exception.
            throw new RecordFailure(Kind.DEFECT, e);
        }
    }

    /// Returns the name under which the inbox would know a record, or empty if it would not.
    ///
    /// @throws ServerUnavailableException if that needs a server that is down
    public Optional<Inbox.Identity> identityOf(ConsumerRecord<byte[], byte[]> record) {
        try {
            decoder.assignIds(List.of(record));
            return decoder.decode(record)
                    .filter(Delivery::once)
                    .map(delivery -> Inbox.Identity.of(delivery.envelope()));
        } catch (ServerUnavailableException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            return Optional.empty(); // It cannot be decoded, so it has not been handled.
        }
    }

    /// Stores the withdrawals among these records, each in a transaction of its own, and returns the other records.
    private List<ConsumerRecord<byte[], byte[]>> withoutWithdrawals(List<ConsumerRecord<byte[], byte[]>> records) {
        var others = new ArrayList<ConsumerRecord<byte[], byte[]>>();
        for (var record : records) {
            SagaCommands.withdrawnBy(record)
                    .ifPresentOrElse(
                            id -> context.transactions()
                                    .execute(
                                            group,
                                            "the withdrawal at " + RecordFailure.position(record),
                                            _ -> context.commands().withdraw(group, record, id)),
                            () -> others.add(record));
        }
        return others;
    }

    private List<Delivery> decode(
            List<ConsumerRecord<byte[], byte[]>> records, Consumer<ConsumerRecord<byte[], byte[]>> onUnknownType) {
        try {
            var deliveries = new ArrayList<Delivery>();
            for (var record : records) {
                decoder.decode(record).ifPresentOrElse(deliveries::add, () -> onUnknownType.accept(record));
            }
            return deliveries;
        } catch (ServerUnavailableException e) {
            throw new RecordFailure(Kind.OUTAGE, e);
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            throw new RecordFailure(Kind.DEFECT, e);
        }
    }

    private boolean executeWithErrorHandler(List<Delivery> deliveries, Invoker invoker, InboxCheck check) {
        try {
            return execute(deliveries, invoker, check);
        } catch (RecordFailure e) {
            // An error handler that only logs would discard every message that meets an outage or a conflict.
            var errorHandler = invoker.errorHandlerFor(Objects.requireNonNull(e.getCause()))
                    .filter(_ -> !e.isOutage() && !Failure.isSerializationFailure(e));
            execute(deliveries, errorHandler.orElseThrow(() -> e), check);
            return false;
        }
    }

    /// Returns whether any of the deliveries was new.
    private boolean execute(List<Delivery> deliveries, Invoker invoker, InboxCheck check) {
        if (deliveries.isEmpty()) {
            return false;
        }
        var admitted = inTransaction(deliveries, invoker, check);
        context.outages().up();
        if (admitted.isMixed()) {
            var wasAnyNew = false;
            for (var part : admitted.split()) {
                wasAnyNew |= execute(part, invoker, check);
            }
            return wasAnyNew;
        }
        context.skipped().count(group, admitted);
        return !admitted.open.isEmpty();
    }

    /// Calls the handlers of the admitted messages, unless those are mixed.
    private Admitted inTransaction(List<Delivery> deliveries, Invoker invoker, InboxCheck check) {
        var first = deliveries.getFirst();
        var transaction = invoker.transactionOf(first).orElseGet(context.transactions()::byDefault);
        var subject =
                deliveries.size() == 1 ? subjectOf(first) : "the batch at " + RecordFailure.position(first.record());
        var admitted = new AtomicReference<>(new Admitted(false));
        Supplier<Admitted> sorted = () -> Objects.requireNonNull(admitted.get());
        var reachedHandlers = new AtomicBoolean();
        Runnable work = () -> {
            context.transactions().execute(transaction, group, subject, status -> {
                admitted.set(check.admit(deliveries));
                if (transaction.enclosesHandler() && !sorted.get().isMixed()) {
                    reachedHandlers.set(true);
                    context.transactions().beginHandler(subject);
                    callHandlers(sorted.get().open, deliveries.size() > 1, invoker);
                } else if (!sorted.get().open.isEmpty()) {
                    status.setRollbackOnly(); // The inbox row must not exist before the handler has succeeded.
                }
            });
            if (!transaction.enclosesHandler() && !sorted.get().open.isEmpty()) {
                reachedHandlers.set(true);
                callWithoutTransaction(first, transaction, invoker);
            }
        };
        try {
            check.prepare(deliveries);
            CurrentMessage.duringTransaction(
                    () -> sorted.get().isReplayed(), () -> inScopeOf(deliveries, invoker, work));
            return sorted.get();
        } catch (ReplayBegunException e) {
            throw new RecordFailure(Kind.RESET, e);
        } catch (RuntimeException e) {
            if (reachedHandlers.get()) {
                throw explain(e);
            }
            if (e instanceof RecordFailure judged) {
                throw judged;
            }
            throw e instanceof ServerUnavailableException
                    ? new RecordFailure(Kind.OUTAGE, e)
                    : failureOf(e, OutageProbe.isUnavailability(e));
        }
    }

    /// Classifies an exception of the application's code. It probes the servers, so it must not be in a transaction.
    public RecordFailure explain(RuntimeException thrown) {
        return failureOf(thrown, context.probe().explains(group, thrown));
    }

    private RecordFailure failureOf(RuntimeException thrown, boolean isOwnOutage) {
        if (isOwnOutage) {
            return new RecordFailure(Kind.OWN_OUTAGE, thrown);
        }
        context.outages().up();
        if (policy.isOutage(thrown)) {
            return new RecordFailure(Kind.OUTAGE, thrown);
        }
        var isLikely = context.waitsForOtherServers() && policy.isRetryable(thrown) && OtherServers.seemDown(thrown);
        return new RecordFailure(isLikely ? Kind.LIKELY_OUTAGE : Kind.DEFECT, thrown);
    }

    private void callHandlers(List<Delivery> deliveries, boolean isBatch, Invoker invoker) {
        if (deliveries.isEmpty()) {
            return;
        }
        if (deliveries.size() > 1) {
            preparation.ifPresent(
                    it -> it.accept(deliveries.stream().map(Delivery::payload).toList()));
        }
        var listHandler = invoker.listHandler();
        if (listHandler.isPresent()) {
            listHandler.get().accept(deliveries);
        } else if (isBatch) {
            var transaction = SharedTransaction.begin();
            deliveries.forEach(delivery -> callInBatch(delivery, invoker, transaction));
        } else {
            callInTransaction(deliveries.getFirst(), invoker);
        }
    }

    private String consumer() {
        return context.tenants().tenancy().current().qualify(group);
    }

    private void callInTransaction(Delivery delivery, Invoker invoker) {
        new OpenMessage(
                        consumer(),
                        delivery.envelope(),
                        null,
                        context.transactions().timeout())
                .during(() -> invoker.invoke(delivery));
    }

    /// Calls the handler, and then stores the inbox row unless the handler has done so with its own work.
    private void callWithoutTransaction(Delivery delivery, HandlerTransaction transaction, Invoker invoker) {
        var subject = subjectOf(delivery);
        var message = new OpenMessage(
                consumer(),
                delivery.envelope(),
                work -> context.transactions()
                        .execute(
                                transaction,
                                group,
                                subject,
                                _ -> work.accept(
                                        !delivery.once() || context.inbox().accept(group, delivery.envelope()))),
                context.transactions().timeout());
        try {
            context.transactions().timeout().run(group, subject, () -> message.during(() -> invoker.invoke(delivery)));
        } catch (RuntimeException e) {
            if (!message.isCommitted()) {
                throw e;
            }
            LOG.error(
                    "the handler of {} in the group {} failed after its commit, so it is not retried",
                    subject,
                    group,
                    e);
        }
        if (!message.isCommitted()) {
            message.commitWith(() -> {});
        }
    }

    void callInBatch(Delivery delivery, Invoker invoker, SharedTransaction transaction) {
        var subject = subjectOf(delivery);
        var observation = observationOf(delivery, invoker);
        Executor callbackScope = callback -> {
            context.transactions().restartTimeout(subject);
            observation.scoped(() -> withCurrent(delivery, callback));
        };
        context.transactions().beginHandler(subject);
        observe(
                observation,
                () -> withCurrent(delivery, () -> {
                    callInTransaction(delivery, invoker);
                    transaction.endHandler(subject + " in the group " + group, callbackScope);
                }));
    }

    /// Runs a transaction in the trace of its message, and with that as the current one, which the callbacks around
    /// the commit need too. In a prepared batch, each handler gets its own scope instead.
    private void inScopeOf(List<Delivery> deliveries, Invoker invoker, Runnable transaction) {
        var first = deliveries.getFirst();
        if (invoker.listHandler().isPresent()) {
            observe(observationOf(first, invoker), () -> CurrentMessage.duringList(transaction));
        } else if (deliveries.size() == 1) {
            observe(observationOf(first, invoker), () -> withCurrent(first, transaction));
        } else {
            transaction.run();
        }
    }

    void withCurrent(Delivery delivery, Runnable work) {
        context.logKeys()
                .during(
                        delivery.envelope(),
                        delivery.payload(),
                        () -> CurrentMessage.during(delivery.envelope(), work));
    }

    /// Creates an observation that continues the trace in the record's headers.
    private Observation observationOf(Delivery delivery, Invoker invoker) {
        return KafkaListenerObservation.LISTENER_OBSERVATION.observation(
                invoker.observationConvention(),
                DefaultKafkaListenerObservationConvention.INSTANCE,
                () -> new KafkaRecordReceiverContext(delivery.unwrapped(), group, group, group, () -> null),
                context.observations());
    }

    /// Runs `work` in the observation, whose error is the handler's own exception instead of the adapter's wrapper.
    private static void observe(Observation observation, Runnable work) {
        var scope = observation.start().openScope();
        try {
            work.run();
        } catch (RuntimeException | Error e) {
            observation.error(Causes.causeOf(e));
            throw e;
        } finally {
            scope.close();
            observation.stop();
        }
    }

    static String subjectOf(Delivery delivery) {
        return "the message at " + RecordFailure.position(delivery.record());
    }
}
