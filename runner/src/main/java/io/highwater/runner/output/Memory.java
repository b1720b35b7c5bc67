package io.highwater.runner.output;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Measures memory as proportional set size (PSS), which divides shared pages among their processes so that the figures
/// add up. Linux only.
public final class Memory {
    private static final String PROPORTIONAL = "Pss:";

    private Memory() {}

    /// Returns the memory of a process and its descendants in MiB, or 0 if it is unavailable.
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
            // This is not Linux, or the process has just exited.
            return 0;
        }
    }
}
