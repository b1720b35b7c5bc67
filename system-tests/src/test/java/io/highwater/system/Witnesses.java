package io.highwater.system;

import io.highwater.runner.directory.Addresses;
import io.highwater.runner.shop.ShopServices;
import io.highwater.runner.topology.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Reads what a platform reports to operators: health, metrics and the console.
final class Witnesses implements AutoCloseable {
    static final List<String> SERVICES = List.of(
            ShopServices.ORDER,
            ShopServices.INVENTORY,
            ShopServices.PAYMENT,
            ShopServices.SAGA,
            ShopServices.NOTIFICATION,
            ShopServices.DEAD_LETTER_WORKER,
            Ports.RELAY,
            ShopServices.INSIGHTS);

    /// Request timeout, above the three seconds that a service waits for its database before it reports DOWN.
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Pattern STOP = Pattern.compile("data-stop=\"(\\w+)\" data-stop-name=\"([^\"]*)\"");

    private final HttpClient http = HttpClient.newHttpClient();
    private final Addresses addresses;
    private final List<String> brokers;

    Witnesses(Platform platform) {
        addresses = Addresses.in(platform.directory());
        brokers = platform.directory().ports().brokers();
    }

    /// Returns a line for each service component that is not up, as `process component status details`.
    List<String> health() {
        var findings = new ArrayList<String>();
        ask(SERVICES, service -> addresses.of(service) + "/actuator/health")
                .forEach((service, report) -> findings.addAll(
                        report.map(text -> findings(service, text)).orElse(List.of(service + " does not answer"))));
        return findings;
    }

    private static List<String> findings(String service, String report) {
        JsonNode components = JsonMapper.shared().readTree(report).path("components");
        if (components.isEmpty()) {
            return List.of(service + " answers " + report);
        }
        return components
                .propertyStream()
                .filter(component ->
                        !component.getValue().path("status").asString().equals("UP"))
                .map(component -> "%s %s %s %s"
                        .formatted(
                                service,
                                component.getKey(),
                                component.getValue().path("status").asString(),
                                component.getValue().path("details")))
                .toList();
    }

    /// Returns the metrics page of each service and broker, or empty for a process that does not respond.
    Map<String, Optional<String>> metrics() {
        return ask(
                Stream.concat(SERVICES.stream(), brokers.stream()).toList(),
                process -> brokers.contains(process)
                        ? addresses.of(process + "-http") + "/metrics"
                        : addresses.of(process) + "/actuator/prometheus");
    }

    /// Returns the links that a console page reports as broken, each as `kind name`.
    List<String> console(String page) throws IOException, InterruptedException {
        return STOP.matcher(send(Ports.CONSOLE, "GET", page, ""))
                .results()
                .map(stop -> stop.group(1) + " " + stop.group(2))
                .distinct()
                .toList();
    }

    /// Sends a request as the operator and returns the response body.
    ///
    /// @throws IOException if the request fails or the status is not 2xx
    String send(String process, String method, String path, String json) throws IOException, InterruptedException {
        var request = request(addresses.of(process) + path)
                .timeout(Duration.ofMinutes(1))
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(json));
        var answer = http.send(request.build(), BodyHandlers.ofString());
        if (answer.statusCode() / 100 != 2) {
            throw new IOException("%s %s: %s %s".formatted(method, path, answer.statusCode(), answer.body()));
        }
        return answer.body();
    }

    /// Queries the processes concurrently, because several may time out.
    private Map<String, Optional<String>> ask(List<String> processes, Function<String, String> url) {
        var asked = new TreeMap<String, CompletableFuture<Optional<String>>>();
        for (String process : processes) {
            asked.put(
                    process,
                    http.sendAsync(request(url.apply(process)).timeout(TIMEOUT).build(), BodyHandlers.ofString())
                            .thenApply(HttpResponse::body)
                            .handle((body, _) -> Optional.ofNullable(body)));
        }
        var answers = new TreeMap<String, Optional<String>>();
        asked.forEach((process, answer) -> answers.put(process, answer.join()));
        return answers;
    }

    private HttpRequest.Builder request(String url) {
        var request = HttpRequest.newBuilder(URI.create(url));
        addresses.token().ifPresent(token -> request.header("Authorization", "Bearer " + token));
        return request;
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
