package io.highwater.runner.launch;

import io.highwater.runner.topology.Ports;
import java.net.URI;
import java.util.List;
import java.util.Map;

/// How to run one process of the platform.
///
/// @param name        its name in logs, pid files and options
/// @param kind        infrastructure is started first and stopped last
/// @param command     how to start it; asked for anew for every start
/// @param environment variables for it beside the runner's own
/// @param health      how to find out that it works
/// @param url         what a person opens, or an empty text
/// @param hosted      the applications inside it, if it is their common JVM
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

    /// What has a port, a health and a log of its own: the applications inside, or else the process itself.
    public List<ProcessSpec> parts() {
        return hosted.isEmpty() ? List.of(this) : hosted;
    }

    /// For each of its [#parts], the address that answers while it runs.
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

    /// Prepares what a start needs and says what to execute.
    public interface Command {
        List<String> prepare();
    }
}
