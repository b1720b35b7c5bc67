package io.highwater.runner.launch;

import io.highwater.runner.topology.SharedSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The beginning of the command that starts a JVM.
record JavaCommand(Installation installation, SharedSettings settings) {
    private static final Path HUGE_PAGES = Path.of("/sys/kernel/mm/transparent_hugepage");

    /// @param kind which options of the JVM it takes: a file's name in `infrastructure/java`
    List<String> plain(String kind, String process) {
        return new ArrayList<>(List.of(
                installation.java().toString(), "@" + installation.javaOptions(kind), "-Xmx" + settings.heap(process)));
    }

    /// With huge pages, and with C2 if the settings want it.
    List<String> tuned(String kind, String process) {
        var command = plain(kind, process);
        if (settings.compilesFully()) {
            command.add("-XX:TieredStopAtLevel=4");
        }
        // Ten JVMs take turns on the cores, and each turn begins without translated addresses. Only Linux has the
        // option.
        if (Files.exists(HUGE_PAGES)) {
            command.addAll(List.of("-XX:+UseTransparentHugePages", "-Xlog:pagesize=off"));
        }
        return command;
    }
}
