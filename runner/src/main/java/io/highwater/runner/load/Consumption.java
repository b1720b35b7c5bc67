package io.highwater.runner.load;

import io.highwater.runner.platform.Memory;
import io.highwater.runner.platform.RunDirectory;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What each process of a platform on this machine has taken so far.
///
/// @param byProcess empty for a platform that this runner did not start
record Consumption(Map<String, Share> byProcess) {
    /// A process with its children.
    ///
    /// @param cpu      since they started
    /// @param memoryMb 0 where the system does not tell
    record Share(Duration cpu, long memoryMb) {}

    static Consumption of(Optional<RunDirectory> platform) {
        var byProcess = new TreeMap<String, Share>();
        platform.ifPresent(directory -> directory
                .processes()
                .forEach(process ->
                        directory.handle(process).ifPresent(handle -> byProcess.put(process, share(handle)))));
        return new Consumption(byProcess);
    }

    private static Share share(ProcessHandle handle) {
        var cpu = Stream.concat(Stream.of(handle), handle.descendants())
                .flatMap(each -> each.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
        return new Share(cpu, Memory.of(handle));
    }

    /// Time on a processor since an earlier look.
    Duration cpuSince(Consumption before, String process) {
        var now = byProcess.getOrDefault(process, new Share(Duration.ZERO, 0)).cpu();
        var then = before.byProcess
                .getOrDefault(process, new Share(Duration.ZERO, 0))
                .cpu();
        // Less than before: it was started again.
        return now.compareTo(then) < 0 ? now : now.minus(then);
    }
}
