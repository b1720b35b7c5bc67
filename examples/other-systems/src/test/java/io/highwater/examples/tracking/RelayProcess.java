package io.highwater.examples.tracking;

import io.highwater.testing.TestDatabase;
import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Runs the relay's jar with one source, named after its database. Closing kills the process with SIGKILL.
final class RelayProcess implements AutoCloseable {
    private final HttpClient http = HttpClient.newHttpClient();
    private final int port = ReservedPorts.take();
    private final Process process;

    RelayProcess(String database, String bootstrapServers, Path directory) throws IOException {
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx256m",
                        "-jar",
                        "../../outbox-relay/target/outbox-relay.jar",
                        "--server.port=" + port,
                        "--highwater.relay.sources.%s.url=%s".formatted(database, TestDatabase.jdbcUrl(database)),
                        "--highwater.relay.bootstrap-servers=" + bootstrapServers,
                        "--highwater.relay.data-directory=" + directory,
                        "--highwater.relay.heartbeat-interval=100ms",
                        "--highwater.relay.lag-interval=100ms")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        Path.of("target", "relay.log").toFile()))
                .start();
    }

    /// @param path the path below `/actuator`
    JsonNode get(String path) throws IOException, InterruptedException {
        return JsonMapper.shared()
                .readTree(http.send(request(path).build(), BodyHandlers.ofString())
                        .body());
    }

    /// Returns the HTTP status.
    int post(String path, String json) throws IOException, InterruptedException {
        var request = request(path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(json));
        return http.send(request.build(), BodyHandlers.discarding()).statusCode();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://localhost:%s/actuator%s".formatted(port, path)));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        http.close();
    }
}
