package io.highwater.system;

import static io.highwater.system.TopicRecords.header;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests the demo that a new user runs first.
@ExtendWith(PlatformLifecycle.class)
class DemoIT {
    /// A loopback address on which the processes do not listen.
    private static final String ANOTHER_ADDRESS = "127.0.0.2";

    private static final Pattern ID = Pattern.compile("[\\p{XDigit}-]{36}");
    private static final int NAME_WIDTH = 14;

    private final Platform platform = Platform.running();
    private final Shop shop = Shop.of(platform);

    @Test
    void everyOrderOfTheDemoGoesAsAnnouncedAndAFailingSmsIsRetriedUntilItIsDelivered() {
        Platform.Result demo = platform.runner(Duration.ofMinutes(3), "demo");

        assertThat(demo.exitCode()).as(demo.output()).isZero();
        assertThat(demo.output())
                .contains("SHIPPED", "OUT_OF_STOCK", "CREDIT_EXCEEDED")
                .containsPattern("SMS OrderShipped\\.v1: SENT \\(attempts: (\\w+, ){2,}SENT\\)");
        var orders = ID.matcher(demo.output())
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
        awaitStory(orders.get(2), """
            order         carol orders 1 lamp for 49.99
            saga          step 1/5 reserve-stock
            inventory     reserved 1 lamp
            saga          step 2/5 authorize-payment
            payment       declined: 49.99 needed, … available
            saga          compensating reserve-stock
            inventory     released 1 lamp
            order         order is REJECTED
            saga          rejected after …s: CREDIT_EXCEEDED
            notification  e-mail to carol: "We could not accept your order"
            """);
        awaitStory(orders.get(3), """
            order         dave orders 1 book for 19.99
            notification  WARN SMS to dave: "We received your order" …, dead-lettered, next try in … s
            dead-letters  SMS to dave taken from the dead letter queue
            dead-letters  WARN SMS to dave: … failed (injected: unavailable), next try in … s
            dead-letters  SMS to dave: "Your order is on its way" delivered at attempt …
            """);
    }

    /// Waits for the log lines, and checks their order only within each process. A cause is logged after its
    /// commit, so on a busy machine its line can follow that of its effect in another process.
    ///
    /// @param story the expected lines without timestamps and ids, where `…` matches any text
    private void awaitStory(String order, String story) {
        var byProcess = story.lines()
                .collect(groupingBy(
                        line -> line.substring(0, NAME_WIDTH),
                        mapping(line -> asLogged(line, order), joining("(?s:.*)"))));
        await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
            String log = platform.runner(Duration.ofMinutes(1), "logs", "--grep", order)
                    .output();
            byProcess.values().forEach(lines -> assertThat(log).containsPattern(lines));
        });
    }

    private static String asLogged(String line, String order) {
        String withIds = "%s%s %s  %s"
                .formatted(line.substring(0, NAME_WIDTH), order.substring(30), line.substring(NAME_WIDTH), order);
        return "(?m)^[\\d:.]{12} " + Pattern.quote(withIds).replace("…", "\\E.*\\Q") + "$";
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
        assertListensOnLoopbackOnly(platform);
    }

    static void assertListensOnLoopbackOnly(Platform platform) {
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
