package io.highwater.saga.internal.element;

import io.highwater.outbox.internal.schema.Tables;
import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.ForEach;
import io.highwater.saga.engine.Saga;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.internal.ElementName;
import io.highwater.saga.engine.internal.ElementValues;
import io.highwater.saga.engine.internal.ElementValues.Element;
import io.highwater.saga.internal.element.ElementRepository.Row;
import io.highwater.saga.internal.element.ElementRepository.Sample;
import io.highwater.saga.internal.registry.SagaDefinitionRegistry;
import io.highwater.saga.internal.registry.StrandedSagaException;
import io.highwater.saga.store.SagaViews;
import io.highwater.saga.store.StoredSaga;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;

/// Gives the engine access to the stored elements of a saga, and stores the elements that a decision has changed. The
/// caller must have a transaction and hold the saga's lock.
///
/// Thread-safety: any thread.
public final class ElementStore {
    private final ElementRepository repository;
    private final SagaDefinitionRegistry definitions;

    public ElementStore(DataSource database, Tables tables, SagaDefinitionRegistry definitions) {
        this.repository = new ElementRepository(database, tables);
        this.definitions = definitions;
    }

    /// Whether the saga waits for the reply to an element.
    public boolean areAwaitedBy(StoredSaga saga) {
        var steps = elementTypesOf(saga).keySet();
        return !steps.isEmpty()
                && saga.state().awaiting().stream()
                        .flatMap(awaited -> ElementName.parse(awaited.step()).stream())
                        .anyMatch(element -> steps.contains(element.step()));
    }

    /// Returns a copy of the saga with its elements, which are loaded lazily.
    public <D> Saga<D> attachTo(Saga<D> saga, StoredSaga stored) {
        var replies = new HashMap<>(saga.replies());
        elementTypesOf(stored)
                .forEach((step, type) ->
                        replies.put(ElementValues.keyOf(step), ElementValues.storedIn(new Loader(stored, step, type))));
        return new Saga<>(saga.id(), saga.businessKey(), saga.data(), replies);
    }

    /// Checks at startup that one stored element of each step and version can be read.
    ///
    /// @return a description of the stranded sagas, if an element cannot be read
    public Optional<String> check(SagaViews views) {
        if (!definitions.hasElements()) {
            return Optional.empty();
        }
        return repository.samples().stream()
                .flatMap(sample -> views.get(sample.sagaId()).flatMap(saga -> flawOf(sample, saga)).stream())
                .findFirst();
    }

    /// Stores the changed elements, or deletes all elements if the saga has ended.
    public void save(StoredSaga saga, Moved moved) {
        var types = elementTypesOf(saga);
        var changed = moved.changed();
        if (!types.isEmpty() && moved.state().hasEnded()) {
            repository.delete(saga.id());
        } else if (changed != null) {
            types.forEach((step, type) -> {
                if (changed.replies().get(ElementValues.keyOf(step)) instanceof ElementValues values) {
                    save(saga, step, type, values.changes());
                }
            });
        }
    }

    private void save(StoredSaga saga, String step, Class<?> type, Map<Integer, Element> changes) {
        var codec = definitions.codec(type);
        var rows = changes.entrySet().stream()
                .map(it -> new Row(
                        it.getKey(),
                        codec.write(it.getValue().value()).stored(),
                        it.getValue().hasReply()))
                .toList();
        if (!rows.isEmpty()) {
            repository.save(saga.id(), step, rows);
        }
    }

    private Optional<String> flawOf(Sample sample, StoredSaga saga) {
        var type = elementTypesOf(saga).get(sample.step());
        try {
            if (type != null) {
                new Loader(saga, sample.step(), type).load(0, 0);
            }
            return Optional.empty();
        } catch (StrandedSagaException e) {
            return Optional.of(e.of(sample.count()));
        }
    }

    private Map<String, Class<?>> elementTypesOf(StoredSaga saga) {
        return definitions.of(saga).map(SagaDefinition::elementTypes).orElse(Map.of());
    }

    private final class Loader implements ElementValues.Loader {
        private final StoredSaga saga;
        private final String step;
        private final Class<?> type;
        private final Map<Integer, Element> loaded = new HashMap<>();

        Loader(StoredSaga saga, String step, Class<?> type) {
            this.saga = saga;
            this.step = step;
            this.type = type;
        }

        @Override
        public Element get(int index) {
            if (!loaded.containsKey(index)) {
                load(index, index);
            }
            return Objects.requireNonNull(
                    loaded.get(index),
                    () -> "the row of %s of saga %s is missing".formatted(new ElementName(step, index), saga.id()));
        }

        @Override
        public List<Element> all() {
            return load(0, ForEach.MAX_ELEMENTS);
        }

        private List<Element> load(int first, int last) {
            return repository.find(saga.id(), step, first, last).stream()
                    .map(row -> loaded.computeIfAbsent(
                            row.index(),
                            index -> new Element(definitions.readElement(saga, type, row.value()), row.hasReply())))
                    .toList();
        }
    }
}
