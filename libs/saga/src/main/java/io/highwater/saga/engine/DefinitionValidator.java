package io.highwater.saga.engine;

import java.util.HashSet;
import java.util.List;

/// Validates the steps of a definition, and throws [IllegalArgumentException] if they are inconsistent.
record DefinitionValidator<D>(SagaDefinition<D> definition) {
    private static final int MAX_STEP_CHARS = 64;

    static void requireName(String what, String name, int maxChars) {
        require(
                !name.isBlank() && name.length() <= maxChars,
                "%s must have 1 to %s characters but is \"%s\"".formatted(what, maxChars, name));
    }

    void run() {
        require(!definition.stages().isEmpty(), "%s needs at least one step".formatted(definition));
        requireDistinctNames();
        requireOrderOfKinds();
        definition.elementTypes().keySet().forEach(this::requireIntactForEach);
        definition.waits().forEach(this::requireOwnMessages);
        definition.waits().forEach(this::requireOwnMoves);
    }

    private void requireDistinctNames() {
        var names = new HashSet<>(List.of(SagaDefinition.REJECTION));
        for (var step : definition.steps()) {
            requireName("a step's name", step.name(), MAX_STEP_CHARS);
            require(names.add(step.name()), "in %s the step name %s is taken".formatted(definition, step.name()));
        }
    }

    private void requireIntactForEach(String name) {
        var declared = definition.elementStep(name).orElseThrow();
        require(
                definition.step(name).orElseThrow().unconditional().equals(declared.asStep()),
                "in %s, %s is made from the parts of a ForEach: change the step that is given to the ForEach instead"
                        .formatted(definition, name));
        require(
                definition.steps().stream().noneMatch(step -> step.name().startsWith(name + "[")),
                "in %s, step names that begin with %s[ are taken by its elements".formatted(definition, name));
    }

    private void requireOrderOfKinds() {
        var earlier = StepKind.COMPENSATABLE;
        for (var stage : definition.stages()) {
            if (stage.kind().sendsCommand()) {
                require(
                        !earlier.decides() || stage.kind() == StepKind.RETRIABLE,
                        "in %s, %s cannot follow a %s step".formatted(definition, stage.outline(), earlier));
                earlier = stage.kind();
            } else if (earlier.decides()) {
                stage.names().forEach(this::requireForwardOnly);
            }
        }
    }

    private void requireForwardOnly(String step) {
        require(
                definition.refusalsOf(step).isEmpty() && !definition.hasCompensation(step),
                "in %s, %s comes after the decision (the pivot or a retriable step), so it can have no refusal and no compensation"
                        .formatted(definition, step));
    }

    /// Requires unique message types per wait, as a signal names no step and may repeat. Refusals may be shared.
    private void requireOwnMessages(Wait<D> wait) {
        var taken = definition.replyTypes();
        definition.waits().stream()
                .filter(other -> !other.equals(wait))
                .forEach(other -> other.message().ifPresent(taken::add));
        for (var type : wait.messages().types()) {
            require(
                    taken.stream().noneMatch(other -> ReplyTypes.overlap(type, other)),
                    "in %s, %s ends both %s and another step: give the wait a message of its own"
                            .formatted(definition, type.getSimpleName(), wait.name()));
        }
    }

    /// Requires that a message that moves a wait ends no step. Several waits may share such a message.
    private void requireOwnMoves(Wait<D> wait) {
        var taken = definition.replyTypes();
        definition.waits().forEach(other -> taken.addAll(other.messages().types()));
        for (var type : wait.moves().updates().keySet()) {
            require(
                    taken.stream().noneMatch(other -> ReplyTypes.overlap(type, other)),
                    "in %s, %s both moves %s and ends a step: use a message of its own to move the wait"
                            .formatted(definition, type.getSimpleName(), wait.name()));
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
