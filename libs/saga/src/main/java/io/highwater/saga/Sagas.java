package io.highwater.saga;

import io.highwater.outbox.UuidV7;
import io.highwater.outbox.transaction.TransactionGuard;
import io.highwater.saga.engine.Decision;
import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.EndedSaga;
import io.highwater.saga.engine.Operation;
import io.highwater.saga.engine.Saga;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.SagaEvent;
import io.highwater.saga.engine.SagaMachine;
import io.highwater.saga.engine.SagaState;
import io.highwater.saga.store.SagaStore;
import io.highwater.saga.store.StoredSaga;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Starts, cancels and operates sagas. State, timeline and commands are stored in one transaction: the caller's, if it
/// has one. One that has ended, or is of another data source, is refused with an [IllegalStateException].
/// To read sagas, use [io.highwater.saga.store.SagaViews].
///
/// Thread-safety: any thread, and any number of instances on one database.
public final class Sagas {
    /// The key is the correlation id of the commands, and the outbox has room for so many characters.
    private static final int MAX_KEY_CHARS = 64;

    private final Definitions definitions;
    private final SagaStore store;
    private final SagaOutlet outlet;
    private final SagaTrace trace;
    private final TransactionOperations transactions;
    private final TransactionGuard guard;
    private final Clock clock;

    Sagas(
            Definitions definitions,
            SagaStore store,
            SagaOutlet outlet,
            SagaTrace trace,
            TransactionOperations transactions,
            TransactionGuard guard,
            Clock clock) {
        this.definitions = definitions;
        this.store = store;
        this.outlet = outlet;
        this.trace = trace;
        this.transactions = transactions;
        this.guard = guard;
        this.clock = clock;
    }

    /// Starts a saga under the highest version of its type. If the type has a saga with this key already, running or
    /// ended, the start is only noted there.
    ///
    /// @param businessKey what the saga is about, 1 to 64 characters
    /// @param data        what its commands are built from; stored as JSON
    /// @return the id of the saga, new or not
    /// @throws IllegalArgumentException when the type is not defined, or the key or the data does not fit it
    public UUID start(String type, String businessKey, Object data) {
        if (businessKey.isEmpty() || businessKey.length() > MAX_KEY_CHARS || businessKey.indexOf('\0') >= 0) {
            throw new IllegalArgumentException(
                    "the business key of a saga must have 1 to %s characters, and no NUL".formatted(MAX_KEY_CHARS));
        }
        var definition = definitions.newest(type);
        if (!definition.dataType().isInstance(data)) {
            throw new IllegalArgumentException("%s starts with a %s, not with a %s"
                    .formatted(
                            definition,
                            definition.dataType().getName(),
                            data.getClass().getName()));
        }
        return inTransaction(() -> start(definition, businessKey, data));
    }

    /// Asks a saga to compensate. Once its pivot is sent, the request is only noted in its timeline.
    ///
    /// @param reason for people
    /// @return the state after that; empty when there is no such saga
    public Optional<SagaState> cancel(String type, String businessKey, String reason) {
        return inTransaction(
                () -> store.lock(type, businessKey).map(saga -> move(saga, new SagaEvent.CancelRequested(reason))));
    }

    /// Does what an operator asks for, if the state of the saga allows it.
    ///
    /// @return empty when there is no such saga
    public Optional<Decision> operate(UUID sagaId, Operation operation) {
        return inTransaction(() -> store.lock(sagaId).map(saga -> {
            var decision = decide(saga, operation);
            if (decision instanceof Moved moved) {
                trace.goOn(saga, "saga " + operation.action(), () -> store(saga, moved));
            }
            return decision;
        }));
    }

    /// The definition with the type and the version of this saga; empty when it was removed.
    public Optional<SagaDefinition<?>> definitionOf(StoredSaga saga) {
        return definitions.of(saga);
    }

    /// The time of this saga has come; the caller has it locked.
    void wakeUp(StoredSaga saga) {
        trace.goOn(saga, "saga deadline", () -> move(saga, new SagaEvent.DeadlinePassed()));
    }

    /// Something happens to a saga that the caller has locked.
    SagaState move(StoredSaga saga, SagaEvent event) {
        var moved = saga.state().status().isFinal()
                ? EndedSaga.on(saga.state(), event, now())
                : running(saga, definitions.toRun(saga)).on(event, now());
        store(saga, moved);
        return moved.state();
    }

    /// The outbox would refuse too, but only when the saga is already written.
    private <T> T inTransaction(Supplier<T> change) {
        if (TransactionSynchronizationManager.isActualTransactionActive()) {
            guard.require("a saga was changed");
        }
        return transactions.execute(transaction -> change.get());
    }

    private <D> UUID start(SagaDefinition<D> definition, String businessKey, Object data) {
        var saga = new Saga<>(
                UuidV7.next(clock), businessKey, definition.dataType().cast(data));
        var moved = new SagaMachine<>(definition).start(saga, now());
        var stored = new StoredSaga(
                saga.id(),
                definition.type(),
                definition.version(),
                definition.outline(),
                businessKey,
                definitions.write(data, definition),
                moved.state(),
                trace.current(),
                moved.state().startedAt());
        if (store.add(stored)) {
            outlet.release(stored, moved);
            return stored.id();
        }
        var known = store.lock(definition.type(), businessKey).orElseThrow();
        move(known, new SagaEvent.StartedAgain());
        return known.id();
    }

    private Decision decide(StoredSaga saga, Operation operation) {
        if (saga.state().status().isFinal()) {
            return EndedSaga.REFUSAL;
        }
        try {
            return running(saga, definitions.toRun(saga)).operate(operation, now());
        } catch (StrandedException e) {
            return new Decision.Refused(String.valueOf(e.getMessage()));
        }
    }

    private void store(StoredSaga saga, Moved moved) {
        store.move(saga.id(), moved.state(), now());
        outlet.release(saga, moved);
    }

    private <D> Running<D> running(StoredSaga stored, SagaDefinition<D> definition) {
        var saga = new Saga<>(stored.id(), stored.businessKey(), definitions.dataOf(stored, definition));
        return new Running<>(new SagaMachine<>(definition), saga, stored.state());
    }

    /// The database keeps microseconds; what is compared with it should not be finer.
    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }

    /// A saga together with the machine that moves it.
    private record Running<D>(SagaMachine<D> machine, Saga<D> saga, SagaState state) {
        Moved on(SagaEvent event, Instant now) {
            return machine.on(saga, state, event, now);
        }

        Decision operate(Operation operation, Instant now) {
            return machine.operate(saga, state, operation, now);
        }
    }
}
