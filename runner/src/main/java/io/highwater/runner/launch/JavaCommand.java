package io.highwater.runner.launch;

import io.highwater.runner.topology.SharedSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Builds the first part of a `java` command line: the executable and the JVM options.
record JavaCommand(Installation installation, SharedSettings settings) {
    private static final Path HUGE_PAGES = Path.of("/sys/kernel/mm/transparent_hugepage");

    /// @param kind the name of a JVM options file in `infrastructure/java`, without its extension
    List<String> plain(String kind, String process) {
        return new ArrayList<>(List.of(
                installation.java().toString(), "@" + installation.javaOptions(kind), "-Xmx" + settings.heap(process)));
    }

    /// Like [#plain], but adds transparent huge pages, and the C2 compiler if the settings enable it.
    List<String> tuned(String kind, String process) {
        var command = plain(kind, process);
        if (settings.compilesFully()) {
            command.add("-XX:TieredStopAtLevel=4");
        }
        // Ten JVMs share the cores, and context switches cause TLB misses. Only Linux has this option.
        if (Files.exists(HUGE_PAGES)) {
            command.addAll(List.of("-XX:+UseTransparentHugePages", "-Xlog:pagesize=off"));
        }
        return command;
    }
}
