package io.highwater.testcontainers.boot;

import java.util.Optional;
import java.util.OptionalInt;
import org.springframework.boot.docker.compose.core.ConnectionPorts;
import org.springframework.boot.docker.compose.core.RunningService;

/// Selects the broker's published port for clients on the host: container port 19092 if it is published, as in
/// Highwater's compose file, and otherwise 9092. A label on the compose service overrides both.
final class PublishedPort {
    /// The label whose value selects a port inside the container.
    static final String LABEL = "io.highwater.port";

    private static final int OWN_LISTENER = 19092;
    private static final int ONLY_LISTENER = 9092;

    private PublishedPort() {}

    /// Returns the host port to which the selected container port is published.
    ///
    /// @throws IllegalStateException if the service publishes none of these ports
    static int of(RunningService service) {
        var label = Optional.ofNullable(service.labels().get(LABEL));
        if (label.isPresent()) {
            int port = parse(service, label.get());
            return published(service.ports(), port).orElseThrow(() -> unpublished(service, "port " + port));
        }
        var own = published(service.ports(), OWN_LISTENER);
        return own.isPresent()
                ? own.getAsInt()
                : published(service.ports(), ONLY_LISTENER)
                        .orElseThrow(
                                () -> unpublished(service, "port %s or %s".formatted(OWN_LISTENER, ONLY_LISTENER)));
    }

    @SuppressWarnings("removal") // Its successor is missing in Spring Boot 4.2.0 and in early releases of 4.1.
    private static OptionalInt published(ConnectionPorts ports, int port) {
        try {
            return OptionalInt.of(ports.get(port));
        } catch (IllegalStateException e) {
            return OptionalInt.empty();
        }
    }

    private static int parse(RunningService service, String label) {
        try {
            return Integer.parseInt(label.strip());
        } catch (NumberFormatException e) {
            throw new IllegalStateException(
                    "label %s of compose service %s must be a port but is \"%s\""
                            .formatted(LABEL, service.name(), label),
                    e);
        }
    }

    private static IllegalStateException unpublished(RunningService service, String ports) {
        return new IllegalStateException(
                "compose service %s must publish %s of its container for clients on this machine; add it to its ports"
                        .formatted(service.name(), ports));
    }
}
