package io.highwater.saga.internal.execution;

import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.UuidV7;
import io.highwater.saga.engine.Decision;
import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.EndedSaga;
import io.highwater.saga.engine.Local;
import io.highwater.saga.engine.Operation;
import io.highwater.saga.engine.Saga;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.SagaEvent;
import io.highwater.saga.engine.SagaMachine;
import io.highwater.saga.engine.SagaState;
import io.highwater.saga.internal.registry.SagaDefinitionRegistry;
import io.highwater.saga.store.ExactData;
import io.highwater.saga.store.SagaStore;
import io.highwater.saga.store.StoredSaga;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// Lets the engine decide about a stored saga, and stores the decision. The caller has a transaction, and has the saga
/// locked. Where this instance cannot run the saga, a `StrandedSagaException` comes before anything is written.
///
/// Thread-safety: any thread.
public final class SagaExecutor {
    private final SagaDefinitionRegistry definitions;
    private final SagaStore store;
    private final DecisionPublisher publisher;
    private final BiConsumer<UUID, LocalStepKey> localSteps;
    private final Clock clock;

    /// @param localSteps is told after the commit of each saga that has reached a local step
    public SagaExecutor(
            SagaDefinitionRegistry definitions,
            SagaStore store,
            DecisionPublisher publisher,
            BiConsumer<UUID, LocalStepKey> localSteps,
            Clock clock) {
        this.definitions = definitions;
        this.store = store;
        this.publisher = publisher;
        this.localSteps = localSteps;
        this.clock = clock;
    }

    /// Empty when the type has a saga with this key already.
    public <D> Optional<StoredSaga> start(
            SagaDefinition<D> definition, String businessKey, Object data, String traceparent) {
        var encoded = definitions.codec(definition).write(data);
        var saga = new Saga<>(UuidV7.next(clock), businessKey, encoded.copy());
        var moved =
                definitions.machine(definition, saga.data(), encoded.stored()).start(saga, now());
        var stored = firstRow(definition, saga, encoded.stored(), moved.state(), traceparent);
        if (!store.add(stored)) {
            return Optional.empty();
        }
        publish(stored, moved);
        return Optional.of(stored);
    }

    /// What is stored at its start.
    public <D> StoredSaga firstRow(
            SagaDefinition<D> definition, Saga<D> saga, ExactData data, SagaState state, String traceparent) {
        return new StoredSaga(
                saga.id(),
                definition.type(),
                definition.version(),
                definition.outline(),
                saga.businessKey(),
                data.json(),
                state,
                traceparent,
                state.startedAt(),
                Map.of(),
                false,
                definitions.codec(definition).fitsJsonb(data) ? ExactData.IN_COLUMN : data);
    }

    /// Needs no definition, because a running saga takes it as one that has ended does.
    public void noteRepeatedStart(StoredSaga saga) {
        publisher.publish(saga, EndedSaga.on(saga.state(), new SagaEvent.StartedAgain(), now()));
    }

    /// Frees the business key of a saga that has ended.
    public void releaseKey(StoredSaga ended) {
        store.releaseKey(ended);
    }

    /// Writes nothing.
    Moved decide(StoredSaga saga, SagaEvent event) {
        return saga.state().status().isFinal()
                ? EndedSaga.on(saga.state(), event, now())
                : running(saga).on(event);
    }

    public Running<?> running(StoredSaga saga) {
        return running(saga, definitions.toRun(saga));
    }

    public boolean hasDueCode(StoredSaga saga) {
        return localStepOf(saga).isPresent() && running(saga).dueCode().isPresent();
    }

    /// The local step that the saga is at.
    public Optional<Local<?>> localStepOf(StoredSaga saga) {
        return saga.state().awaiting().stream()
                .findFirst()
                .flatMap(awaited -> definitions.of(saga).flatMap(it -> it.step(awaited.step())))
                .map(step -> step.unconditional() instanceof Local<?> local ? local : null);
    }

    /// Returns the saga as it is then.
    public StoredSaga store(StoredSaga before, Moved moved) {
        var after = before.with(moved.state(), now());
        var changed = moved.changed();
        if (changed != null) {
            var replies = new HashMap<>(before.replies());
            replies.keySet().retainAll(changed.replies().keySet());
            changed.replies().forEach((step, reply) -> replies.computeIfAbsent(step, key -> definitions.write(reply)));
            var codec = definitions.codec(definitions.toRun(before));
            var data = codec.update(before.fullData(), changed.data());
            after = after.with(data.json(), codec.fitsJsonb(data) ? ExactData.IN_COLUMN : data, replies);
        }
        store.move(before, after);
        publish(after, moved);
        return after;
    }

    private void publish(StoredSaga saga, Moved moved) {
        publisher.publish(saga, moved);
        if (hasDueCode(saga)) {
            AfterCommit.run(() -> localSteps.accept(saga.id(), LocalStepKey.of(saga)));
        }
    }

    private <D> Running<D> running(StoredSaga stored, SagaDefinition<D> definition) {
        var saga = definitions.read(stored, definition);
        return new Running<>(
                definitions.machine(definition, saga.data(), stored.fullData()), saga, stored.state(), now());
    }

    /// The database keeps microseconds; what is compared with it should not be finer.
    public Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }

    /// A saga at one moment, together with the machine that moves it.
    public record Running<D>(SagaMachine<D> machine, Saga<D> saga, SagaState state, Instant now) {
        Moved on(SagaEvent event) {
            return machine.on(saga, state, event, now);
        }

        public Moved passDeadlines(Instant upTo) {
            return machine.passDeadlines(saga, state, upTo, now);
        }

        public Decision operate(Operation operation) {
            return machine.operate(saga, state, operation, now);
        }

        public Decision signal(Object message, String operator, String reason) {
            return machine.signal(saga, state, message, operator, reason, now);
        }

        Moved callOperator(String why) {
            return machine.callOperator(saga, state, why, now);
        }

        public Optional<Supplier<Moved>> dueCode() {
            return machine.dueCode(saga, state, now).map(code -> () -> machine.ran(saga, state, code.get(), now));
        }

        public Optional<Moved> failed(Throwable thrown) {
            return dueCode().map(code -> machine.failed(saga, state, thrown, now));
        }
    }
}
