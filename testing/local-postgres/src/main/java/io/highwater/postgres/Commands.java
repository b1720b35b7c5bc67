package io.highwater.postgres;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Runs short-lived programs to completion.
final class Commands {
    private Commands() {}

    /// Runs the command and returns its output.
    ///
    /// @throws IOException if the program is missing or fails; the message contains its output
    static String run(List<String> command) throws IOException {
        return run(command, "");
    }

    /// Like [#run(List)], with a few lines of standard input.
    static String run(List<String> command, String input) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (var stream = process.getOutputStream()) {
            stream.write(input.getBytes(StandardCharsets.UTF_8));
        }
        try (var stream = process.getInputStream()) {
            String output = new String(stream.readAllBytes(), StandardCharsets.UTF_8).strip();
            if (process.waitFor() != 0) {
                throw new IOException(
                        output.isEmpty()
                                ? "%s ended with exit code %s".formatted(String.join(" ", command), process.exitValue())
                                : output);
            }
            return output;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
