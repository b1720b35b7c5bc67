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
import io.highwater.saga.engine.internal.ElementValues;
import io.highwater.saga.internal.element.ElementStore;
import io.highwater.saga.internal.registry.SagaDefinitionRegistry;
import io.highwater.saga.internal.registry.StrandedSagaException;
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
import org.springframework.util.function.SingletonSupplier;

/// Lets the engine decide about a stored saga, and stores the decision. The caller has a transaction, and has the saga
/// locked. Where this instance cannot run the saga, a `StrandedSagaException` comes before anything is written.
///
/// Thread-safety: any thread.
public final class SagaExecutor {
    /// Stands for data that was not loaded. The engine only passes it to its copier, which loads the data then.
    private static final Object NOT_LOADED = new Object();

    private final SagaDefinitionRegistry definitions;
    private final SagaStore store;
    private final ElementStore elements;
    private final DecisionPublisher publisher;
    private final BiConsumer<UUID, LocalStepKey> localSteps;
    private final Clock clock;

    /// @param localSteps is told after the commit of each saga that has reached a local step
    public SagaExecutor(
            SagaDefinitionRegistry definitions,
            SagaStore store,
            ElementStore elements,
            DecisionPublisher publisher,
            BiConsumer<UUID, LocalStepKey> localSteps,
            Clock clock) {
        this.definitions = definitions;
        this.store = store;
        this.elements = elements;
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
                definitions.machine(definition, saga.data(), encoded::stored).start(saga, now());
        var stored = firstRow(definition, saga, encoded.stored(), moved.state(), traceparent);
        if (!store.add(stored)) {
            return Optional.empty();
        }
        elements.save(stored, moved);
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
        if (saga.state().status().isFinal()) {
            return EndedSaga.on(saga.state(), event, now());
        }
        return (elements.areAwaitedBy(saga) ? runningWithoutData(saga) : running(saga)).on(event);
    }

    public Running<?> running(StoredSaga saga) {
        return running(store.withData(saga), definitions.toRun(saga));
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
    public StoredSaga store(StoredSaga saga, Moved moved) {
        var changed = moved.changed();
        var hasData = changed != null && !NOT_LOADED.equals(changed.data());
        var awaitsElements = elements.areAwaitedBy(saga.with(moved.state(), now()));
        var before = hasData || !awaitsElements ? store.withData(saga) : saga;
        var after = before.with(moved.state(), now());
        if (changed != null) {
            after = after.with(after.data(), repliesOf(changed, before));
        }
        if (changed != null && hasData) {
            var codec = definitions.codec(definitions.toRun(before));
            var data = codec.update(before.fullData(), changed.data());
            after = after.with(data.json(), codec.fitsJsonb(data) ? ExactData.IN_COLUMN : data, after.replies());
        }
        store.move(before, awaitsElements ? store.setExactDataAside(after) : after);
        elements.save(after, moved);
        publish(after, moved);
        return after;
    }

    /// Those that were stored before stay as they were written.
    private Map<String, StoredSaga.Reply> repliesOf(Saga<?> changed, StoredSaga before) {
        var replies = new HashMap<>(before.replies());
        replies.keySet().retainAll(changed.replies().keySet());
        changed.replies().forEach((step, reply) -> {
            if (!(reply instanceof ElementValues)) {
                replies.computeIfAbsent(step, key -> definitions.write(reply));
            }
        });
        return replies;
    }

    private void publish(StoredSaga saga, Moved moved) {
        publisher.publish(saga, moved);
        if (hasDueCode(saga)) {
            AfterCommit.run(() -> localSteps.accept(saga.id(), LocalStepKey.of(saga)));
        }
    }

    private <D> Running<D> running(StoredSaga stored, SagaDefinition<D> definition) {
        var saga = elements.attachTo(definitions.read(stored, definition), stored);
        requireNoEarlierInput(stored);
        return new Running<>(
                definitions.machine(definition, saga.data(), stored::fullData), saga, stored.state(), now());
    }

    /// The data contains the list, so loading it for the reply to each element would take quadratic time.
    @SuppressWarnings("unchecked") // No function of the definition gets the placeholder.
    private Running<Object> runningWithoutData(StoredSaga stored) {
        var definition = (SagaDefinition<Object>) definitions.toRun(stored);
        var data = SingletonSupplier.of(() -> {
            var whole = store.withData(stored);
            definitions.readData(whole, definition); // Copies are read without the checks.
            return whole.fullData();
        });
        var saga = elements.attachTo(definitions.withReplies(stored, NOT_LOADED), stored);
        requireNoEarlierInput(stored);
        return new Running<>(definitions.machine(definition, NOT_LOADED, data::obtain), saga, stored.state(), now());
    }

    /// Only some inputs need the data or an element. One that does not must not overtake one that is parked because
    /// this instance cannot read them: an approval would send the pivot of a cancelled saga.
    private static void requireNoEarlierInput(StoredSaga saga) {
        if (saga.hasParked()) {
            throw new StrandedSagaException(saga, "which has a parked input that this instance cannot deliver");
        }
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
