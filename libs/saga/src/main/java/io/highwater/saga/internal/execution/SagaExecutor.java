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
import io.highwater.saga.engine.TimelineEntry;
import io.highwater.saga.engine.internal.ElementValues;
import io.highwater.saga.internal.data.DataCodec;
import io.highwater.saga.internal.element.ElementStore;
import io.highwater.saga.internal.registry.SagaDefinitionRegistry;
import io.highwater.saga.internal.registry.StrandedSagaException;
import io.highwater.saga.internal.store.ExactData;
import io.highwater.saga.internal.store.SagaStore;
import io.highwater.saga.store.StoredSaga;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.springframework.util.function.SingletonSupplier;

/// Runs the engine on a stored saga, and stores the decision. The caller must have a transaction and hold the saga's
/// lock. If this instance cannot run the saga, `StrandedSagaException` is thrown before anything is written.
///
/// Thread-safety: any thread.
public final class SagaExecutor {
    /// Placeholder for data that is not loaded. The engine only passes it to its copier, which loads the data.
    private static final Object NOT_LOADED = new Object();

    private final SagaDefinitionRegistry definitions;
    private final SagaStore store;
    private final ElementStore elements;
    private final DecisionPublisher publisher;
    private final SlowAnswers answers;
    private final BiConsumer<UUID, LocalStepKey> localSteps;
    private final Clock clock;

    /// @param localSteps called after the commit for each saga that has reached a local step
    public SagaExecutor(
            SagaDefinitionRegistry definitions,
            SagaStore store,
            ElementStore elements,
            DecisionPublisher publisher,
            SlowAnswers answers,
            BiConsumer<UUID, LocalStepKey> localSteps,
            Clock clock) {
        this.definitions = definitions;
        this.store = store;
        this.elements = elements;
        this.publisher = publisher;
        this.answers = answers;
        this.localSteps = localSteps;
        this.clock = clock;
    }

    /// Starts a saga. Returns empty if a saga with this type and business key exists.
    public <D> Optional<StoredSaga> start(
            SagaDefinition<D> definition, String businessKey, Object data, String traceparent) {
        var encoded = definitions.codec(definition).write(data);
        var saga = new Saga<>(UuidV7.next(clock), businessKey, encoded.copy());
        var moved =
                definitions.machine(definition, saga.data(), encoded::stored).start(saga, now());
        var stored = firstRow(definition, saga, encoded.stored(), moved.state(), traceparent);
        if (!store.add(stored, definitions.codec(definition).digest(data))) {
            return Optional.empty();
        }
        store.note(stored.id(), moved.timeline());
        elements.save(stored, moved);
        publish(stored, moved);
        return Optional.of(stored);
    }

    /// Builds the row that is inserted when a saga starts.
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

    /// Whether a saga started with this data. Without a digest, only the saga's present data can be compared.
    public boolean startedWith(UUID sagaId, Object data) {
        var saga = store.find(sagaId).orElseThrow();
        var codec = definitions.codec(definitions.newest(saga.type()));
        return store.startDigestOf(saga.id())
                .or(() -> digestOfData(saga, codec))
                .equals(Optional.of(codec.digest(data)));
    }

    private Optional<String> digestOfData(StoredSaga saga, DataCodec<?> codec) {
        try {
            return Optional.of(codec.digest(codec.read(saga.fullData())));
        } catch (IllegalArgumentException _) { // The data of another version's class is other data.
            return Optional.empty();
        }
    }

    /// Records a repeated start. Needs no definition, because running and ended sagas treat it alike.
    public void noteRepeatedStart(StoredSaga saga) {
        note(saga, EndedSaga.on(saga.state(), new SagaEvent.StartedAgain(), now()));
    }

    /// Adds an entry to the timeline. Needs no definition.
    void note(StoredSaga saga, TimelineEntry entry) {
        note(saga, new Moved(saga.state(), List.of(), List.of(entry)));
    }

    private void note(StoredSaga saga, Moved unmoved) {
        store.note(saga.id(), unmoved.timeline());
        publisher.publish(saga, unmoved);
    }

    /// Frees the business key of a saga that has ended.
    public void releaseKey(StoredSaga ended) {
        store.releaseKey(ended);
    }

    /// Computes the decision for an event without storing it.
    public Moved decide(StoredSaga saga, SagaEvent event) {
        if (saga.state().hasEnded()) {
            return EndedSaga.on(definitions.of(saga).orElse(null), saga.id(), saga.state(), event, now());
        }
        return (elements.areAwaitedBy(saga) ? runningWithoutData(saga) : running(saga)).on(event);
    }

    public Running<?> running(StoredSaga saga) {
        return running(store.withData(saga), definitions.toRun(saga));
    }

    public boolean hasDueCode(StoredSaga saga) {
        return localStepOf(saga).isPresent() && running(saga).dueCode().isPresent();
    }

    /// Returns the local step that the saga awaits, if any.
    public Optional<Local<?>> localStepOf(StoredSaga saga) {
        return saga.state().awaiting().stream()
                .findFirst()
                .flatMap(awaited -> definitions.of(saga).flatMap(it -> it.step(awaited.step())))
                .map(step -> step.unconditional() instanceof Local<?> local ? local : null);
    }

    /// Stores and publishes a decision, and returns the updated saga.
    public StoredSaga store(StoredSaga saga, Moved moved) {
        moved.state().answeredSince(saga.state()).forEach(command -> answers.add(command, now()));
        var changed = moved.changed();
        var before = needsData(saga, moved) ? store.withData(saga) : saga;
        var after = before.with(moved.state(), now());
        if (changed != null) {
            after = after.with(after.data(), repliesOf(changed, before));
        }
        if (changed != null && changesData(moved)) {
            var codec = definitions.codec(definitions.toRun(before));
            var data = codec.update(before.fullData(), changed.data());
            after = after.with(data.json(), codec.fitsJsonb(data) ? ExactData.IN_COLUMN : data, after.replies());
        }
        store.move(before, elements.areAwaitedBy(after) ? store.setExactDataAside(after) : after, moved.timeline());
        elements.save(after, moved);
        publish(after, moved);
        return after;
    }

    /// Whether storing a decision needs the saga's data, which it does not between two replies to elements.
    public boolean needsData(StoredSaga saga, Moved moved) {
        return changesData(moved) || !elements.areAwaitedBy(saga.with(moved.state(), now()));
    }

    private static boolean changesData(Moved moved) {
        var changed = moved.changed();
        return changed != null && !NOT_LOADED.equals(changed.data());
    }

    /// Serializes the saga's new replies. Replies that are already stored keep their JSON.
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
                definitions.machine(definition, saga.data(), stored::fullData).with(answers),
                saga,
                stored.state(),
                now());
    }

    /// Loads the data lazily. It contains the list, so loading it for each element's reply would be quadratic.
    @SuppressWarnings("unchecked") // No function of the definition receives the placeholder.
    private Running<Object> runningWithoutData(StoredSaga stored) {
        var definition = (SagaDefinition<Object>) definitions.toRun(stored);
        var data = SingletonSupplier.of(() -> {
            var whole = store.withData(stored);
            definitions.readData(whole, definition); // Check it here, because the copier does not.
            return whole.fullData();
        });
        var saga = elements.attachTo(definitions.withReplies(stored, NOT_LOADED), stored);
        requireNoEarlierInput(stored);
        return new Running<>(
                definitions.machine(definition, NOT_LOADED, data::obtain).with(answers), saga, stored.state(), now());
    }

    /// Keeps an input that needs no data or element from overtaking one that is parked because this instance cannot
    /// read them. Otherwise an approval could send the pivot of a cancelled saga.
    private static void requireNoEarlierInput(StoredSaga saga) {
        if (saga.hasParked()) {
            throw new StrandedSagaException(saga, "which has a parked input that this instance cannot deliver");
        }
    }

    /// Returns the current time truncated to milliseconds, which the database stores without rounding.
    public Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }

    /// A saga and its state at one instant, bound to its state machine.
    public record Running<D>(SagaMachine<D> machine, Saga<D> saga, SagaState state, Instant now) {
        Moved on(SagaEvent event) {
            return machine.on(saga, state, event, now);
        }

        public Moved passDeadlines(Instant upTo) {
            return machine.passDeadlines(saga, state, upTo, now);
        }

        public SagaState withQueues() {
            return machine.withQueues(saga, state, now);
        }

        public Decision operate(Operation operation) {
            return machine.operate(saga, state, operation, now);
        }

        public List<String> stepsFor(Operation.Action action) {
            return machine.stepsFor(action, saga, state, now);
        }

        public Decision signal(Object message, String operator, String reason) {
            return machine.signal(saga, state, message, operator, reason, now);
        }

        Moved callOperator(String why) {
            return machine.callOperator(saga, state, why, now);
        }

        public Optional<Instant> deadline() {
            return machine.deadline(saga, state, now);
        }

        public Optional<Supplier<Moved>> dueCode() {
            return machine.dueCode(saga, state, now).map(code -> () -> machine.ran(saga, state, code.get(), now));
        }

        public Optional<Moved> failed(Throwable thrown) {
            return dueCode().map(code -> machine.failed(saga, state, thrown, now));
        }
    }
}
