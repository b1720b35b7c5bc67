package io.highwater.saga.internal.element;

import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.ForEach;
import io.highwater.saga.engine.Saga;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.internal.ElementName;
import io.highwater.saga.engine.internal.ElementValues;
import io.highwater.saga.engine.internal.ElementValues.Element;
import io.highwater.saga.internal.element.ElementRepository.Row;
import io.highwater.saga.internal.registry.SagaDefinitionRegistry;
import io.highwater.saga.store.ExactData;
import io.highwater.saga.store.StoredSaga;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Gives the engine access to the stored elements of a saga, and stores what a decision has changed. The caller has a
/// transaction, and has the saga locked.
///
/// Thread-safety: any thread.
public final class ElementStore {
    /// In a saga's state, stands for exact data that is in the row of [#NO_STEP]. It matches no column, so readers that
    /// do not look there use the column.
    private static final ExactData SET_ASIDE = new ExactData("null");

    private static final String NO_STEP = "";

    private final ElementRepository repository;
    private final SagaDefinitionRegistry definitions;

    public ElementStore(ElementRepository repository, SagaDefinitionRegistry definitions) {
        this.repository = repository;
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

    /// The same saga with its elements, which are loaded when the engine asks for them.
    public <D> Saga<D> attachTo(Saga<D> saga, StoredSaga stored) {
        var replies = new HashMap<>(saga.replies());
        elementTypesOf(stored)
                .forEach((step, type) ->
                        replies.put(ElementValues.keyOf(step), ElementValues.storedIn(new Loader(stored, step, type))));
        return new Saga<>(saga.id(), saga.businessKey(), saga.data(), replies);
    }

    /// Moves the saga's [ExactData] out of its state. That is written for the reply to each element, so it must not
    /// contain the list.
    public StoredSaga withExactDataSetAside(StoredSaga saga) {
        var exact = saga.exactData();
        if (exact == null || exact.equals(ExactData.IN_COLUMN) || exact.equals(SET_ASIDE)) {
            return saga;
        }
        repository.save(saga.id(), NO_STEP, List.of(new Row(0, exact, false)));
        return saga.with(saga.data(), SET_ASIDE, saga.replies());
    }

    /// Undoes [#withExactDataSetAside].
    public StoredSaga withExactData(StoredSaga saga) {
        return SET_ASIDE.equals(saga.exactData())
                ? saga.with(
                        saga.data(),
                        repository.find(saga.id(), NO_STEP, 0, 0).getFirst().value(),
                        saga.replies())
                : saga;
    }

    /// Deletes the elements of a saga that has ended.
    public void save(StoredSaga saga, Moved moved) {
        var types = elementTypesOf(saga);
        var changed = moved.changed();
        if (!types.isEmpty() && moved.state().status().isFinal()) {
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
