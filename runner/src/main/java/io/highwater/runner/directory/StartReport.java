package io.highwater.runner.directory;

import io.highwater.runner.PlatformException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The files in `run/` through which the runner reports startup progress to `up --detach` and `status`.
public record StartReport(RunDirectory directory) {
    public enum Outcome {
        HEALTHY,
        FAILED,
        STANDS_STILL
    }

    /// Removes the report of an earlier start.
    public void clear() {
        try {
            for (Outcome outcome : Outcome.values()) {
                Files.deleteIfExists(marker(outcome));
            }
            Files.writeString(story(), "");
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    public void add(String line) {
        try {
            Files.writeString(story(), line + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    public void end(Outcome outcome) {
        try {
            Files.writeString(marker(outcome), "");
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /// Returns the complete lines written so far.
    public List<String> lines() {
        try {
            String text = Files.readString(story());
            return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /// Formats the report line for an optional process that failed to start.
    public static String leftOut(String process, String reason) {
        return "the platform runs without %s, which %s".formatted(process, reason);
    }

    /// Returns the reason from the process's [#leftOut] line, or empty if the last start reported none.
    public Optional<String> whyLeftOut(String process) {
        String beginning = leftOut(process, "");
        List<String> lines = Files.exists(story()) ? lines() : List.of();
        return lines.stream()
                .filter(line -> line.startsWith(beginning))
                .map(line -> line.substring(beginning.length()))
                .findFirst();
    }

    /// Returns the outcome, or empty while startup is in progress.
    public Optional<Outcome> outcome() {
        return Stream.of(Outcome.values())
                .filter(outcome -> Files.exists(marker(outcome)))
                .findFirst();
    }

    private Path story() {
        return directory.folder("run").resolve("start.txt");
    }

    private Path marker(Outcome outcome) {
        return directory.folder("run").resolve("start." + outcome);
    }

    private PlatformException unusable(IOException cause) {
        return new PlatformException("cannot use " + story() + ": " + cause, cause);
    }
}
