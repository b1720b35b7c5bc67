package io.highwater.runner.actuator;

import io.highwater.runner.PlatformException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Calls the Actuator endpoints of one service. Any of its instances gives the same answers.
///
/// @param instances the root URLs, which are tried in turn
public record ActuatorClient(List<String> instances, Optional<String> token) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(5)).build();

    /// Reads an endpoint, and returns one member of its answer.
    ///
    /// @throws PlatformException if no instance answers, or one refuses
    public JsonNode get(String endpoint, String member, Duration timeout) throws InterruptedException {
        return send(endpoint, member, request -> request.timeout(timeout));
    }

    /// Writes to an endpoint like [#get]. The next instance may get the same request, so it must be safe to repeat.
    public JsonNode post(String endpoint, Map<String, String> body, String member, Duration timeout)
            throws InterruptedException {
        return send(
                endpoint,
                member,
                request -> request.timeout(timeout)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(
                                JsonMapper.shared().writeValueAsString(body))));
    }

    private JsonNode send(String endpoint, String member, UnaryOperator<HttpRequest.Builder> details)
            throws InterruptedException {
        for (String instance : instances) {
            var request = details.apply(HttpRequest.newBuilder(URI.create(instance + "/actuator/" + endpoint)));
            token.ifPresent(it -> request.header("Authorization", "Bearer " + it));
            try {
                return memberOf(endpoint, member, HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString()));
            } catch (IOException _) {
                // Try the next instance.
            }
        }
        throw new PlatformException("%s does not answer".formatted(String.join(" or ", instances)));
    }

    private static JsonNode memberOf(String endpoint, String member, HttpResponse<String> response) {
        JsonNode body;
        try {
            body = JsonMapper.shared().readTree(response.body());
        } catch (JacksonException _) {
            body = JsonMapper.shared().missingNode();
        }
        int status = response.statusCode();
        if (status / 100 == 2 && body.has(member)) {
            return body.get(member);
        }
        String answer = "%s answers %s".formatted(response.uri(), status);
        throw new PlatformException(
                switch (status) {
                    case 401, 403 -> answer + ": set HIGHWATER_TOKEN to an operator's token";
                    case 404 -> answer + ": add " + endpoint + " to its management.endpoints.web.exposure.include";
                    default -> body.path("detail").asString(answer);
                });
    }
}
