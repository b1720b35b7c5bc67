package io.highwater.saga.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Draws a definition as a Mermaid flowchart: solid arrows for successes, dotted ones for failures. Steps that run
/// side by side share a box.
final class Diagram<D> {
    private final SagaDefinition<D> definition;
    private final List<Stage<D>> stages;
    private final List<String> lines = new ArrayList<>();

    Diagram(SagaDefinition<D> definition) {
        this.definition = definition;
        this.stages = definition.stages();
    }

    String draw() {
        for (int index = 0; index < stages.size(); index++) {
            drawActions(index);
        }
        lines.add("completed([COMPLETED])");
        for (int index = stages.size() - 1; index >= 0; index--) {
            drawFailures(index);
        }
        definition.rejection().ifPresent(rejection -> {
            lines.add("rejection[%s]".formatted(quoted(SagaDefinition.REJECTION)));
            lines.add("rejection -- %s --> rejected"
                    .formatted(quoted(rejection.success().getSimpleName())));
        });
        lines.add("rejected([REJECTED])");
        return lines.stream().collect(Collectors.joining("\n    ", "flowchart TD\n    ", "\n"));
    }

    private void drawActions(int index) {
        var stage = stages.get(index);
        var shape = switch (stage.kind()) {
            case COMPENSATABLE -> "[%s]";
            case PIVOT -> "{{%s}}";
            case RETRIABLE -> "(%s)";
        };
        var suffix = stage.kind() == StepKind.PIVOT ? " (pivot)" : "";
        box(
                actions(index),
                names(stage).stream()
                        .map(name -> shape.formatted(quoted(name + suffix)))
                        .toList());
        var next = index + 1 < stages.size() ? actions(index + 1) : "completed";
        lines.add("%s -- %s --> %s".formatted(actions(index), successes(stage, Leg.ACTION), next));
    }

    private void drawFailures(int index) {
        var stage = stages.get(index);
        var refusals = stage.steps().stream()
                .flatMap(step -> step.action().refusals().keySet().stream())
                .map(Class::getSimpleName)
                .distinct()
                .collect(Collectors.joining(", "));
        if (!refusals.isEmpty()) {
            // A refused step has changed nothing, but those beside it may have.
            failure(index, refusals, compensations(stage.steps().size() > 1 ? index : index - 1));
        }
        if (stage.kind() == StepKind.COMPENSATABLE) {
            failure(index, "timed out, cancelled", compensations(index));
            box(
                    compensations(index),
                    names(stage).stream()
                            .map(name -> "[%s]".formatted(quoted("compensate " + name)))
                            .toList());
            lines.add("%s -- %s --> %s"
                    .formatted(compensations(index), successes(stage, Leg.COMPENSATION), compensations(index - 1)));
        }
    }

    private void failure(int index, String label, String target) {
        lines.add("%s -. %s .-> %s".formatted(actions(index), quoted(label), target));
    }

    private void box(String id, List<String> nodes) {
        if (nodes.size() == 1) {
            lines.add(id + nodes.getFirst());
            return;
        }
        lines.add("subgraph %s [\"side by side\"]".formatted(id));
        for (int index = 0; index < nodes.size(); index++) {
            lines.add("    %s_%s%s".formatted(id, index + 1, nodes.get(index)));
        }
        lines.add("end");
    }

    private String successes(Stage<D> stage, Leg leg) {
        return quoted(names(stage).stream()
                .map(name -> definition.exchange(leg, name).success().getSimpleName())
                .collect(Collectors.joining(" and ")));
    }

    private List<String> names(Stage<D> stage) {
        return stage.steps().stream().map(Step::name).toList();
    }

    private static String actions(int index) {
        return "step" + (index + 1);
    }

    /// Before the first stage comes the end.
    private String compensations(int index) {
        if (index >= 0) {
            return "compensation" + (index + 1);
        }
        return definition.rejection().isPresent() ? "rejection" : "rejected";
    }

    /// Mermaid reads `#<code>;` as that character, and nothing else in it as syntax.
    private static String quoted(String text) {
        return text.codePoints()
                .mapToObj(code -> Character.isLetterOrDigit(code) || " -_.,()".indexOf(code) >= 0
                        ? Character.toString(code)
                        : "#%s;".formatted(code))
                .collect(Collectors.joining("", "\"", "\""));
    }
}
