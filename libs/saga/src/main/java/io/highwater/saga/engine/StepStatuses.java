package io.highwater.saga.engine;

import io.highwater.saga.engine.SagaState.StepState;
import io.highwater.saga.engine.internal.ElementRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The statuses of a saga's steps and their elements, by name: a mutable form of [SagaState#steps].
///
/// Lives for one call; not thread-safe.
final class StepStatuses {
    private final SagaDefinition<?> definition;
    private final Map<String, StepStatus> steps = new LinkedHashMap<>();
    private final Map<String, ElementStatuses> elements = new HashMap<>();

    StepStatuses(SagaDefinition<?> definition, List<StepState> states) {
        this.definition = definition;
        for (var state : states) {
            ElementRange.parse(state.name())
                    .filter(range -> definition.elementStep(range.step()).isPresent())
                    .ifPresentOrElse(
                            range -> elementsOf(range.step()).addUpTo(range.last(), state.status()),
                            () -> steps.put(state.name(), state.status()));
        }
    }

    StepStatus get(String name) {
        return definition
                .element(name)
                .map(element -> elementsOf(element.step()).get(element.index()))
                .orElseGet(() -> Objects.requireNonNull(steps.get(name), name));
    }

    void set(String name, StepStatus status) {
        definition
                .element(name)
                .ifPresentOrElse(
                        element -> elementsOf(element.step()).set(element.index(), status),
                        () -> steps.put(name, status));
    }

    ElementStatuses elementsOf(String step) {
        return elements.computeIfAbsent(step, name -> new ElementStatuses());
    }

    List<StepState> toStates() {
        var states = new ArrayList<StepState>();
        steps.forEach((step, status) -> {
            states.add(new StepState(step, status));
            if (elements.containsKey(step)) {
                states.addAll(elementsOf(step).toStates(step));
            }
        });
        return states;
    }
}
