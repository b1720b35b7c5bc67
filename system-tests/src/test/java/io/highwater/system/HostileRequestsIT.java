package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.runner.platform.Addresses;
import io.highwater.runner.platform.RunDirectory;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/// Random requests to every REST endpoint, while the services have the small heaps with which they are shipped. Each is
/// answered soon, none with a fault of the server, no service ends, and afterwards they take no memory any more.
///
/// `-Dhostile.requests=100000` runs for longer, `-Dhostile.seed=N` sends other requests.
@ExtendWith(PlatformLifecycle.class)
class HostileRequestsIT {
    private static final int REQUESTS = Integer.getInteger("hostile.requests", 100);
    private static final long SEED = Long.getLong("hostile.seed", 1);
    private static final Duration SOON = Duration.ofMillis(Long.getLong("hostile.limit.ms", 10_000));
    private static final int FAULT = 500;
    /// For classes, pools and caches that the first requests of a kind bring into being.
    private static final long MARGIN = 24 * 1024 * 1024;

    private final RunDirectory directory = Platform.running().directory();
    private final Optional<String> token = Addresses.in(directory).token();
    private final HttpClient http = HttpClient.newHttpClient();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "order-service",
                "inventory-service",
                "payment-service",
                "saga-orchestrator",
                "notification-service"
            })
    void everyRequestIsAnswered(String service) throws IOException, InterruptedException {
        long process = directory.handle(service).orElseThrow().pid();
        String address = "http://127.0.0.1:" + directory.ports().of(service);
        var description = JsonMapper.shared()
                .readTree(http.send(
                                HttpRequest.newBuilder(URI.create(address + "/v3/api-docs"))
                                        .build(),
                                BodyHandlers.ofString())
                        .body());
        long heapBefore = usedHeap(process);
        var requests = new RandomRest(new Random(SEED), address, description);

        for (int number = 1; number <= REQUESTS; number++) {
            HttpRequest request = requests.request();
            if (isHarmless(request)) {
                HttpResponse<String> response = send(request);
                assertThat(response.statusCode())
                        .as("%s: %s (request %s, hostile.seed=%s)", request, response.body(), number, SEED)
                        .isNotEqualTo(FAULT);
            }
        }

        assertThat(directory.handle(service))
                .hasValueSatisfying(now -> assertThat(now.pid()).isEqualTo(process));
        assertThat(usedHeap(process)).isLessThan(heapBefore + MARGIN);
    }

    /// Without garbage, in bytes: the last line of a histogram is `Total`, a count and the bytes.
    private static long usedHeap(long process) throws IOException {
        Process histogram = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                        Long.toString(process),
                        "GC.class_histogram")
                .redirectErrorStream(true)
                .start();
        try (var lines = histogram.inputReader()) {
            String total = lines.lines().reduce("", (_, line) -> line);
            return Long.parseLong(total.strip().split("\\s+")[2]);
        }
    }

    private HttpResponse<String> send(HttpRequest request) throws IOException, InterruptedException {
        var builder = HttpRequest.newBuilder(request, (_, _) -> true).timeout(SOON);
        token.ifPresent(bearer -> builder.header("Authorization", "Bearer " + bearer));
        return http.send(builder.build(), BodyHandlers.ofString());
    }

    /// A simulated failure of the providers would hold up the notifications of other tests.
    private static boolean isHarmless(HttpRequest request) {
        return !request.uri().getPath().startsWith("/providers");
    }
}
