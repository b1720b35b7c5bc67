package io.highwater.runner.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/// Runs a command in this process.
final class CommandOutput {
    private CommandOutput() {}

    /// Runs the command line, and returns its exit code followed by its output.
    static String highwater(String... arguments) {
        var output = new ByteArrayOutputStream();
        var usualOutput = System.out;
        var usualErrors = System.err;
        try (var stream = new PrintStream(output, true, UTF_8)) {
            System.setOut(stream);
            System.setErr(stream);
            return Commands.run(arguments) + " " + output.toString(UTF_8);
        } finally {
            System.setOut(usualOutput);
            System.setErr(usualErrors);
        }
    }
}
