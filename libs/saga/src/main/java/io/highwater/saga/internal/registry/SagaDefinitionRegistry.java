package io.highwater.saga.internal.registry;

import io.highwater.outbox.LogText;
import io.highwater.outbox.MessageTypes;
import io.highwater.outbox.schema.SetupException;
import io.highwater.saga.engine.Decision.Command;
import io.highwater.saga.engine.Saga;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.SagaMachine;
import io.highwater.saga.engine.SagaState.StepState;
import io.highwater.saga.engine.Step;
import io.highwater.saga.engine.StepKind;
import io.highwater.saga.internal.data.DataCodec;
import io.highwater.saga.internal.data.JsonCopier;
import io.highwater.saga.internal.data.SagaJson;
import io.highwater.saga.internal.store.ExactData;
import io.highwater.saga.internal.store.Version;
import io.highwater.saga.store.StoredSaga;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Finds the saga definitions of an application by type and version.
public final class SagaDefinitionRegistry {
    private final Map<String, NavigableMap<Integer, SagaDefinition<?>>> byType = new TreeMap<>();
    private final SagaJson json;
    private final Consumer<Command> commandCheck;
    private final MessageTypeRegistry messageTypes;

    /// @param commandCheck throws for a command that the outbox would refuse
    public SagaDefinitionRegistry(List<SagaDefinition<?>> definitions, SagaJson json, Consumer<Command> commandCheck) {
        this.json = json;
        this.commandCheck = commandCheck;
        for (var definition : definitions) {
            var versions = byType.computeIfAbsent(definition.type(), type -> new TreeMap<>());
            if (versions.put(definition.version(), definition) != null) {
                throw new SetupException(
                        "Two beans define %s: give the changed one the next version.".formatted(definition));
            }
        }
        messageTypes = new MessageTypeRegistry(all());
        definitions.forEach(json::requireStorable);
    }

    public MessageTypeRegistry messageTypes() {
        return messageTypes;
    }

    public Set<Version> versions() {
        return messageTypes.routesByVersion().keySet();
    }

    public List<SagaDefinition<?>> all() {
        return byType.values().stream()
                .flatMap(versions -> versions.values().stream())
                .toList();
    }

    /// Returns the [shortest timeouts][SagaDefinition#shortestTimeouts] of all definitions.
    public Map<String, Duration> shortestTimeouts() {
        return all().stream()
                .flatMap(it -> it.shortestTimeouts().entrySet().stream())
                .collect(Collectors.toMap(
                        Map.Entry::getKey, Map.Entry::getValue, BinaryOperator.minBy(Duration::compareTo)));
    }

    public boolean hasLocalSteps() {
        return all().stream().flatMap(it -> it.steps().stream()).anyMatch(step -> step.kind() == StepKind.LOCAL);
    }

    public boolean hasElements() {
        return all().stream().anyMatch(it -> !it.elementTypes().isEmpty());
    }

    /// Whether a wait in any version of the saga type accepts this message.
    public boolean isSignal(String type, Object message) {
        return all().stream().anyMatch(it -> it.type().equals(type) && it.isSignal(message));
    }

    /// Returns the highest version of a type, under which new sagas start.
    ///
    /// @throws IllegalArgumentException if the type is not defined
    public SagaDefinition<?> newest(String type) {
        var versions = byType.get(type);
        if (versions == null) {
            throw new IllegalArgumentException(
                    "no SagaDefinition bean has the type %s, only %s".formatted(type, byType.keySet()));
        }
        return versions.lastEntry().getValue();
    }

    /// Returns the definition of the saga's type and version, even if its steps have changed.
    public Optional<SagaDefinition<?>> of(StoredSaga saga) {
        return Optional.ofNullable(byType.getOrDefault(saga.type(), Collections.emptyNavigableMap())
                .get(saga.version()));
    }

    /// Returns the definition under which this saga continues.
    ///
    /// @throws StrandedSagaException if the saga's version is not defined, or its steps have changed
    public SagaDefinition<?> toRun(StoredSaga saga) {
        var definition = of(saga).orElseThrow(() -> new StrandedSagaException(
                saga, "which is not defined: keep its definition beside the new one until its sagas have ended"));
        var names = saga.state().steps().stream().map(StepState::name).toList();
        var sameSteps = saga.outline().isEmpty()
                ? names.equals(definition.steps().stream().map(Step::name).toList())
                : saga.outline().equals(definition.outline());
        if (!sameSteps) {
            throw new StrandedSagaException(
                    saga,
                    "whose steps have changed from [%s] to [%s]: restore them, and define the new steps as version %s"
                            .formatted(
                                    saga.outline().isEmpty() ? String.join(", ", names) : saga.outline(),
                                    definition.outline(),
                                    newest(saga.type()).version() + 1));
        }
        return definition;
    }

    public <D> DataCodec<D> codec(SagaDefinition<D> definition) {
        return new DataCodec<>(json, definition);
    }

    /// Returns a codec without migrations, for the elements of a `ForEach` step.
    public <E> DataCodec<E> codec(Class<E> type) {
        return new DataCodec<>(json, type);
    }

    /// @param loaded the object that represents the data in `stored`
    public <D> SagaMachine<D> machine(SagaDefinition<D> definition, D loaded, Supplier<ExactData> stored) {
        return new SagaMachine<>(definition, new JsonCopier<>(json, codec(definition), loaded, stored, commandCheck));
    }

    /// @throws IllegalArgumentException if the reply cannot be read back from its JSON
    public StoredSaga.Reply write(Object reply) {
        var written = new DataCodec<>(json, reply.getClass()).writeMessage(reply);
        return new StoredSaga.Reply(MessageTypes.of(reply.getClass()).orElseThrow(), written);
    }

    /// @throws StrandedSagaException when the stored data or replies do not fit the definition's classes
    public <D> Saga<D> read(StoredSaga saga, SagaDefinition<D> definition) {
        return withReplies(saga, readData(saga, definition));
    }

    /// @throws StrandedSagaException when the stored data does not fit the definition's class
    public <D> D readData(StoredSaga saga, SagaDefinition<D> definition) {
        return read(saga, definition.dataType(), () -> codec(definition).read(saga.fullData()));
    }

    /// @throws StrandedSagaException when the stored element does not fit its class
    public Object readElement(StoredSaga saga, Class<?> type, ExactData element) {
        try {
            return codec(type).read(element);
        } catch (IllegalArgumentException e) {
            throw stranded(
                    saga,
                    e,
                    "whose class %s cannot read an element of saga %s (%s): migrateData does not reach elements, so use @JsonAlias or restore the class"
                            .formatted(type.getSimpleName(), saga.id(), LogText.of(e.getMessage())));
        }
    }

    /// @throws StrandedSagaException when the stored replies do not fit the definition's classes
    public <D> Saga<D> withReplies(StoredSaga saga, D data) {
        var replies = new HashMap<String, Object>();
        saga.replies().forEach((step, reply) -> {
            var type = messageTypes
                    .classOf(reply.type())
                    .orElseThrow(() -> new StrandedSagaException(
                            saga, "which no longer reads %s: restore that reply".formatted(reply.type())));
            replies.put(step, read(saga, type, () -> new DataCodec<>(json, type).readMessage(reply.json())));
        });
        return new Saga<>(saga.id(), saga.businessKey(), data, replies);
    }

    private <T> T read(StoredSaga saga, Class<?> type, Supplier<T> reading) {
        try {
            return reading.get();
        } catch (IllegalArgumentException e) {
            throw stranded(
                    saga,
                    e,
                    "whose class %s cannot read the data of saga %s (%s): migrate the data, or restore the class and give the new one to version %s"
                            .formatted(
                                    type.getSimpleName(),
                                    saga.id(),
                                    LogText.of(e.getMessage()),
                                    newest(saga.type()).version() + 1));
        }
    }

    private static StrandedSagaException stranded(StoredSaga saga, Throwable cause, String flaw) {
        var stranded = new StrandedSagaException(saga, flaw);
        stranded.initCause(cause);
        return stranded;
    }
}
