package io.highwater.runner.workload;

import io.highwater.runner.PlatformException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A command line that the user has named.
///
/// @param folder the working directory
public record ShellCommand(String line, Path folder) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /// @param problem how the command has ended; empty if it has succeeded
    record Result(List<String> output, List<String> errors, Optional<String> problem) {}

    /// Runs the command, and ends it with its children after two minutes.
    ///
    /// @param scratch a folder for the output. A pipe would stay open as long as any child of the command lives
    Result run(Map<String, String> environment, Path scratch) throws InterruptedException {
        try {
            Path output = Files.createTempFile(scratch, "output", "");
            Path errors = Files.createTempFile(scratch, "errors", "");
            var builder = new ProcessBuilder("sh", "-c", line)
                    .directory(folder.toFile())
                    .redirectOutput(output.toFile())
                    .redirectError(errors.toFile());
            builder.environment().putAll(environment);
            Optional<String> problem = await(builder.start());
            return new Result(take(output), take(errors), problem);
        } catch (IOException e) {
            throw new PlatformException("cannot run '%s': %s".formatted(line, e), e);
        }
    }

    private Optional<String> await(Process process) throws IOException, InterruptedException {
        try {
            process.getOutputStream().close();
            if (!process.waitFor(TIMEOUT)) {
                return Optional.of("'%s' did not end within %s s".formatted(line, TIMEOUT.toSeconds()));
            }
            return process.exitValue() == 0
                    ? Optional.empty()
                    : Optional.of("'%s' ended with exit code %s".formatted(line, process.exitValue()));
        } finally {
            if (process.isAlive()) {
                var children = process.descendants().toList();
                process.destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
            }
        }
    }

    private static List<String> take(Path file) throws IOException {
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        Files.delete(file);
        return text.lines().toList();
    }
}
