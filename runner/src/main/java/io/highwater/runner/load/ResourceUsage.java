package io.highwater.runner.load;

import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.output.Memory;
import io.highwater.runner.supervision.ProcessorTime;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A sample of the cumulative resource usage of each process of a local platform.
///
/// @param byProcess the usage by process name; empty for a platform that this runner did not start
public record ResourceUsage(Map<String, Share> byProcess) {
    /// The usage of a process and its descendants.
    ///
    /// @param cpu the CPU time since they started
    /// @param memoryMb the memory in MiB; 0 if unavailable
    /// @param counters the metrics; empty if the process did not respond
    record Share(Duration cpu, long memoryMb, ContextSwitches switches, Optional<Counters> counters) {
        /// Returns a share with only counters, for an application in the shared JVM or started by the user.
        static Share counted(Optional<Counters> counters) {
            return new Share(Duration.ZERO, 0, ContextSwitches.UNKNOWN, counters);
        }

        boolean isMeasured() {
            return !cpu.isZero() || memoryMb > 0;
        }
    }

    private static final Share NOT_RUNNING =
            new Share(Duration.ZERO, 0, ContextSwitches.UNKNOWN, Optional.of(Counters.NONE));

    static ResourceUsage of(Optional<RunDirectory> platform) {
        var byProcess = new TreeMap<String, Share>();
        try (var http = HttpClient.newHttpClient()) {
            platform.ifPresent(directory -> {
                for (var process : directory.processes()) {
                    directory
                            .handle(process)
                            .ifPresent(handle -> byProcess.put(
                                    process, share(handle, Counters.of(process, directory.ports(), http))));
                }
                var others = new ArrayList<>(directory.layout().hosted());
                others.addAll(directory.layout().without());
                for (var application : others) {
                    byProcess.put(application, Share.counted(Counters.of(application, directory.ports(), http)));
                }
            });
        }
        return new ResourceUsage(byProcess);
    }

    Share of(String process) {
        return byProcess.getOrDefault(process, NOT_RUNNING);
    }

    private static Share share(ProcessHandle handle, Optional<Counters> counters) {
        return new Share(ProcessorTime.of(handle), Memory.of(handle), ContextSwitches.of(handle), counters);
    }

    /// Returns a process's CPU time since an earlier sample.
    Duration cpuSince(ResourceUsage before, String process) {
        var now = of(process).cpu();
        var then = before.of(process).cpu();
        // A lower value means that the process was restarted.
        return now.compareTo(then) < 0 ? now : now.minus(then);
    }
}
