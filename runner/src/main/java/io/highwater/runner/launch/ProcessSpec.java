package io.highwater.runner.launch;

import io.highwater.runner.topology.Ports;
import java.net.URI;
import java.util.List;
import java.util.Map;

/// Specifies how to run one process of the platform.
///
/// @param name the name used in logs, pid files and options
/// @param kind the role; infrastructure is started first and stopped last
/// @param command supplies the command line; called again for every start
/// @param environment variables added to the runner's own
/// @param health the health check
/// @param url the address shown to the user, or an empty string
/// @param hosted the applications that the process hosts, if it is the shared JVM
public record ProcessSpec(
        String name,
        Kind kind,
        Command command,
        Map<String, String> environment,
        HealthCheck health,
        String url,
        List<ProcessSpec> hosted) {

    public ProcessSpec {
        environment = Map.copyOf(environment);
        hosted = List.copyOf(hosted);
    }

    public ProcessSpec(
            String name, Kind kind, Command command, Map<String, String> environment, HealthCheck health, String url) {
        this(name, kind, command, environment, health, url, List.of());
    }

    /// Returns the units with their own port, health check and log: the hosted applications, or else this process.
    public List<ProcessSpec> parts() {
        return hosted.isEmpty() ? List.of(this) : hosted;
    }

    /// Returns the health check address of each of the [#parts].
    public List<String> probes(Ports ports) {
        return parts().stream()
                .map(part -> part.health() instanceof HealthCheck.Http(URI page)
                        ? page.toString()
                        : "tcp://localhost:" + ports.of(part.name()))
                .toList();
    }

    public enum Kind {
        INFRASTRUCTURE,
        /// Infrastructure that the platform runs without if its first start fails.
        OPTIONAL,
        SERVICE,
        /// An external process, which the platform only uses.
        EXTERNAL,
        /// An application that the user starts and stops.
        LEFT_OUT
    }

    /// Prepares the files that a process needs, and returns its command line.
    public interface Command {
        List<String> prepare();
    }
}
