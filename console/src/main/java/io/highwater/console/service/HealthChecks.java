package io.highwater.console.service;

import io.highwater.console.access.Operator;
import io.highwater.console.reading.ProblemException;
import io.highwater.console.settings.ServiceAddresses;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import org.springframework.http.MediaType;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import tools.jackson.databind.JsonNode;

/// Queries the health of the platform's processes. With tokens, they disclose the details only to an operator.
@Component
public final class HealthChecks {
    /// Longer than the three seconds that a service waits for its database before reporting it as down.
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(2);

    private final ServiceAddresses addresses;
    private final Instances instances;
    private final RestClient patient = client(TIMEOUT);
    private final RestClient impatient = client(SHORT_TIMEOUT);

    HealthChecks(ServiceAddresses addresses, Instances instances) {
        this.instances = instances;
        this.addresses = addresses;
    }

    /// Returns the process names, except those whose address is configured as empty.
    public List<String> processes() {
        return addresses.services();
    }

    /// @throws ProblemException if a response is not a health report
    public Health of(Operator operator, String process) {
        List<String> all = instances.of(process);
        return all.stream()
                .gather(Gatherers.mapConcurrent(all.size(), address -> of(operator, new Target(process, address))))
                .reduce(Health::and)
                .orElseThrow();
    }

    /// Returns the health components of the first instance that responds, or a missing node if it hides them.
    public Optional<JsonNode> components(Operator operator, String process) {
        for (String address : instances.of(process)) {
            try {
                return Optional.of(
                        ask(patient, operator, new Target(process, address), "").path("components"));
            } catch (RestClientException | ProblemException _) {
                // Try the next instance.
            }
        }
        return Optional.empty();
    }

    private record Target(String process, String address) {}

    private Health of(Operator operator, Target instance) {
        try {
            return Health.of(ask(patient, operator, instance, ""));
        } catch (RestClientException e) {
            boolean hangs = e.contains(SocketTimeoutException.class) && isAlive(operator, instance);
            return Health.of(hangs ? Health.Answer.HANGS : Health.Answer.NONE);
        }
    }

    /// Whether every instance reports `UP`. Needs no token.
    boolean isUp(String process) {
        try {
            return instances.of(process).stream()
                    .allMatch(address -> ask(patient, Operator.of(null), new Target(process, address), "")
                            .path("status")
                            .asString()
                            .equals("UP"));
        } catch (RestClientException | ProblemException _) {
            return false;
        }
    }

    private boolean isAlive(Operator operator, Target instance) {
        try {
            ask(impatient, operator, instance, "/liveness");
            return true;
        } catch (RestClientException _) {
            return false;
        }
    }

    /// Fetches a health report, which comes with status 200 or 503.
    private JsonNode ask(RestClient client, Operator operator, Target instance, String group) {
        var answer = client.get()
                .uri(instance.address + "/actuator/health" + group)
                .accept(MediaType.APPLICATION_JSON)
                .headers(headers -> {
                    if (operator.isSignedIn()) {
                        headers.setBearerAuth(operator.token());
                    }
                })
                .retrieve()
                .onStatus(_ -> true, (_, _) -> {})
                .toEntity(JsonNode.class);
        JsonNode report = answer.getBody();
        if (report == null || !report.path("status").isString()) {
            throw ProblemException.unavailable("%s answers %s when it is asked for its health."
                    .formatted(instance.process, answer.getStatusCode()));
        }
        return report;
    }

    private static RestClient client(Duration timeout) {
        var connections = new SimpleClientHttpRequestFactory();
        connections.setConnectTimeout(SHORT_TIMEOUT);
        connections.setReadTimeout(timeout);
        return RestClient.builder().requestFactory(connections).build();
    }
}
