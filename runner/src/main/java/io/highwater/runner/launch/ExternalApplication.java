package io.highwater.runner.launch;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import io.highwater.runner.topology.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// An application that is excluded with `--without` and started by the user.
public record ExternalApplication(RunDirectory directory, String name) {
    /// The tracing variables, except OTLP headers, which contain secrets.
    private static final Pattern TRACING = Pattern.compile("OTEL_(?!.*HEADERS)\\w+|HIGHWATER_CONSOLE_TRACE_URL");

    /// Fails fast if a required service has no instance, or is left out and unhealthy. Each check takes a few
    /// seconds at most.
    ///
    /// @param unneeded the services that the calling command does not need
    /// @throws PlatformException if a required service is unavailable
    public static void requireJoined(RunDirectory directory, Set<String> unneeded) {
        ProcessLayout layout = directory.layout();
        for (String name : layout.scale().keySet()) {
            if (layout.instancesOf(name).isEmpty() && !unneeded.contains(name)) {
                throw new PlatformException(
                        "%1$s has no instance; './highwater scale %1$s 1' starts one".formatted(name));
            }
        }
        for (String name : layout.without()) {
            String complaint = unneeded.contains(name)
                    ? ""
                    : HealthCheck.http(directory.ports().of(name), Applications.HEALTH)
                            .complaint();
            if (!complaint.isEmpty()) {
                throw new PlatformException(
                        "%s was left out by --without, and %s; start it first".formatted(name, complaint));
            }
        }
    }

    /// Writes the variables to a file that shells and IDEs can read. It has paths to secrets, but no secrets.
    ///
    /// @param own the application's variables; an empty value means unset
    /// @param inherited the runner's environment, from which the tracing variables are copied
    public void writeVariables(Map<String, String> own, Map<String, String> inherited) {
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
            throw new PlatformException("cannot write " + variables() + ": " + e, e);
        }
    }

    public String howToStart(Optional<Project> project) {
        var service = ServiceCatalog.current().get(name);
        return """
            %s is left out; run its main class in an IDE, or: %s
            %sit needs variables: (set -a; . %s; mvn ...)
            """.formatted(
                        name,
                        mavenCommand(service, project),
                        name.equals(Ports.CONSOLE) || !service.settings().isEmpty()
                                ? ""
                                : "with other ports, data or brokers, or with --secure or traces, ",
                        quoted(variables().toString()));
    }

    private static String mavenCommand(ServiceDefinition service, Optional<Project> project) {
        if (service.external()) {
            return "mvn spring-boot:run";
        }
        // Only Highwater's parent POM makes spring-boot:run skip the modules without a main class.
        String command = project.filter(own -> own.hasModule(service.module())).isPresent()
                ? "mvn -DskipTests -pl %1$s -am install && mvn -pl %1$s spring-boot:run"
                : "mvn -Punchecked -pl %s -am spring-boot:run";
        return command.formatted(service.module());
    }

    private Path variables() {
        return directory.folder("run").resolve(name + ".env");
    }

    private static String quoted(String value) {
        return value.matches("[\\w./:,-]+") ? value : "'" + value.replace("'", "'\\''") + "'";
    }
}
