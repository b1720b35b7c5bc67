package io.highwater.system;

import static io.highwater.system.TopicRecords.header;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// What a new user sees first.
@ExtendWith(PlatformLifecycle.class)
class DemoIT {
    /// This machine as well, but not where the processes listen.
    private static final String ANOTHER_ADDRESS = "127.0.0.2";

    private final Platform platform = Platform.running();
    private final Shop shop = Shop.of(platform);

    @Test
    void everyOrderOfTheDemoGoesAsAnnouncedAndAFailingSmsIsRetriedUntilItIsDelivered() {
        Platform.Result demo = platform.runner(Duration.ofMinutes(3), "demo");

        assertThat(demo.exitCode()).as(demo.output()).isZero();
        assertThat(demo.output())
                .contains("SHIPPED", "OUT_OF_STOCK", "CREDIT_EXCEEDED")
                .containsPattern("SMS OrderShipped\\.v1: SENT \\(attempts: (\\w+, ){2,}SENT\\)");
    }

    @Test
    @Tag("full")
    void statusSaysThatAllIsHealthy() {
        Platform.Result status = platform.runner(Duration.ofMinutes(1), "status");

        assertThat(status.exitCode()).as(status.output()).isZero();
        assertThat(status.output())
                .contains("order-service", "outbox-relay", "broker")
                .containsSubsequence("console", "postgres");
    }

    @Test
    @Tag("full")
    void everyProcessListensOnTheLoopbackAddressOnly() {
        var ports = platform.directory().ports();

        assertThat(ports.byName())
                .isNotEmpty()
                .allSatisfy((process, port) -> assertThatThrownBy(
                                () -> connect(new InetSocketAddress(ANOTHER_ADDRESS, port)))
                        .as("%s on port %s", process, port)
                        .isInstanceOf(IOException.class));
    }

    private static void connect(InetSocketAddress address) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(address, 1_000);
        }
    }

    @Test
    @Tag("full")
    void oneTraceLeadsFromTheRequestThroughEveryTopicAndServiceToTheNotification()
            throws IOException, InterruptedException {
        var order = shop.place("alice", "book", 1);
        shop.awaitStatus(order, "SHIPPED");

        var traceId = shop.client().saga(order).path("traceId").asString();

        assertThat(traceId).matches("[0-9a-f]{32}");
        for (String service : List.of(
                "order-service", "inventory-service", "payment-service", "saga-orchestrator", "notification-service")) {
            await().alias(service + " logs the order and its trace")
                    .atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(platform.log(service).lines())
                            .anyMatch(line -> line.contains(order) && line.contains(traceId)));
        }
        assertThat(TopicRecords.in(platform.kafka()))
                .filteredOn(message -> header(message, "ce_correlationid").equals(order))
                .allSatisfy(
                        message -> assertThat(header(message, "traceparent")).contains(traceId))
                .extracting(ConsumerRecord::topic)
                .contains("orders_events", "inventory_commands", "payment_commands", "order_commands", "saga_replies");
    }

    @Test
    void aDeclinedPaymentReleasesTheStock() throws InterruptedException {
        int availableBefore = shop.client().stock("lamp").path("available").asInt();
        var order = shop.place("carol", "lamp", 1);

        var rejected = shop.awaitStatus(order, "REJECTED");

        assertThat(rejected.path("reason").asString()).isEqualTo("CREDIT_EXCEEDED");
        assertThat(shop.client().saga(order).toString()).contains("StockReserved", "StockReleased");
        assertThat(shop.client().stock("lamp").path("available").asInt()).isEqualTo(availableBefore);
    }
}
