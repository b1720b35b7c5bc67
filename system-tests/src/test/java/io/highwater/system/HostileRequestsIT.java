package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.runner.directory.Addresses;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.shop.ShopServices;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Sends random requests to the REST endpoints and the console, whose processes have their small default heaps. Each
/// request must get a prompt response with a valid status, no process may exit, and no memory may leak.
///
/// `-Dhostile.requests=100000` runs for longer, `-Dhostile.seed=N` sends other requests.
@ExtendWith(PlatformLifecycle.class)
@Tag("full")
class HostileRequestsIT {
    private static final int REQUESTS = Integer.getInteger("hostile.requests", 60);
    private static final long SEED = Long.getLong("hostile.seed", 1);
    private static final Duration SOON = Duration.ofMillis(Long.getLong("hostile.limit.ms", 10_000));
    /// Allowed heap growth in bytes, for classes, pools and caches that are initialized on first use.
    private static final long MARGIN = 24 * 1024 * 1024;

    private final RunDirectory directory = Platform.secured().directory();
    private final Optional<String> token = Addresses.in(directory).token();
    private final HttpClient http = HttpClient.newHttpClient();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "order-service",
                "inventory-service",
                "payment-service",
                "saga-orchestrator",
                "notification-service",
                "order-insights",
                "outbox-relay",
                "console"
            })
    void everyRequestIsAnswered(String service) throws IOException, InterruptedException {
        long process = directory.handle(service).orElseThrow().pid();
        String address = "http://127.0.0.1:" + directory.ports().of(service);
        Optional<JsonNode> listed = UndescribedRoutes.of(service);
        JsonNode description = listed.isPresent() ? listed.get() : descriptionAt(address);
        if (service.equals(ShopServices.INSIGHTS)) {
            // After a start, the service responds with 503 until it has restored its state.
            var totals =
                    HttpRequest.newBuilder(URI.create(address + "/insights")).build();
            await().atMost(Duration.ofMinutes(2))
                    .pollDelay(Duration.ZERO)
                    .until(() -> send(totals).statusCode() == 200);
        }
        long heapBefore = usedHeap(process);
        var requests = new RandomRest(new Random(SEED), address, description);

        for (int number = 1; number <= REQUESTS; number++) {
            RandomRest.Case next = requests.next();
            if (isHarmless(next)) {
                HttpResponse<String> response = send(next.request());
                assertThat(response.statusCode())
                        .as("%s: %s (request %s, hostile.seed=%s)", next.request(), response.body(), number, SEED)
                        .isIn(next.rightStatuses());
            }
        }

        assertThat(directory.handle(service))
                .hasValueSatisfying(now -> assertThat(now.pid()).isEqualTo(process));
        assertThat(usedHeap(process)).isLessThan(heapBefore + MARGIN);
    }

    private JsonNode descriptionAt(String address) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(address + "/v3/api-docs"));
        return JsonMapper.shared().readTree(send(request.build()).body());
    }

    /// Returns the live heap in bytes, from the last line of a class histogram: `Total`, a count and the bytes.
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

    /// Excludes requests that simulate a provider failure or start a rebuild, which would delay other tests.
    private static boolean isHarmless(RandomRest.Case next) {
        return !next.route().contains(" /providers")
                && (next.isMalformed() || !next.route().endsWith("/rebuild"));
    }
}
