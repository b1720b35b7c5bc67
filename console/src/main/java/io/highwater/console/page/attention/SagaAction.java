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
                    "Undoes all steps, and ends the saga as rejected. Not possible once its pivot step has been sent."),
            new SagaAction("skip-step", "Skip step", "Goes on without the answer, for a step that was done by hand."),
            new SagaAction("suspend", "Suspend", "Sends no command until the saga is resumed. Answers still count."),
            new SagaAction("resume", "Resume", "Lets a suspended saga go on."));

    /// Whether this is `skip-step`, which applies to one element because it replaces a single command.
    boolean isSkip() {
        return path.equals("skip-step");
    }

    static SagaAction at(String path) {
        return ALL.stream()
                .filter(action -> action.path.equals(path))
                .findAny()
                .orElseThrow(() -> ProblemException.missing("Sagas have no action '%s'.".formatted(path)));
    }
}
