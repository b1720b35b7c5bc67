package io.highwater.runner.platform;

import io.highwater.files.FileFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// An application that the user starts.
record LeftOut(RunDirectory directory, String name) {

    /// In a file that both a shell and an IDE read. It names the secrets, and holds none.
    void writeVariables(Map<String, String> environment) {
        List<String> lines = environment.entrySet().stream()
                .map(variable -> variable.getKey() + "=" + quoted(variable.getValue()))
                .sorted()
                .toList();
        try {
            Files.write(variables(), lines);
        } catch (IOException e) {
            throw new PlatformException("cannot write " + variables() + ": " + FileFault.reason(variables(), e), e);
        }
    }

    String howToStart() {
        return """
            %s is left out; run its main class in an IDE, or: mvn -Punchecked -pl %s -am spring-boot:run
            %sit needs the variables in %s
            """.formatted(
                        name,
                        Applications.programOf(name),
                        List.of(Ports.DEAD_LETTER_WORKER, Ports.CONSOLE).contains(name)
                                ? ""
                                : "with other ports, data or brokers, or with --secure, ",
                        variables());
    }

    private Path variables() {
        return directory.folder("run").resolve(name + ".env");
    }

    private static String quoted(String value) {
        return value.matches("[\\w./:,-]+") ? value : "'" + value.replace("'", "'\\''") + "'";
    }
}
