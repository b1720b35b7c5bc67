package io.highwater.insights.query;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.streams.state.HostInfo;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// The other instances. Thread-safe.
final class Peers {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TIMEOUT)
            .build();

    /// Empty when the instance is away, or does not have the partitions at the moment.
    ///
    /// @param authorization the header of the caller, so that the other instance checks the same rights
    Optional<Share> ask(HostInfo peer, ShareRequest question, Optional<String> authorization)
            throws InterruptedException {
        try {
            var request = HttpRequest.newBuilder(
                            new URI("http", null, peer.host(), peer.port(), ShareRequest.PATH, null, null))
                    .timeout(TIMEOUT)
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofByteArray(JsonMapper.shared().writeValueAsBytes(question)));
            authorization.ifPresent(value -> request.header("Authorization", value));
            var response = http.send(request.build(), BodyHandlers.ofByteArray());
            return response.statusCode() == 200
                    ? Optional.of(JsonMapper.shared().readValue(response.body(), Share.class))
                    : Optional.empty();
        } catch (IOException | URISyntaxException | JacksonException _) {
            return Optional.empty();
        }
    }
}
