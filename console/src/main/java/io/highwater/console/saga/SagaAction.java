package io.highwater.console.saga;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// An action that a saga allows now.
///
/// @param path the last segment of the action's URL, in the console and in the service
/// @param steps the steps or elements for which it has this effect; at least one
public record SagaAction(String path, String label, String effect, List<String> steps) {
    public static final List<String> PATHS =
            List.of("retry", "compensate", "skip-step", "resolve", "suspend", "resume");

    private static final int LISTED_STEPS = 20;

    private record Wording(String path, String label, String effect) {}

    /// What an awaited step does, on which the effect of an action depends.
    enum Work {
        COMMAND,
        COMPENSATION,
        CODE,
        WAIT,
        RAN_AFTER_SKIP
    }

    static List<SagaAction> allOf(Saga saga) {
        var steps = new LinkedHashMap<Wording, List<String>>();
        Map<String, List<String>> allowed = Objects.requireNonNullElse(saga.actions(), Map.of());
        for (String path : PATHS) {
            allowed.getOrDefault(path, List.of())
                    .forEach(step -> steps.computeIfAbsent(wording(path, saga.workOf(step)), _ -> new ArrayList<>())
                            .add(step));
        }
        return steps.entrySet().stream()
                .map(it -> new SagaAction(it.getKey().path, it.getKey().label, it.getKey().effect, it.getValue()))
                .toList();
    }

    public String firstStep() {
        return steps.getFirst();
    }

    /// Whether the action concerns one step, and not the whole saga.
    public boolean isForStep() {
        return List.of("retry", "skip-step", "resolve").contains(path);
    }

    /// Whether there may be more steps than the service has listed.
    public boolean isCut() {
        return steps.size() >= LISTED_STEPS;
    }

    public boolean hasChoice() {
        return steps.size() > 1;
    }

    private static Wording wording(String path, Work work) {
        return switch (path) {
            case "retry" -> new Wording(path, "Retry", retryEffect(work));
            case "skip-step" -> skip(path, work);
            case "compensate" ->
                new Wording(
                        path,
                        "Compensate",
                        "Undoes the steps so far, and ends the saga as rejected. Only operators see your reason.");
            case "resolve" ->
                work == Work.RAN_AFTER_SKIP
                        ? new Wording(
                                path,
                                "Resolve",
                                "Confirms that you have dealt with the skipped step that ran after all. It undoes nothing.")
                        : new Wording(
                                path,
                                "Discard early message",
                                "Gives up the message that cannot be applied, and waits for another.");
            case "suspend" ->
                new Wording(
                        path,
                        "Suspend",
                        "Sends no command and lets nothing time out until the saga is resumed. Answers still count.");
            default -> new Wording(path, "Resume", "Sends the awaited commands again, and lets the timers run.");
        };
    }

    private static String retryEffect(Work work) {
        return switch (work) {
            case COMMAND, RAN_AFTER_SKIP -> "Sends the command again now, with all its attempts.";
            case COMPENSATION -> "Tries again now to undo the step, with all its attempts.";
            case CODE -> "Runs the step's code again now, with all its attempts.";
            case WAIT -> "Tries again what has failed at this wait, or else waits anew.";
        };
    }

    private static Wording skip(String path, Work work) {
        return switch (work) {
            case COMMAND, RAN_AFTER_SKIP ->
                new Wording(
                        path,
                        "Skip step",
                        "Goes on without the answer, for a step that you have done by hand. Its command is withdrawn, so"
                                + " its service will not do or record the work. If it has done so after all, the saga"
                                + " asks for an operator.");
            case COMPENSATION ->
                new Wording(path, "Skip undoing", "Goes on without undoing the step, which you have done by hand.");
            case CODE -> new Wording(path, "Skip step", "Goes on without running the step's code.");
            case WAIT -> new Wording(path, "Skip the wait", "Ends the wait now, and goes on without its message.");
        };
    }
}
