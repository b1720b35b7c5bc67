package io.highwater.insights;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// An instance of the service that runs in the test's JVM.
record Instance(ConfigurableApplicationContext context) implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    static Instance start(String bootstrapServers, Path state) {
        return new Instance(SpringApplication.run(
                InsightsApplication.class,
                "--server.port=0",
                "--highwater.bootstrap-servers=" + bootstrapServers,
                "--highwater.insights.state-directory=" + state,
                "--highwater.insights.streams.commit.interval.ms=100",
                "--highwater.insights.streams.consumer.heartbeat.interval.ms=200",
                "--highwater.insights.step=300ms"));
    }

    JsonNode get(String path) throws Exception {
        return send("GET", path);
    }

    JsonNode send(String method, String path) throws Exception {
        return JsonMapper.shared()
                .readTree(HTTP.send(request(method, path), BodyHandlers.ofString())
                        .body());
    }

    Stream<String> live() throws Exception {
        return HTTP.send(request("GET", "/live"), BodyHandlers.ofLines()).body();
    }

    private HttpRequest request(String method, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:%s/insights%s"
                        .formatted(context.getEnvironment().getProperty("local.server.port"), path)))
                .method(method, BodyPublishers.noBody())
                .build();
    }

    @Override
    public void close() {
        context.close();
    }
}
