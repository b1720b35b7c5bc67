package io.highwater.saga.internal.messaging;

import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.LogText;
import io.highwater.outbox.UndecodableMessageException;
import io.highwater.saga.Sagas;
import io.highwater.saga.engine.AmbiguousReplyException;
import io.highwater.saga.engine.Input;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.SagaEvent;
import io.highwater.saga.engine.SagaEvent.CancelRequested;
import io.highwater.saga.engine.SagaEvent.Replied;
import io.highwater.saga.internal.execution.BusinessKeys;
import io.highwater.saga.internal.execution.SagaExecutor;
import io.highwater.saga.internal.execution.SagaInputQueue;
import io.highwater.saga.internal.registry.SagaDefinitionRegistry;
import io.highwater.saga.internal.store.ParkedInput;
import io.highwater.saga.internal.store.ParkedInput.Address;
import io.highwater.saga.internal.store.ParkedInput.Kind;
import io.highwater.saga.store.StoredSaga;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionOperations;

/// Finds the sagas that a message starts, cancels or replies to. A message for a missing saga is parked: the start may
/// be unread in another partition, and PostgreSQL shows a commit to the relay before other sessions see it. A
/// message for several sagas is parked too, so that each takes it in a transaction of its own.
///
/// Thread-safety: any thread, inside a transaction.
public final class SagaMessageRouter {
    private static final Logger LOG = LoggerFactory.getLogger(SagaMessageRouter.class);

    private final SagaDefinitionRegistry definitions;
    private final Sagas sagas;
    private final SagaInputQueue inputQueue;
    private final SagaExecutor executor;
    private final TransactionOperations newTransactions;

    /// @param newTransactions begins a transaction even in a callback after the commit
    public SagaMessageRouter(
            SagaDefinitionRegistry definitions,
            Sagas sagas,
            SagaInputQueue inputQueue,
            SagaExecutor executor,
            TransactionOperations newTransactions) {
        this.executor = executor;
        this.definitions = definitions;
        this.sagas = sagas;
        this.inputQueue = inputQueue;
        this.newTransactions = newTransactions;
    }

    /// @param number the message's sequence number among the parked inputs
    /// @param sagaTypes selects the saga types to which the message is routed
    record Received(Object message, Envelope envelope, long number, Predicate<String> sagaTypes) {
        boolean isFor(Address address) {
            return address.sagaId() != null || sagaTypes.test(address.type());
        }
    }

    /// A saga that this transaction has locked, and what the message means to it.
    private record Recipient(StoredSaga saga, SagaEvent event, Function<Address, ParkedInput> toPark) {
        boolean isRunning() {
            return !saga.state().hasEnded();
        }
    }

    /// Routes a message, and returns the types of the existing sagas that it addresses as a reply.
    Set<String> route(Received received) {
        // Deduplicated by address: several versions yield the same input, and several types may name one saga.
        var starts = new LinkedHashMap<Address, Object>();
        var cancels = new LinkedHashMap<Address, CancelRequested>();
        var replies = new LinkedHashSet<Address>();
        for (var definition : definitions.all()) {
            var type = definition.type();
            for (var input : definition.inputs(
                    received.envelope().topic(), received.envelope().key(), received.message())) {
                switch (input) {
                    case Input.Start(var key, var data)
                    when isNewest(definition) -> starts.putIfAbsent(Address.of(type, key), data);
                    case Input.Start _ -> {}
                    case Input.Cancel(var key, var reason, var operator) ->
                        cancels.putIfAbsent(Address.of(type, key), new CancelRequested(reason, operator));
                    case Input.ReplyAbout(var key) -> replies.add(Address.of(type, key));
                    case Input.ReplyTo(var sagaId) -> replies.add(Address.of(sagaId));
                }
            }
        }
        starts.keySet().removeIf(address -> !received.isFor(address));
        cancels.keySet().removeIf(address -> !received.isFor(address));
        var recipients = new ArrayList<Recipient>();
        var reached = reply(received, replies, starts.keySet(), recipients);
        cancels.forEach((address, request) -> cancel(address, request, starts.keySet(), recipients));
        Runnable start = () -> start(starts, !replies.isEmpty() || !cancels.isEmpty());
        // A message that was parked before keeps its place, because parking it again would let later inputs pass.
        if (received.number() == SagaInputQueue.LATEST && movesSeveral(recipients, starts.keySet())) {
            start.run(); // It comes first, because a repeated start would deliver the inputs that are parked next.
            recipients.forEach(this::deliverApart);
        } else {
            recipients.forEach(recipient -> deliver(recipient, recipients.size() == 1, received.number()));
            start.run();
        }
        return reached;
    }

    /// Starts sagas. A message whose data would reach no saga is refused, so that it becomes a dead letter.
    ///
    /// @param hasOtherUse whether the message is also a reply or a cancellation
    private void start(Map<Address, Object> starts, boolean hasOtherUse) {
        var unused = new ArrayList<Address>();
        starts.forEach((address, data) -> {
            var result = sagas.startIfAbsent(address.type(), address.businessKey(), data);
            if (!result.started() && !executor.startedWith(result.sagaId(), data)) {
                unused.add(address);
            }
        });
        if (!hasOtherUse && !unused.isEmpty() && unused.size() == starts.size()) {
            throw new UndecodableMessageException(
                    "the message starts nothing, because the saga %s has started with other data"
                            .formatted(unused.getFirst()));
        }
    }

    private boolean isNewest(SagaDefinition<?> definition) {
        return definitions.newest(definition.type()).version() == definition.version();
    }

    /// Routes a reply. If sagas of several types share its business key, it goes to the saga whose command it
    /// names, and to those that have a wait for it.
    ///
    /// @param started the sagas that this message starts, for which it is not parked as a reply
    /// @param recipients gets the sagas that are to take the reply
    private Set<String> reply(
            Received received, Set<Address> addresses, Set<Address> started, List<Recipient> recipients) {
        var reply = SagaInputQueue.replied(received.message(), received.envelope());
        var found = new LinkedHashMap<UUID, StoredSaga>();
        var busy = new HashSet<UUID>();
        var missing = new ArrayList<Address>();
        for (var address : addresses) {
            var inLocalStep = inputQueue.findLockedInLocalStep(address);
            inLocalStep.ifPresent(saga -> busy.add(saga.id()));
            inLocalStep
                    .or(() -> inputQueue.lock(address))
                    .map(saga -> address.sagaId() == null ? orPredecessor(saga, reply) : saga)
                    .ifPresentOrElse(saga -> found.put(saga.id(), saga), () -> missing.add(address));
        }
        // If several sagas are missing, the causation id later identifies the one that sent the command.
        var mayNameOne = !reply.causedBy().equals(Replied.UNSTATED)
                && missing.stream().filter(it -> it.sagaId() == null).count() > 1;
        for (var address : missing) {
            if (received.isFor(address) && !started.contains(address)) {
                var isShared =
                        (!found.isEmpty() || mayNameOne) && !definitions.isSignal(address.type(), reply.message());
                var outcome =
                        park(new ParkedInput(isShared ? Kind.SHARED_REPLY : Kind.REPLY, address, received.envelope()));
                var saga = LogText.of(address);
                (found.isEmpty() ? LOG.atWarn() : LOG.atDebug())
                        .addKeyValue("for", saga)
                        .log("{} for an unknown saga: {}; {}", reply.name(), saga, outcome);
            }
        }
        recipients.addAll(recipientsAmong(found.values(), received, reply, busy));
        return found.values().stream().map(StoredSaga::type).collect(Collectors.toSet());
    }

    private StoredSaga orPredecessor(StoredSaga saga, Replied reply) {
        return inputQueue
                .predecessorAskedFor(reply, saga)
                .flatMap(inputQueue::lock)
                .orElse(saga);
    }

    /// @param busy the ids of the sagas that are locked in a local step, for which the reply is parked at once
    private List<Recipient> recipientsAmong(
            Collection<StoredSaga> found, Received received, Replied reply, Set<UUID> busy) {
        Function<Address, ParkedInput> toPark = to -> new ParkedInput(Kind.REPLY, to, received.envelope());
        var hasAsker = found.size() > 1 && found.stream().anyMatch(saga -> hasAsked(saga, reply));
        var recipients = new ArrayList<Recipient>();
        for (var saga : found) {
            if (received.sagaTypes().test(saga.type())
                    && (!hasAsker || hasAsked(saga, reply) || definitions.isSignal(saga.type(), reply.message()))) {
                if (busy.contains(saga.id())) {
                    inputQueue.park(toPark.apply(Address.of(saga.id())));
                } else {
                    recipients.add(new Recipient(saga, reply, toPark));
                }
            }
        }
        return recipients;
    }

    private static boolean hasAsked(StoredSaga saga, Replied reply) {
        return saga.state().hasCommand(saga.id(), reply.causedBy());
    }

    /// @param started the sagas that this message starts, for which it is not parked as a cancellation
    /// @param recipients gets the saga if it is to take the cancellation
    private void cancel(Address address, CancelRequested request, Set<Address> started, List<Recipient> recipients) {
        if (inputQueue.findLockedInLocalStep(address).isPresent()) {
            inputQueue.park(ParkedInput.cancellation(address, request));
            return;
        }
        var saga = inputQueue.lock(address);
        if (saga.isPresent()) {
            recipients.add(new Recipient(saga.get(), request, to -> ParkedInput.cancellation(to, request)));
        } else if (!started.contains(address)) {
            var outcome = park(ParkedInput.cancellation(address, request));
            LOG.atWarn().log("a request to cancel {}, which has no saga; {}", LogText.of(address), outcome);
        }
    }

    private static boolean movesSeveral(List<Recipient> recipients, Set<Address> started) {
        var moving = new HashSet<>(started);
        recipients.stream()
                .filter(Recipient::isRunning)
                .forEach(it -> moving.add(Address.of(it.saga().type(), it.saga().businessKey())));
        return moving.size() > 1;
    }

    /// @param isFresh false if the saga must be read again, because another delivery may have changed it
    private void deliver(Recipient recipient, boolean isFresh, long number) {
        var saga = isFresh
                ? inputQueue.catchUpIfParked(recipient.saga(), number)
                : inputQueue.open(Address.of(recipient.saga().id()), number).orElseThrow();
        try {
            inputQueue.deliver(saga, recipient.event(), recipient.toPark());
        } catch (AmbiguousReplyException e) {
            throw new UndecodableMessageException(String.valueOf(e.getMessage()), e);
        }
    }

    /// Parks the input, and delivers it after the commit in a transaction of its own. Otherwise the `SagaEnded`
    /// listeners of several sagas would share a persistence context, and one's failure would roll back all.
    private void deliverApart(Recipient recipient) {
        if (recipient.isRunning()) {
            inputQueue.parkFor(recipient.saga(), recipient.toPark());
            AfterCommit.run(() -> deliverParked(Address.of(recipient.saga().id())));
        } else {
            deliver(recipient, false, SagaInputQueue.LATEST);
        }
    }

    private void deliverParked(Address saga) {
        try {
            newTransactions.executeWithoutResult(transaction -> {
                if (inputQueue.findLockedInLocalStep(saga).isEmpty()) {
                    inputQueue.open(saga);
                }
            });
        } catch (RuntimeException e) { // The input is still parked. The next scan tries again, and reports a failure.
            LOG.debug("could not deliver the parked input of saga {} at once", saga, e);
        }
    }

    /// Parks an input unless no saga can ever have its address, and describes the outcome.
    private String park(ParkedInput input) {
        if (input.address().sagaId() == null
                && !BusinessKeys.isValid(input.address().businessKey())) {
            return "dropped";
        }
        inputQueue.park(input);
        return "kept in case the saga starts";
    }
}
