package io.highwater.runner.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The context switch counts of the live threads of a process and its descendants. Linux only.
///
/// @param byThread the counts by `/proc` path; empty on other systems
record ContextSwitches(Map<Path, Long> byThread) {
    static final ContextSwitches UNKNOWN = new ContextSwitches(Map.of());

    static ContextSwitches of(ProcessHandle process) {
        var byThread = new HashMap<Path, Long>();
        Stream.concat(Stream.of(process), process.descendants())
                .flatMap(each -> threadsOf(each).stream())
                .forEach(thread -> byThread.put(thread, count(thread)));
        return new ContextSwitches(byThread);
    }

    long since(ContextSwitches before) {
        return byThread.entrySet().stream()
                .mapToLong(now -> Counters.growth(before.byThread.getOrDefault(now.getKey(), 0L), now.getValue()))
                .sum();
    }

    private static List<Path> threadsOf(ProcessHandle process) {
        try (var threads = Files.list(Path.of("/proc", String.valueOf(process.pid()), "task"))) {
            return threads.toList();
        } catch (IOException | UncheckedIOException _) { // not Linux, or the process has just exited
            return List.of();
        }
    }

    /// Returns the sum of a thread's voluntary and involuntary context switches.
    private static long count(Path thread) {
        try (var lines = Files.lines(thread.resolve("status"), ISO_8859_1)) {
            return lines.filter(line -> line.contains("voluntary_ctxt_switches:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        } catch (IOException | UncheckedIOException _) { // the thread has just exited
            return 0;
        }
    }
}
