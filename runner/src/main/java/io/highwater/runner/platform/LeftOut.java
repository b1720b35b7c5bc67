package io.highwater.runner.platform;

import io.highwater.files.FileFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// An application that the user starts.
record LeftOut(RunDirectory directory, String name) {
    /// Headers hold secrets.
    private static final Pattern TRACING = Pattern.compile("OTEL_(?!.*HEADERS)\\w+|HIGHWATER_CONSOLE_TRACE_URL");

    /// In a file that both a shell and an IDE read. It names the secrets, and holds none.
    ///
    /// @param own an empty value means that the variable is not set
    /// @param inherited the runner's environment, of which the file gets where traces go
    void writeVariables(Map<String, String> own, Map<String, String> inherited) {
        var environment = new HashMap<>(inherited);
        environment.keySet().removeIf(variable -> !TRACING.matcher(variable).matches());
        environment.putAll(own);
        List<String> lines = environment.entrySet().stream()
                .filter(variable -> !variable.getValue().isEmpty())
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
            %sit needs variables: (set -a; . %s; mvn ...)
            """.formatted(
                        name,
                        Applications.programOf(name),
                        List.of(Ports.DEAD_LETTER_WORKER, Ports.CONSOLE).contains(name)
                                ? ""
                                : "with other ports, data or brokers, or with --secure or traces, ",
                        quoted(variables().toString()));
    }

    private Path variables() {
        return directory.folder("run").resolve(name + ".env");
    }

    private static String quoted(String value) {
        return value.matches("[\\w./:,-]+") ? value : "'" + value.replace("'", "'\\''") + "'";
    }
}
