package io.highwater.saga.engine;

import io.highwater.saga.engine.Operation.Action;
import io.highwater.saga.engine.SagaState.Awaiting;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Decides which of an operator's actions a saga allows, without running a function of its definition.
///
/// Lives for one call; not thread-safe.
record OperationRules<D>(DecisionBuilder<D> decision) {
    private static final int MAX_OFFERED_STEPS = 20;

    /// Returns the awaited commands that an [Operation]'s step stands for.
    List<Awaiting> meantBy(String step) {
        return decision.awaited().stream()
                .filter(awaited ->
                        List.of("", awaited.step(), stepNameOf(awaited)).contains(step))
                .toList();
    }

    /// Returns the steps for which the action is allowed, the most urgent first. An action on the whole saga has one.
    List<String> stepsFor(Action action) {
        var byUrgency = decision.awaited().stream().sorted(Comparator.comparing(awaited -> awaited.dueAt() != null));
        var allowed = switch (action) {
            case SKIP_STEP, RESOLVE ->
                byUrgency
                        .filter(awaited -> whyNot(action, List.of(awaited)).isEmpty())
                        .map(Awaiting::step);
            case RETRY ->
                byUrgency
                        .map(this::stepNameOf)
                        .distinct()
                        .filter(step -> whyNot(action, step).isEmpty());
            case COMPENSATE, SUSPEND, RESUME ->
                byUrgency
                        .map(this::stepNameOf)
                        .limit(1)
                        .filter(step -> whyNot(action, step).isEmpty());
        };
        return allowed.limit(MAX_OFFERED_STEPS).toList();
    }

    /// Returns why the action is refused, or empty if it is allowed.
    Optional<String> whyNot(Action action, String step) {
        var meant = meantBy(step);
        if (meant.isEmpty()) {
            return Optional.of(
                    decision.ranAfterSkip(step)
                            ? step + " was skipped, but has run after all: resolve it"
                            : "the saga waits for %s, not for %s".formatted(awaitedSteps(), step));
        }
        return whyNot(action, meant);
    }

    /// Whether this is a running wait, which keeps its end time. A wait that has escalated is not running.
    boolean isWaiting(Awaiting awaited) {
        return decision.definition().waitOf(awaited.step()).isPresent()
                && awaited.dueAt() != null
                && !decision.failedToBegin(awaited);
    }

    private Optional<String> whyNot(Action action, List<Awaiting> meant) {
        return switch (action) {
            case RETRY -> whyNotRetried(meant);
            case COMPENSATE -> whyNotCompensated(meant.getFirst());
            case SKIP_STEP -> whyNotSkipped(meant);
            case SUSPEND -> refusedIf(decision.isSuspended(), "the saga is suspended already");
            case RESUME -> refusedIf(!decision.isSuspended(), "the saga is not suspended");
            case RESOLVE ->
                refusedIf(
                        new EarlyMessageHandler<>(decision).stuckAmong(meant).isEmpty(),
                        "no skipped step has run, and no early message is unusable: there is nothing to resolve");
        };
    }

    private Optional<String> whyNotRetried(List<Awaiting> meant) {
        if (decision.isSuspended()) {
            return Optional.of("the saga is suspended: resume it");
        }
        var first = meant.getFirst();
        return refusedIf(
                meant.stream().allMatch(this::isWaiting),
                "%s waits until %s: there is nothing to repeat".formatted(first.step(), first.dueAt()));
    }

    private Optional<String> whyNotCompensated(Awaiting awaited) {
        if (awaited.leg() != Leg.ACTION) {
            return Optional.of("the saga is compensating already");
        }
        var wasSent = decision.definition().sendsCommand(awaited.step()) && !decision.failedToBegin(awaited);
        return refusedIf(
                !decision.canCompensate(),
                "%s %s: from there on the saga only goes forward"
                        .formatted(awaited.step(), wasSent ? "was sent" : "follows the decision"));
    }

    private Optional<String> whyNotSkipped(List<Awaiting> meant) {
        if (meant.size() > 1) {
            return Optional.of("the saga waits for %s: name the step to skip".formatted(awaitedSteps()));
        }
        var awaited = meant.getFirst();
        var whyNot = decision.definition().whyNotSkipped(awaited.leg(), awaited.step());
        return refusedIf(!whyNot.isEmpty(), awaited.step() + " " + whyNot + (isWaiting(awaited) ? "" : ": retry it"));
    }

    private String stepNameOf(Awaiting awaited) {
        return decision.definition().stepName(awaited.step());
    }

    private String awaitedSteps() {
        return decision.awaited().stream().map(Awaiting::step).collect(Collectors.joining(" and "));
    }

    private static Optional<String> refusedIf(boolean isRefused, String why) {
        return isRefused ? Optional.of(why) : Optional.empty();
    }
}
