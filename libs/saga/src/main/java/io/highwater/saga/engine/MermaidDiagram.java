package io.highwater.saga.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/// Draws a definition as a Mermaid flowchart: solid arrows for successes, dotted ones for failures. Steps that run
/// in parallel share a box.
final class MermaidDiagram<D> {
    private final SagaDefinition<D> definition;
    private final List<Stage<D>> stages;
    private final List<String> lines = new ArrayList<>();

    MermaidDiagram(SagaDefinition<D> definition) {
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
            case LOCAL -> "[[%s]]";
            case WAIT -> "[/%s/]";
        };
        box(
                actions(index),
                stage.steps().stream()
                        .map(step -> shape.formatted(quoted(label(step))))
                        .toList());
        var next = index + 1 < stages.size() ? actions(index + 1) : "completed";
        lines.add("%s -- %s --> %s".formatted(actions(index), successes(stage, Leg.ACTION), next));
        var moves = stage.names().stream()
                .flatMap(name -> definition.waitOf(name).stream())
                .flatMap(wait -> wait.moves().updates().keySet().stream())
                .map(Class::getSimpleName)
                .distinct()
                .collect(Collectors.joining(", "));
        if (!moves.isEmpty()) {
            lines.add("%1$s -- %2$s --> %1$s".formatted(actions(index), quoted("moved by " + moves)));
        }
        if (stage.steps().stream().allMatch(step -> step instanceof Step.Conditional || isForEach(step))) {
            lines.add("%s -- \"omitted\" --> %s".formatted(actions(index), next));
        }
    }

    private String label(Step<D> step) {
        var remarks = new StringJoiner(", ", " (", ")").setEmptyValue("");
        if (step.kind() != StepKind.COMPENSATABLE && step.kind() != StepKind.RETRIABLE) {
            remarks.add(step.kind().name().toLowerCase(Locale.ROOT));
        }
        ElementStep.of(step)
                .ifPresent(it -> remarks.add(
                        "for each %s, %s at once".formatted(it.elementType().getSimpleName(), it.maxConcurrency())));
        if (step instanceof Step.Conditional) {
            remarks.add("conditional");
        }
        return step.name() + remarks;
    }

    private void drawFailures(int index) {
        var stage = stages.get(index);
        var refusals = stage.names().stream()
                .flatMap(step -> definition.refusalsOf(step).stream())
                .map(Class::getSimpleName)
                .distinct()
                .collect(Collectors.joining(", "));
        if (!refusals.isEmpty()) {
            // A refused step has changed nothing, but parallel steps or other elements may have.
            var isOneCommand =
                    stage.steps().size() == 1 && !isForEach(stage.steps().getFirst());
            failure(index, refusals, compensations(isOneCommand ? index - 1 : index));
        }
        if (!definition.isDecidedIn(stage)) {
            // Only a command can take effect without a reply, so only then is this stage compensated too.
            failure(index, breaks(stage), compensations(stage.kind().sendsCommand() ? index : index - 1));
        }
        if (hasCompensation(index)) {
            box(
                    compensations(index),
                    stage.names().stream()
                            .map(name -> "[%s]".formatted(quoted("compensate " + name)))
                            .toList());
            lines.add("%s -- %s --> %s"
                    .formatted(compensations(index), successes(stage, Leg.COMPENSATION), compensations(index - 1)));
        }
    }

    private String breaks(Stage<D> stage) {
        return switch (stage.kind()) {
            case LOCAL -> "failed, cancelled";
            case WAIT ->
                stage.names().stream()
                        .flatMap(name -> definition.waitOf(name).stream())
                        .filter(wait -> !wait.continuesOnTimeout())
                        .map(wait -> "timed out %s, ".formatted(wait.limit()))
                        .distinct()
                        .collect(Collectors.joining("", "", "cancelled"));
            default -> "timed out, cancelled";
        };
    }

    private void failure(int index, String label, String target) {
        lines.add("%s -. %s .-> %s".formatted(actions(index), quoted(label), target));
    }

    private void box(String id, List<String> nodes) {
        if (nodes.size() == 1) {
            lines.add(id + nodes.getFirst());
            return;
        }
        // The label is fixed, because applications test that their documents contain the diagram's exact text.
        lines.add("subgraph %s [\"side by side\"]".formatted(id));
        for (int index = 0; index < nodes.size(); index++) {
            lines.add("    %s_%s%s".formatted(id, index + 1, nodes.get(index)));
        }
        lines.add("end");
    }

    private String successes(Stage<D> stage, Leg leg) {
        return quoted(stage.names().stream().map(name -> success(leg, name)).collect(Collectors.joining(" and ")));
    }

    private String success(Leg leg, String step) {
        var replies = definition.replies(leg, step);
        var ways = new StringJoiner(" or ").setEmptyValue("done");
        var isCollected = leg == Leg.ACTION
                && definition.elementStep(step).map(ElementStep::collector).isPresent();
        if (replies.success() != null) {
            ways.add(replies.success().getSimpleName()
                    + (replies.successChangesData() || isCollected ? " (changes the data)" : ""));
        }
        definition.waitOf(step).filter(Wait::continuesOnTimeout).ifPresent(wait -> ways.add(wait.limit()));
        return ways.toString();
    }

    private boolean isForEach(Step<D> step) {
        return ElementStep.of(step).isPresent();
    }

    private boolean hasCompensation(int index) {
        return stages.get(index).names().stream().anyMatch(definition::hasCompensation);
    }

    private static String actions(int index) {
        return "step" + (index + 1);
    }

    /// Returns the node id of the last compensation up to this stage, or else that of the rejection or the end.
    private String compensations(int index) {
        if (index >= 0) {
            return hasCompensation(index) ? "compensation" + (index + 1) : compensations(index - 1);
        }
        return definition.rejection().isPresent() ? "rejection" : "rejected";
    }

    /// Quotes a label, and escapes special characters as `#<code>;` so that Mermaid does not parse them.
    private static String quoted(String text) {
        return text.codePoints()
                .mapToObj(code -> Character.isLetterOrDigit(code) || " -_.,()".indexOf(code) >= 0
                        ? Character.toString(code)
                        : "#%s;".formatted(code))
                .collect(Collectors.joining("", "\"", "\""));
    }
}
