package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.runner.topology.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/// A service list that adds the service of `service-template`, unless the checkout already lists it.
record AddedService(Path list) {
    static final String NAME = "courier";

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Path CHECKOUT = Path.of(System.getProperty("repository.root"));
    private static final String ENTRY = """

        courier:
          module: service-template
          port: 8001
          database: courier
          reads: [orders_events, courier_commands]
          writes: [courier_events, saga_replies]
        """;

    /// Writes the list, and returns the environment variable that makes a platform use it.
    Map<String, String> add() throws IOException {
        write(ServiceCatalog.current().find(NAME).isPresent() ? "" : ENTRY);
        return Map.of(ServiceCatalog.FILE_VARIABLE, list.toString());
    }

    void remove() throws IOException {
        write("");
    }

    /// Asserts that the service handles the order. Runner, relay, ACLs and console find it only through the list.
    void assertReactsTo(String shippedOrder, Platform platform) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            assertThat(platform.ask(Ports.CONSOLE, "GET", "/cluster/topics/courier_events/records")
                            .body())
                    .contains(shippedOrder);
            assertThat(platform.ask(Ports.CONSOLE, "GET", "/").body())
                    .contains("id=\"service-courier\" data-tone=\"good\"", "id=\"source-courier\" data-tone=\"good\"");
            assertThat(platform.runner(TIMEOUT, "logs", NAME).output()).contains(shippedOrder);
        });
    }

    private void write(String addition) throws IOException {
        Files.writeString(list, Files.readString(CHECKOUT.resolve(ServiceCatalog.FILE)) + addition);
    }
}
