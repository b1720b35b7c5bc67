package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import io.highwater.runner.shop.ShopServices;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Runs one data directory with `up --light --tiered`, a manually started service, a service added to the list and a
/// real Zipkin, and then again without them.
@Tag("full")
class LightPlatformIT {
    private static final int PORT_OFFSET = 4_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Path folder = Platform.emptyFolder("light");

    @Test
    void anOrderIsOneTraceAndOutlivesTheCommonJvm() throws IOException, InterruptedException, ExecutionException {
        var added = new AddedService(folder.resolve("services.yml"));
        try (var zipkin = new Zipkin(folder.resolve("zipkin.log"));
                var platform = Platform.stopped(
                        folder.resolve("platform"), PORT_OFFSET, both(zipkin.environment(), added.add()))) {
            zipkin.awaitStart();
            assertThat(platform.up(
                            "--light",
                            "--tiered",
                            "--without",
                            ShopServices.PAYMENT,
                            "--secure",
                            "--brokers=1",
                            "--no-class-archives"))
                    .contains("payment-service is left out", "orders_events is kept for ever")
                    .containsPattern("courier +healthy");
            assertThat(platform.runner(TIMEOUT, "move", "--to", "localhost:1", "--dry-run")
                            .output())
                    .contains("started without payment-service");
            for (String command : List.of("demo", "load", "chaos")) {
                assertThat(platform.runner(TIMEOUT, command).output()).contains("payment-service was left out");
            }

            var shop = Shop.of(platform);

            Process payments = startByHand(platform, ShopServices.PAYMENT);
            String first;
            JsonNode shipped;
            try {
                await().alias("the service that was left out has joined")
                        .atMost(TIMEOUT)
                        .pollInterval(Duration.ofSeconds(1))
                        .ignoreExceptions()
                        .until(() -> platform.ask(ShopServices.PAYMENT, "GET", "/actuator/health")
                                        .statusCode()
                                == 200);
                first = shop.place("alice", "book", 1);
                shipped = shop.awaitStatus(first, "SHIPPED");
                String trace = shop.client().saga(first).path("traceId").asString();
                await().atMost(TIMEOUT)
                        .pollInterval(Duration.ofSeconds(1))
                        .untilAsserted(() -> assertOneTrace(trace, zipkin.spans()));
            } finally {
                payments.destroyForcibly().waitFor();
            }

            added.assertReactsTo(first, platform);
            var history = new TieredEvents(platform);
            List<String> events = history.of(first);
            history.moveToTheStore();
            assertThat(platform.runner(TIMEOUT, "rebuild").output()).contains("answers from now on");
            new Insights(platform).assertAgreeWithTheOrderDatabase();

            String second = shop.place("bob", "book", 1);
            killInTheConsole(platform);
            platform.runner(TIMEOUT, "down");
            assertThat(platform.log(ProcessLayout.HOST)).doesNotContain("cannot start");

            added.remove();
            // Start only the services that an order needs, to save time.
            platform.up(
                    "--no-class-archives",
                    "--without",
                    String.join(
                            ",",
                            Ports.CONSOLE,
                            ShopServices.INSIGHTS,
                            ShopServices.NOTIFICATION,
                            ShopServices.DEAD_LETTER_WORKER));
            assertThat(platform.directory().processes())
                    .contains(ShopServices.ORDER)
                    .doesNotContain(ProcessLayout.HOST);
            assertThat(shop.client().order(first)).isEqualTo(shipped);
            assertThat(history.of(first)).isNotEmpty().isEqualTo(events);
            // The order's saga may have timed out in the meantime.
            shop.awaitStatus(second, "SHIPPED|REJECTED");
        }
    }

    private static Map<String, String> both(Map<String, String> first, Map<String, String> second) {
        var all = new HashMap<>(first);
        all.putAll(second);
        return all;
    }

    private static void assertOneTrace(String trace, List<Zipkin.Span> all) {
        var withOutboxAndRelay = Stream.concat(
                        ServiceCatalog.current().databaseOwners().stream().map(ServiceDefinition::name),
                        Stream.of(AddedService.NAME, Ports.RELAY))
                .toList();
        var ids = all.stream().map(Zipkin.Span::id).collect(Collectors.toSet());
        var spans = all.stream().filter(span -> span.trace().equals(trace)).toList();

        assertThat(spans)
                .filteredOn(span -> !ids.contains(span.parent()))
                .extracting(Zipkin.Span::name)
                .containsExactly("http post /orders");
        assertThat(spans)
                .extracting(Zipkin.Span::service)
                .isSubsetOf(withOutboxAndRelay)
                .contains(
                        AddedService.NAME,
                        ShopServices.ORDER,
                        Ports.RELAY,
                        ShopServices.SAGA,
                        ShopServices.INVENTORY,
                        ShopServices.PAYMENT,
                        ShopServices.NOTIFICATION);
        assertThat(spans)
                .filteredOn(span -> span.name().equals("notification.deliver"))
                .as("three events on two channels")
                .hasSizeGreaterThanOrEqualTo(6);
        assertThat(all)
                .filteredOn(span -> !span.failed())
                .extracting(Zipkin.Span::name)
                .as("routine")
                .noneMatch(name -> name.matches(".*actuator.*|secur.*|task .*"));
    }

    private Process startByHand(Platform platform, String service) throws IOException {
        var shell = new ProcessBuilder(
                "sh",
                "-c",
                "set -a; . \"$0\"; exec \"$1\" -XX:TieredStopAtLevel=1 -jar \"$2\"",
                platform.directory().folder("run").resolve(service + ".env").toString(),
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                Path.of(System.getProperty("repository.root"), service, "target", service + ".jar")
                        .toString());

        return shell.redirectErrorStream(true)
                .redirectOutput(folder.resolve(service + ".log").toFile())
                .start();
    }

    private static void killInTheConsole(Platform platform) throws IOException, InterruptedException {
        ProcessHandle host = platform.directory().handle(ProcessLayout.HOST).orElseThrow();
        String kill = "/break/%s/kill?pid=%s".formatted(ProcessLayout.HOST, host.pid());

        assertThat(platform.ask(Ports.CONSOLE, "POST", kill + "&keepDown=true").statusCode())
                .isEqualTo(409);
        assertThat(platform.ask(Ports.CONSOLE, "POST", kill).statusCode()).isBetween(302, 303);

        await().alias("the console answers from a new process")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .until(() -> !host.isAlive()
                        && platform.ask(Ports.CONSOLE, "GET", "/break").body().contains("end together"));
    }
}
