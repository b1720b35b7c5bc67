package io.highwater.system;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A real Zipkin, as a process on the loopback address.
final class Zipkin implements AutoCloseable {
    private static final int USUAL_PORT = 9411;

    private final Process process;
    private final String api;

    Zipkin(Path log) throws IOException {
        int port = Platform.PORT_OFFSET + USUAL_PORT;
        api = "http://127.0.0.1:%s/api/v2".formatted(port);
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:TieredStopAtLevel=1",
                        "-jar",
                        System.getProperty("zipkin.jar"),
                        "--armeria.ports[0].ip=127.0.0.1",
                        "--armeria.ports[0].port=" + port,
                        "--armeria.ports[0].protocols[0]=http")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    /// Returns the environment that makes applications send their spans to this Zipkin.
    Map<String, String> environment() {
        return Map.of("OTEL_EXPORTER_ZIPKIN_ENDPOINT", api + "/spans");
    }

    void awaitStart() {
        await().alias("Zipkin answers")
                .atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(() -> get("/services").isArray());
    }

    /// Returns the spans of all traces.
    List<Span> spans() throws IOException {
        return get("/traces?limit=10000")
                .valueStream()
                .flatMap(JsonNode::valueStream)
                .map(Span::of)
                .toList();
    }

    private JsonNode get(String path) throws IOException {
        try (var answer = URI.create(api + path).toURL().openStream()) {
            return JsonMapper.shared().readTree(answer);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    /// @param parent id of the parent span; empty for the root of a trace
    record Span(String trace, String id, String parent, String service, String name, boolean failed) {
        static Span of(JsonNode json) {
            return new Span(
                    json.path("traceId").asString(),
                    json.path("id").asString(),
                    json.path("parentId").asString(""),
                    json.at("/localEndpoint/serviceName").asString(),
                    json.path("name").asString(),
                    json.path("tags").has("error"));
        }
    }
}
