package io.highwater.console.page.relay;

import io.highwater.console.reading.ProblemException;
import java.util.List;

/// An operator's action on a relay source or a quarantined row.
///
/// @param path the action's name in the console's URLs and in the relay's API
record RelayAction(String path, String label, String effect) {
    static final List<RelayAction> ON_SOURCES = List.of(
            new RelayAction(
                    "pause",
                    "Pause",
                    "Sends nothing until the source is resumed. Rows wait in the outbox, and PostgreSQL keeps its log"
                            + " for them."),
            new RelayAction("resume", "Resume", "Goes on where the source has stopped."),
            new RelayAction(
                    "resnapshot",
                    "Resnapshot",
                    "Sends every row that the outbox still keeps once more. Consumers recognise what they have"
                            + " handled. A paused source sends them once it is resumed."));

    static final List<RelayAction> ON_ROWS = List.of(
            new RelayAction("redrive", "Redrive", "Sends the row to its topic. Correct the cause first."),
            new RelayAction("discard", "Discard", "Gives the row up. No consumer will get it."));

    static RelayAction among(List<RelayAction> actions, String path) {
        return actions.stream()
                .filter(action -> action.path.equals(path))
                .findAny()
                .orElseThrow(() -> ProblemException.missing("There is no action '%s' here.".formatted(path)));
    }
}
