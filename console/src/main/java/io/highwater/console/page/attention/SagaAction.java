package io.highwater.console.page.attention;

import io.highwater.console.reading.ProblemException;
import java.util.List;

/// An operator's action on a saga.
///
/// @param path the last segment of the action's URL, in the console and in the service
record SagaAction(String path, String label, String effect) {
    static final List<SagaAction> ALL = List.of(
            new SagaAction("retry", "Retry", "Sends the command again, with the full timeout."),
            new SagaAction(
                    "compensate",
                    "Compensate",
                    "Undoes all steps, and ends the saga as rejected. Not possible once its pivot step has been sent."
                            + " Only operators see your reason."),
            new SagaAction(
                    "skip-step",
                    "Skip step",
                    "Goes on without the answer, for a step that you have done by hand. Its command is withdrawn, so its service"
                            + " will not do or record the work, not even when it is back. If the service has done it after all,"
                            + " the saga asks for an operator."),
            new SagaAction(
                    "resolve",
                    "Resolve",
                    "Confirms that you have dealt with a skipped step that ran after all, for example by undoing what"
                            + " was done twice. At a wait, it discards the early messages that cannot be applied."),
            new SagaAction("suspend", "Suspend", "Sends no command until the saga is resumed. Answers still count."),
            new SagaAction("resume", "Resume", "Lets a suspended saga go on."));

    /// Whether this applies to one element of a step, because it is about a single command.
    boolean isForOneCommand() {
        return path.equals("skip-step") || path.equals("resolve");
    }

    static SagaAction at(String path) {
        return ALL.stream()
                .filter(action -> action.path.equals(path))
                .findAny()
                .orElseThrow(() -> ProblemException.missing("Sagas have no action '%s'.".formatted(path)));
    }
}
