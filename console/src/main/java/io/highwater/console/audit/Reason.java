package io.highwater.console.audit;

import io.highwater.console.reading.ProblemException;

/// An operator's reason for an action, with the same limits as in the services.
///
/// @param text rejected with a [ProblemException] if blank or too long
public record Reason(String text) {
    private static final int MAX_CHARS = 1_000;

    public Reason {
        if (text.isBlank() || text.length() > MAX_CHARS) {
            throw ProblemException.invalid(
                    "Give a reason of 1 to %s characters. Nothing was done.".formatted(MAX_CHARS));
        }
    }
}
