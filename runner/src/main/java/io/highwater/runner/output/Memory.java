package io.highwater.runner.output;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// What processes take of the machine's memory. Pages that several of them use are shared out among them, so that the
/// shares add up to the whole. Only Linux tells.
public final class Memory {
    private static final String PROPORTIONAL = "Pss:";

    private Memory() {}

    /// In MiB, with all its children; 0 if the system does not tell.
    public static long of(ProcessHandle process) {
        return Stream.concat(Stream.of(process), process.descendants())
                        .mapToLong(one -> kibibytes(Path.of("/proc", String.valueOf(one.pid()), "smaps_rollup")))
                        .sum()
                / 1024;
    }

    private static long kibibytes(Path rollup) {
        try (var lines = Files.lines(rollup)) {
            return lines.filter(line -> line.startsWith(PROPORTIONAL))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        } catch (IOException | UncheckedIOException e) {
            // Another system, or the process has just ended.
            return 0;
        }
    }
}
