package io.highwater.runner.output;

import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.directory.StartReport;
import io.highwater.runner.launch.Installation;
import io.highwater.runner.launch.ProcessSpec;
import io.highwater.runner.launch.Processes;
import io.highwater.runner.topology.Instance;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.List;

/// Reports the health and memory of each process for `./highwater status`.
public final class Status {
    private static final String LINE = "%-34s %-8s %8s  %s%n";

    private final List<ProcessSpec> processes;
    private final RunDirectory directory;

    public Status(Installation installation, RunDirectory directory, Ports ports) {
        // The console is listed first, because users open its URL.
        this.processes = new Processes(installation, ports)
                .all(directory.layout()).stream()
                        .sorted(Comparator.comparing(
                                process -> !process.parts().getFirst().name().equals(Ports.CONSOLE)))
                        .toList();
        this.directory = directory;
    }

    /// Prints one line per process and per hosted application. Returns 0 only if all are healthy, ignoring those
    /// that are left out, scaled to zero, or optional and failed to start.
    public int print(PrintStream out) {
        boolean healthy = true;
        long all = 0;
        for (ProcessSpec process : processes) {
            long memory = directory.handle(process.name()).map(Memory::of).orElse(0L);
            all += memory;
            healthy &= print(process, megabytes(memory), out);
            for (ProcessSpec application : process.hosted()) {
                healthy &= print(application, "", out);
            }
        }
        ProcessLayout layout = directory.layout();
        for (String service : Instance.scalableServices()) {
            if (layout.instancesOf(service).isEmpty()) {
                out.printf(LINE, service, "stopped", "", "'./highwater scale %s 1' starts it".formatted(service));
            }
        }
        if (all > 0) {
            out.printf("%-34s %-8s %8s%n", "memory of all", "", megabytes(all));
        }
        return healthy ? 0 : 1;
    }

    private boolean print(ProcessSpec process, String memory, PrintStream out) {
        String complaint = process.health().complaint();
        if (complaint.isEmpty()) {
            out.printf(LINE, process.name(), "healthy", memory, process.url());
            return true;
        }
        var givenUp = new StartReport(directory).whyLeftOut(process.name());
        boolean isLeftOut = process.kind() == ProcessSpec.Kind.LEFT_OUT || givenUp.isPresent();
        out.printf(LINE, process.name(), isLeftOut ? "left out" : "SICK", memory, givenUp.orElse(complaint));
        return isLeftOut;
    }

    private static String megabytes(long memory) {
        return memory == 0 ? "" : memory + " MB";
    }
}
