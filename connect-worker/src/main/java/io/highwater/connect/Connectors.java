package io.highwater.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates the platform's connectors and restarts their failed tasks, through the worker's REST API. Connect never
/// restarts a failed task, even if the cause was only a transaction timeout.
final class Connectors {
    private static final Logger LOG = LoggerFactory.getLogger(Connectors.class);
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration CHECK = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(100);

    private final ObjectMapper json = new ObjectMapper();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final WorkerSettings settings;
    private final Map<String, Map<String, String>> wanted;
    private final Set<String> configured = new HashSet<>();
    private final Map<String, String> complaints = new HashMap<>();

    Connectors(WorkerSettings settings) throws IOException {
        this.settings = settings;
        this.wanted = settings.connectors();
    }

    /// Creates and monitors the connectors in an endless loop.
    void keepRunning() throws InterruptedException {
        while (true) {
            for (var connector : wanted.entrySet()) {
                lookAfter(connector.getKey(), connector.getValue());
            }
            Thread.sleep(configured.size() < wanted.size() ? RETRY : CHECK);
        }
    }

    private void lookAfter(String name, Map<String, String> config) throws InterruptedException {
        try {
            if (!configured.contains(name)) {
                var deadLetters = DeadLetterQueue.of(config);
                if (deadLetters.isPresent()) {
                    deadLetters.get().prepare(settings.worker());
                }
                send("PUT", "/%s/config".formatted(name), json.writeValueAsString(config));
                configured.add(name);
                LOG.info("configured the connector {}", name);
            } else if (send("GET", "?expand=status", "")
                    .path(name)
                    .findValuesAsText("state")
                    .contains("FAILED")) {
                LOG.warn("restarting the failed instance or tasks of the connector {}", name);
                send("POST", "/%s/restart?includeTasks=true&onlyFailed=true".formatted(name), "");
            }
            complaints.remove(name);
        } catch (IOException e) {
            String complaint = String.valueOf(e.getMessage());
            if (!complaint.equals(complaints.put(name, complaint))) {
                LOG.warn("cannot configure or check the connector {}, retrying: {}", name, complaint);
            }
        }
    }

    private JsonNode send(String method, String path, String body) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:%s/connectors%s".formatted(settings.port(), path)))
                .timeout(TIMEOUT)
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body));
        settings.password().ifPresent(password -> request.header("Authorization", PasswordCheck.header(password)));
        var response = http.send(request.build(), BodyHandlers.ofString());
        if (response.statusCode() / 100 != 2) {
            throw new IOException(response.body());
        }
        return json.readTree(response.body());
    }
}
