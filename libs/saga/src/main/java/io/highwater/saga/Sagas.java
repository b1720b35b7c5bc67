package io.highwater.saga;

import io.highwater.outbox.Waiters;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.internal.transaction.TransactionGuard;
import io.highwater.saga.engine.Decision;
import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.EndedSaga;
import io.highwater.saga.engine.Operation;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.SagaEvent.CancelRequested;
import io.highwater.saga.engine.SagaEvent.Replied;
import io.highwater.saga.engine.SagaState;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.TimelineEntry.What;
import io.highwater.saga.internal.execution.BusinessKeys;
import io.highwater.saga.internal.execution.LocalStepKey;
import io.highwater.saga.internal.execution.SagaExecutor;
import io.highwater.saga.internal.execution.SagaInputQueue;
import io.highwater.saga.internal.execution.SagaTracing;
import io.highwater.saga.internal.registry.MessageTypeRegistry;
import io.highwater.saga.internal.registry.SagaDefinitionRegistry;
import io.highwater.saga.internal.registry.StrandedSagaException;
import io.highwater.saga.internal.store.EndedSagas.Awaited;
import io.highwater.saga.internal.store.ParkedInput;
import io.highwater.saga.internal.store.ParkedInput.Address;
import io.highwater.saga.store.StoredSaga;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Starts, awaits, cancels, signals and operates sagas. State, timeline and commands are stored in one transaction: the
/// caller's, if there is one. A transaction that has completed, or belongs to another data source, causes an
/// [IllegalStateException]. To read sagas, use [io.highwater.saga.store.SagaViews].
///
/// Thread-safety: any thread, and any number of instances on one database.
public final class Sagas {
    private final SagaDefinitionRegistry definitions;
    private final SagaInputQueue inputQueue;
    private final SagaExecutor executor;
    private final SagaTracing trace;
    private final TransactionOperations transactions;
    private final TransactionGuard guard;
    private final Tenancy tenancy;
    private final Waiters<Awaited, StoredSaga> waiters;

    /// The saga that has a business key after a start.
    private record KeyHolder(StoredSaga saga, boolean isNew) {
        StartResult toResult() {
            return new StartResult(saga.id(), isNew, saga.state().status());
        }
    }

    Sagas(
            SagaDefinitionRegistry definitions,
            SagaInputQueue inputQueue,
            SagaExecutor executor,
            SagaTracing trace,
            TransactionOperations transactions,
            TransactionGuard guard,
            Tenancy tenancy,
            Waiters<Awaited, StoredSaga> waiters) {
        this.definitions = definitions;
        this.inputQueue = inputQueue;
        this.executor = executor;
        this.trace = trace;
        this.transactions = transactions;
        this.guard = guard;
        this.tenancy = tenancy;
        this.waiters = waiters;
    }

    /// Starts a saga under the highest version of its type. Repeating the call with equal data is harmless, while
    /// the saga runs and after it has completed.
    ///
    /// @param businessKey identifies the saga's subject, such as a trip; 1 to 64 characters
    /// @param data the data from which the saga's commands are built; stored as JSON
    /// @return the id of the new saga, or of the one that the same call has started before
    /// @throws IllegalArgumentException if the type is not defined, the key is invalid, the data has the wrong
    ///     class, or a part of the data would be lost in JSON
    /// @throws IllegalStateException if the key's saga has started with other data, or has begun to compensate. A
    ///     caller that catches it can still commit its transaction
    public UUID start(String type, String businessKey, Object data) {
        var holder = start(type, businessKey, data, false);
        var saga = holder.saga();
        if (!holder.isNew() && saga.state().outcome() == SagaStatus.REJECTED) {
            throw startedNothing(saga, saga.state().hasEnded() ? "was compensated" : "is being compensated");
        }
        if (!holder.isNew() && !executor.startedWith(saga.id(), data)) {
            throw startedNothing(saga, "has started with other data");
        }
        return saga.id();
    }

    /// Starts a saga like [#start] unless one has this key, whatever its data and state, and reports which it was.
    public StartResult startIfAbsent(String type, String businessKey, Object data) {
        return start(type, businessKey, data, false).toResult();
    }

    /// Starts a saga like [#startIfAbsent], and also if the saga with this key has ended. The ended saga keeps its
    /// id and timeline, and the key addresses the new one. A cancelled saga has not ended while it compensates.
    ///
    /// This call is not idempotent: repeated after the new saga has ended, it starts another one.
    public StartResult startIfNotRunning(String type, String businessKey, Object data) {
        return start(type, businessKey, data, true).toResult();
    }

    /// Waits for the end of a saga, whichever instance ends it. A wait takes no thread and no connection, also with
    /// open-in-view: all waits share one query, which runs at once and then every 25 ms.
    ///
    /// @param dataType the class of the saga's data
    /// @return a future that completes on a virtual thread, also for a rejected saga. A saga that does not exist
    ///     is waited for, because it may be about to start. After the timeout, or when this instance stops, the
    ///     future fails with a `TimeoutException`, and the saga goes on
    /// @throws IllegalStateException in a transaction, which would hold its connection
    public <D> CompletableFuture<SagaResult<D>> whenEnded(UUID sagaId, Class<D> dataType, Duration timeout) {
        return await(Address.of(sagaId), timeout).thenApply(saga -> resultOf(saga, dataType));
    }

    /// Like [#whenEnded(UUID, Class, Duration)], for the latest saga with this key.
    ///
    /// @throws IllegalArgumentException if the type is not defined, or the key is invalid
    public <D> CompletableFuture<SagaResult<D>> whenEnded(
            String type, String businessKey, Class<D> dataType, Duration timeout) {
        requireValid(businessKey);
        var address = Address.of(definitions.newest(type).type(), businessKey);
        return await(address, timeout).thenApply(saga -> resultOf(saga, dataType));
    }

    /// Requests that a saga compensates. Once the pivot is sent, the request is only recorded in the timeline. If
    /// this instance lacks the saga's version, or a local step hangs, the request is parked for later delivery.
    ///
    /// @param reason a human-readable explanation
    /// @return the saga's state after the call; empty if there is no such saga
    public Optional<SagaState> cancel(String type, String businessKey, String reason) {
        var address = Address.of(type, businessKey);
        var request = new CancelRequested(reason);
        return inTransaction(() -> {
            var hanging = inputQueue.findBlockedInLocalStep(address);
            if (hanging.isPresent()) {
                inputQueue.park(ParkedInput.cancellation(address, request));
                return hanging.map(StoredSaga::state);
            }
            return inputQueue
                    .open(address)
                    .map(saga -> inputQueue.cancel(saga, request).state());
        });
    }

    /// Delivers a message to one of a saga's [waits][io.highwater.saga.engine.Wait]. The message is stored for
    /// later if the wait has not begun, this instance lacks the saga's version, or a local step of the saga hangs.
    ///
    /// @return false if there is no such saga, or it no longer waits for the message
    /// @throws IllegalArgumentException if no version of the saga type waits for such a message
    public boolean signal(String type, String businessKey, Object message) {
        if (!definitions.isSignal(type, message)) {
            throw new IllegalArgumentException("no saga of the type %s waits for a %s"
                    .formatted(type, message.getClass().getName()));
        }
        return BusinessKeys.isValid(businessKey)
                && inTransaction(() -> deliver(Address.of(type, businessKey), message));
    }

    /// Delivers a signal on behalf of an operator, who is recorded in the timeline. The signal is refused if no
    /// remaining wait of the saga accepts it, or if the wait's `onMessage` throws.
    ///
    /// @return empty if there is no such saga
    /// @throws IllegalArgumentException if the operator or the reason is blank
    public Optional<Decision> signal(UUID sagaId, Object message, String operator, String reason) {
        if (operator.isBlank() || reason.isBlank()) {
            throw new IllegalArgumentException("a signal needs an operator and a reason");
        }
        return intervene(
                sagaId,
                "SIGNAL",
                saga -> saga.state().hasEnded()
                        ? EndedSaga.REFUSAL
                        : executor.running(saga).signal(message, operator, reason));
    }

    /// Applies an operator's action if the saga's state allows it. Returns empty if there is no such saga.
    public Optional<Decision> operate(UUID sagaId, Operation operation) {
        return intervene(
                sagaId,
                operation.action().name(),
                saga -> saga.state().hasEnded()
                        ? EndedSaga.operate(saga.state(), operation, executor.now())
                        : executor.running(saga).operate(operation));
    }

    /// Returns the actions that [#operate] allows for the saga as it was read, each with the steps that an
    /// [Operation] can name for it. The map is empty if this instance cannot run the saga.
    public Map<Operation.Action, List<String>> actionsOf(StoredSaga saga) {
        Function<Operation.Action, List<String>> steps;
        try {
            steps = saga.state().hasEnded()
                    ? action -> EndedSaga.stepsFor(action, saga.state())
                    : executor.running(saga)::stepsFor;
        } catch (StrandedSagaException _) {
            return Map.of();
        }
        var actions = new EnumMap<Operation.Action, List<String>>(Operation.Action.class);
        Stream.of(Operation.Action.values()).forEach(action -> actions.put(action, steps.apply(action)));
        actions.values().removeIf(List::isEmpty);
        return Collections.unmodifiableMap(actions);
    }

    /// Returns the state of the saga as it was read, with its timers as the participants' queues have postponed them
    /// since it was stored.
    public SagaState stateOf(StoredSaga saga) {
        try {
            return saga.state().hasEnded() || saga.state().unanswered().isEmpty()
                    ? saga.state()
                    : executor.running(saga).withQueues();
        } catch (StrandedSagaException _) {
            return saga.state();
        }
    }

    /// Returns the message classes that the saga's current and later waits accept, by message type name. The map is
    /// empty if the saga is compensating or has ended, or if this instance lacks its version.
    public SortedMap<String, Class<?>> signalsOf(StoredSaga saga) {
        var types = definitions.of(saga).map(it -> it.signalTypes(saga.state())).orElse(Set.of());
        return MessageTypeRegistry.byName(types);
    }

    /// Returns the definition of the saga's type and version, or empty if this instance lacks it.
    public Optional<SagaDefinition<?>> definitionOf(StoredSaga saga) {
        return definitions.of(saga);
    }

    private CompletableFuture<StoredSaga> await(Address address, Duration timeout) {
        var tenant = tenancy.current().get();
        return waiters.await(
                new Awaited(tenant, address),
                timeout,
                stages -> tenancy.current().run(tenant, stages));
    }

    /// Checks the caller's transaction up front. The outbox checks it too, but only after the saga is written.
    private <T> T inTransaction(Supplier<T> change) {
        if (TransactionSynchronizationManager.isActualTransactionActive()) {
            guard.require("a saga was changed");
        }
        tenancy.awaitDatabase();
        return transactions.execute(transaction -> change.get());
    }

    private KeyHolder start(String type, String businessKey, Object data, boolean reusesKey) {
        requireValid(businessKey);
        var definition = definitions.newest(type);
        if (!definition.dataType().isInstance(data)) {
            throw new IllegalArgumentException("%s starts with a %s, not with a %s"
                    .formatted(
                            definition,
                            definition.dataType().getName(),
                            data.getClass().getName()));
        }
        return inTransaction(() -> startOrFind(definition, businessKey, data, reusesKey));
    }

    private static void requireValid(String businessKey) {
        if (!BusinessKeys.isValid(businessKey)) {
            throw new IllegalArgumentException("the business key of a saga must have 1 to %s characters, and no NUL"
                    .formatted(BusinessKeys.MAX_CHARS));
        }
    }

    /// Reads the data with the newest definition if the saga's own was removed after its end.
    private <D> SagaResult<D> resultOf(StoredSaga saga, Class<D> dataType) {
        var definition = definitions.of(saga).orElseGet(() -> definitions.newest(saga.type()));
        var data = dataType.cast(definitions.readData(saga, definition));
        return new SagaResult<>(saga.id(), saga.state().outcome(), saga.state().failure(), data);
    }

    private KeyHolder startOrFind(SagaDefinition<?> definition, String businessKey, Object data, boolean reusesKey) {
        Supplier<Optional<KeyHolder>> start = () ->
                executor.start(definition, businessKey, data, trace.current()).map(saga -> new KeyHolder(saga, true));
        return start.get()
                .or(() -> keyHolder(Address.of(definition.type(), businessKey), reusesKey))
                .or(start)
                .orElseThrow();
    }

    /// Returns the saga that holds the business key, or empty if it has released the key or was just deleted.
    private Optional<KeyHolder> keyHolder(Address address, boolean reusesKey) {
        var busy = reusesKey ? inputQueue.findBlockedInLocalStep(address) : inputQueue.findLockedInLocalStep(address);
        var known = busy.or(() -> inputQueue.open(address));
        if (reusesKey && known.filter(saga -> saga.state().hasEnded()).isPresent()) {
            executor.releaseKey(known.get());
            return Optional.empty();
        }
        known.ifPresent(executor::noteRepeatedStart);
        return known.map(saga -> new KeyHolder(saga, false));
    }

    private static IllegalStateException startedNothing(StoredSaga saga, String why) {
        return new IllegalStateException(("no saga has started, because the saga %s of the type %s has this key and %s."
                        + " Use startIfAbsent if that is expected, or startIfNotRunning to reuse the key of an ended saga")
                .formatted(saga.id(), saga.type(), why));
    }

    private boolean deliver(Address address, Object message) {
        Function<Address, ParkedInput> toPark = to -> ParkedInput.signal(to, definitions.write(message));
        var hanging = inputQueue.findBlockedInLocalStep(address);
        if (hanging.isPresent()) {
            var isSignal = signalsOf(hanging.get()).values().stream().anyMatch(type -> type.isInstance(message));
            if (isSignal) {
                inputQueue.park(toPark.apply(address));
            }
            return isSignal;
        }
        return inputQueue
                .open(address)
                .map(saga -> inputQueue.deliver(saga, new Replied(message, Replied.UNSTATED), toPark))
                .filter(moved -> moved.timeline().stream().noneMatch(it -> it.what() == What.ANSWER_IGNORED))
                .isPresent();
    }

    private Optional<Decision> intervene(UUID sagaId, String action, Function<StoredSaga, Decision> operation) {
        return inTransaction(() -> inputQueue
                .findBlockedInLocalStep(Address.of(sagaId))
                .<Decision>map(saga -> new Decision.Refused(LocalStepKey.of(saga) + " is still running"))
                .or(() -> inputQueue
                        .open(Address.of(sagaId))
                        .map(saga -> inputQueue.recordFailures(
                                saga, action, () -> store(saga, action, decide(saga, operation))))));
    }

    private Decision store(StoredSaga saga, String action, Decision decision) {
        if (decision instanceof Moved moved) {
            trace.continueTrace(saga, "saga " + action, () -> executor.store(saga, moved));
        }
        return decision;
    }

    private static Decision decide(StoredSaga saga, Function<StoredSaga, Decision> operation) {
        try {
            return operation.apply(saga);
        } catch (StrandedSagaException e) {
            return new Decision.Refused(String.valueOf(e.getMessage()));
        }
    }
}
