package io.highwater.saga.engine;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// Steps that run in parallel; often only one. The next stage begins when all of them have succeeded.
public record Stage<D>(List<Step<D>> steps) {
    public Stage {
        steps = List.copyOf(steps);
        if (steps.isEmpty()) {
            throw new IllegalArgumentException("a stage of parallel steps needs at least one step");
        }
        var kinds = steps.stream().map(Step::kind).distinct().toList();
        if (steps.size() > 1
                && (kinds.size() > 1 || kinds.contains(StepKind.PIVOT) || kinds.contains(StepKind.LOCAL))) {
            throw new IllegalArgumentException(
                    "steps that run in parallel must be all compensatable or all retriable or all waits, but %s are not"
                            .formatted(names(steps)));
        }
    }

    public StepKind kind() {
        return steps.getFirst().kind();
    }

    List<String> names() {
        return steps.stream().map(Step::name).toList();
    }

    /// Returns a string such as `book-flight + book-hotel[*] (compensatable)`, where `[*]` marks a [ForEach].
    String outline() {
        var names = steps.stream()
                .map(step -> step.name() + ElementStep.of(step).map(it -> "[*]").orElse(""))
                .collect(Collectors.joining(" + "));
        return "%s (%s)".formatted(names, kind().name().toLowerCase(Locale.ROOT));
    }

    private static <D> String names(List<Step<D>> steps) {
        return steps.stream().map(Step::name).collect(Collectors.joining(" + "));
    }
}
