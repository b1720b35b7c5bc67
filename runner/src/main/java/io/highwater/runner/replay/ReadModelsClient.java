package io.highwater.runner.replay;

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

/// Calls `/actuator/readmodels` of one service. Any of its instances gives the same answers.
///
/// @param instances the root URLs, which are tried in turn
public record ReadModelsClient(List<String> instances, Optional<String> token) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(5)).build();
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

    /// A replay looks through the dead letters, and its reset may then take the handlers' timeout, a minute by default.
    private static final Duration REPLAY_TIMEOUT = Duration.ofMinutes(3);

    /// @param state `NOT_STARTED`, `NEEDS_OPERATOR`, `BUILDING` or `CAUGHT_UP`
    record Status(String group, String state, int generation, String summary) {}

    private record Report(List<Status> readModels) {}

    /// @throws PlatformException if no instance answers, or one refuses
    List<Status> list() throws InterruptedException {
        return JsonMapper.shared()
                .treeToValue(send(request -> request.timeout(READ_TIMEOUT)), Report.class)
                .readModels();
    }

    /// The request names the generation that it replaces, so a second instance does not repeat what the first has done.
    void replay(Status seen, String operator, String reason, boolean acceptsMissingRecords)
            throws InterruptedException {
        var body = JsonMapper.shared()
                .writeValueAsString(Map.of(
                        "group", seen.group(),
                        "generation", String.valueOf(seen.generation()),
                        "operator", operator,
                        "reason", reason,
                        "acceptMissingRecords", String.valueOf(acceptsMissingRecords)));
        send(request -> request.timeout(REPLAY_TIMEOUT)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private JsonNode send(UnaryOperator<HttpRequest.Builder> details) throws InterruptedException {
        for (String instance : instances) {
            var request = details.apply(HttpRequest.newBuilder(URI.create(instance + "/actuator/readmodels")));
            token.ifPresent(it -> request.header("Authorization", "Bearer " + it));
            try {
                return bodyOf(HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString()));
            } catch (IOException _) {
                // Try the next instance.
            }
        }
        throw new PlatformException("%s does not answer".formatted(String.join(" or ", instances)));
    }

    private static JsonNode bodyOf(HttpResponse<String> response) {
        JsonNode body;
        try {
            body = JsonMapper.shared().readTree(response.body());
        } catch (JacksonException _) {
            body = JsonMapper.shared().missingNode();
        }
        int status = response.statusCode();
        if (status / 100 == 2 && (body.has("readModels") || body.has("readModel"))) {
            return body;
        }
        String answer = "%s answers %s".formatted(response.uri(), status);
        throw new PlatformException(
                switch (status) {
                    case 401, 403 -> answer + ": set HIGHWATER_TOKEN to an operator's token";
                    case 404 -> answer + ": add readmodels to its management.endpoints.web.exposure.include";
                    default -> body.path("detail").asString(answer);
                });
    }
}
