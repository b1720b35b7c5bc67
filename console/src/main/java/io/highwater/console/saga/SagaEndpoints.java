package io.highwater.console.saga;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.console.access.Operator;
import io.highwater.console.reading.ProblemException;
import io.highwater.console.service.HealthChecks;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/// Discovers from each service's health report whether it has sagas, and the path of their endpoints.
///
/// Thread-safety: any thread.
@Component
final class SagaEndpoints {
    /// Fallback for a service that reports no path: it hides health details, has an older library, or is down.
    private static final String USUAL_PATH = "/sagas";

    private static final String NO_SAGAS = "";
    private static final String DISABLED = "disabled";
    private static final Duration LIFE = Duration.ofSeconds(10);

    private final HealthChecks health;
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    private record Known(String path, Instant at) {}

    SagaEndpoints(HealthChecks health) {
        this.health = health;
    }

    /// Returns the services that may have sagas.
    List<String> services() {
        return health.processes().stream()
                .filter(service -> !service.equals(ServiceCatalog.RELAY))
                .toList();
    }

    /// Returns the endpoints' path, or empty for a service without sagas. Blocks only until a path is cached.
    ///
    /// @throws ProblemException if the service has sagas but their endpoints are disabled
    Optional<String> pathOf(Operator operator, String service) {
        if (!health.processes().contains(service)) {
            return Optional.empty();
        }
        Known last = known.get(service);
        if (last == null) {
            learn(operator, service);
        } else if (last.at.plus(LIFE).isBefore(Instant.now())
                && known.replace(service, last, new Known(last.path, Instant.now()))) {
            Thread.startVirtualThread(() -> learn(operator, service));
        }
        String path = Optional.ofNullable(known.get(service)).map(Known::path).orElse(USUAL_PATH);
        return switch (path) {
            case NO_SAGAS -> Optional.empty();
            case DISABLED ->
                throw ProblemException.unavailable(
                        "%s has sagas, but does not serve them. Set highwater.saga.endpoints.enabled=true there."
                                .formatted(service));
            default -> Optional.of(("/" + path).replaceAll("/+", "/").replaceFirst("/$", ""));
        };
    }

    private void learn(Operator operator, String service) {
        health.components(operator, service)
                .ifPresent(components -> known.put(service, new Known(pathIn(components), Instant.now())));
    }

    private static String pathIn(JsonNode components) {
        return components.isMissingNode() || components.has("deadlines")
                ? components.at("/deadlines/details/endpoints").asString(USUAL_PATH)
                : NO_SAGAS;
    }
}
