package io.highwater.runner.command;

/// A confirmation prompt for irreversible changes.
public final class Confirmation {
    private Confirmation() {}

    /// Returns true only if the user enters `y` or `yes`; false at the end of input.
    public static boolean ask(String question) {
        String answer = IO.readln(question + " [y/N] ");
        return answer != null && answer.strip().matches("(?i)y|yes");
    }
}
