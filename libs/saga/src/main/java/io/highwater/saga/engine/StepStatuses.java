package io.highwater.saga.engine;

import io.highwater.saga.engine.SagaState.StepState;
import io.highwater.saga.engine.internal.ElementRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The statuses of a saga's steps and of their elements, by name: [SagaState#steps] in a form that can be changed.
///
/// Lives for one call; not thread-safe.
final class StepStatuses {
    private static final StepStatus[] NO_ELEMENTS = {};

    private final SagaDefinition<?> definition;
    private final Map<String, StepStatus> steps = new LinkedHashMap<>();
    private final Map<String, StepStatus[]> elements = new HashMap<>();

    StepStatuses(SagaDefinition<?> definition, List<StepState> states) {
        this.definition = definition;
        states.forEach(state -> steps.put(state.name(), state.status()));
        for (var state : states.reversed()) { // The last range of a step has the size of its list.
            ElementRange.parse(state.name())
                    .filter(range -> definition.elementStep(range.step()).isPresent())
                    .ifPresent(range -> {
                        steps.remove(state.name());
                        var all = elements.computeIfAbsent(range.step(), step -> new StepStatus[range.last() + 1]);
                        Arrays.fill(all, range.first(), range.last() + 1, state.status());
                    });
        }
    }

    StepStatus get(String name) {
        return definition
                .element(name)
                .map(element -> get(element.step(), element.index()))
                .orElseGet(() -> Objects.requireNonNull(steps.get(name), name));
    }

    StepStatus get(String step, int index) {
        return elementsOf(step)[index];
    }

    void set(String name, StepStatus status) {
        definition
                .element(name)
                .ifPresentOrElse(
                        element -> elementsOf(element.step())[element.index()] = status, () -> steps.put(name, status));
    }

    /// 0 until the step has read its list.
    int elementCount(String step) {
        return elementsOf(step).length;
    }

    void addElements(String step, int count) {
        var all = new StepStatus[count];
        Arrays.fill(all, StepStatus.PENDING);
        elements.put(step, all);
    }

    List<StepState> toStates() {
        var states = new ArrayList<StepState>();
        steps.forEach((step, status) -> {
            states.add(new StepState(step, status));
            var all = elementsOf(step);
            int first = 0;
            for (int index = 0; index < all.length; index++) {
                if (index == all.length - 1 || all[index + 1] != all[index]) {
                    states.add(new StepState(new ElementRange(step, first, index).toString(), all[index]));
                    first = index + 1;
                }
            }
        });
        return states;
    }

    private StepStatus[] elementsOf(String step) {
        return elements.getOrDefault(step, NO_ELEMENTS);
    }
}
