package io.highwater.broker.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/// Resource usage of a process, read from `/proc`.
///
/// @param cpuSeconds CPU time since its start, including that of terminated child processes
/// @param residentMebibytes current resident memory
public record ProcessUsage(double cpuSeconds, double residentMebibytes) {
    /// Clock ticks per second in `/proc/<pid>/stat`: fixed to 100 on Linux for user space.
    private static final double TICKS_PER_SECOND = 100;

    public static ProcessUsage of(long pid) throws IOException {
        Path process = Path.of("/proc", Long.toString(pid));
        return new ProcessUsage(
                cpuSeconds(Files.readString(process.resolve("stat"))),
                residentMebibytes(Files.readString(process.resolve("status"))));
    }

    /// Returns the CPU time of a process and all its descendants.
    public static double cpuSecondsOfTree(long pid) {
        try {
            return ProcessHandle.of(pid).stream()
                            .flatMap(ProcessHandle::children)
                            .mapToDouble(child -> cpuSecondsOfTree(child.pid()))
                            .sum()
                    + of(pid).cpuSeconds();
        } catch (IOException _) {
            // The process has just exited, so its CPU time is added to its parent's.
            return 0;
        }
    }

    private static double cpuSeconds(String stat) {
        // The second field is the program's name and may hold spaces.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return Arrays.stream(fields, 11, 15).mapToLong(Long::parseLong).sum() / TICKS_PER_SECOND;
    }

    private static double residentMebibytes(String status) {
        // An exiting process has no VmRSS line.
        String line =
                status.lines().filter(l -> l.startsWith("VmRSS:")).findFirst().orElse("0");
        return Long.parseLong(line.replaceAll("\\D", "")) / 1024.0;
    }
}
