package io.highwater.runner.platform;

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
record ProcessSpec(
        String name,
        Kind kind,
        Command command,
        Map<String, String> environment,
        Health health,
        String url,
        List<ProcessSpec> hosted) {

    ProcessSpec {
        environment = Map.copyOf(environment);
        hosted = List.copyOf(hosted);
    }

    ProcessSpec(String name, Kind kind, Command command, Map<String, String> environment, Health health, String url) {
        this(name, kind, command, environment, health, url, List.of());
    }

    /// What has a port, a health and a log of its own: the applications inside, or else the process itself.
    List<ProcessSpec> parts() {
        return hosted.isEmpty() ? List.of(this) : hosted;
    }

    enum Kind {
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
    interface Command {
        List<String> prepare();
    }
}
