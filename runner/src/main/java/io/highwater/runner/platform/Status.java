package io.highwater.runner.platform;

import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// How each process of the platform with these ports is.
public final class Status {
    private final List<ProcessSpec> processes;
    private final RunDirectory directory;

    public Status(Installation installation, RunDirectory directory, Ports ports) {
        this.processes = new Processes(installation, ports).all();
        this.directory = directory;
    }

    /// What is wrong, by process; empty when all are healthy.
    Map<String, String> complaints() {
        var complaints = new LinkedHashMap<String, String>();
        for (ProcessSpec process : processes) {
            String complaint = process.health().complaint();
            if (!complaint.isEmpty()) {
                complaints.put(process.name(), complaint);
            }
        }
        return complaints;
    }

    /// Prints one line a process; returns 0 only if all are healthy.
    public int print(PrintStream out) {
        Map<String, String> complaints = complaints();
        long all = 0;
        for (ProcessSpec process : processes) {
            String complaint = complaints.get(process.name());
            long memory = directory.handle(process.name()).map(Memory::of).orElse(0L);
            all += memory;
            out.printf(
                    "%-32s %-8s %8s  %s%n",
                    process.name(),
                    complaint == null ? "healthy" : "SICK",
                    megabytes(memory),
                    complaint == null ? process.url() : complaint);
        }
        if (all > 0) {
            out.printf("%-32s %-8s %8s%n", "memory of all", "", megabytes(all));
        }
        return complaints.isEmpty() ? 0 : 1;
    }

    private static String megabytes(long memory) {
        return memory == 0 ? "" : memory + " MB";
    }
}
