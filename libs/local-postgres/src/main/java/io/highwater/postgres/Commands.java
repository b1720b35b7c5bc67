package io.highwater.postgres;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Runs short programs to their end.
final class Commands {
    private Commands() {}

    /// Returns what the program printed.
    ///
    /// @throws IOException if it is missing or fails; the message has what it printed
    static String run(List<String> command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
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
