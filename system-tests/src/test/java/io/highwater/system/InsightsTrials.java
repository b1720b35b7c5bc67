package io.highwater.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.runner.PlatformException;
import io.highwater.runner.output.Memory;
import io.highwater.runner.shop.ShopServices;
import io.highwater.runner.supervision.Signals;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/// order-insights of a new platform, killed and measured. This takes minutes, so it runs only when it is named:
/// `-Dit.test=InsightsTrials`.
@ExtendWith(PlatformLifecycle.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class InsightsTrials {
    private static final int KILLS = 6;
    private static final int TIMED_ORDERS = 200;
    private static final int EVENTS = 1_000_000;
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final Platform platform = Platform.separated();
    private final Shop shop = Shop.of(platform);
    private final Random random = new Random();

    @Test
    @Order(1)
    void numbersAgreeAfterKillsAndLostDisks() throws Exception {
        try (var _ = new SteadyOrders(platform)) {
            for (int kill = 0; kill < KILLS; kill++) {
                awaitPlaced(awaitPlaced(0) + random.nextInt(1, 40));
                LockSupport.parkNanos(random.nextLong(1_000_000_000));
                platform.kill(ShopServices.INSIGHTS);
                if (kill % 2 == 1) {
                    Platform.emptyFolder(platform.directory().folder("insights").toString());
                }
            }
        }
        new Insights(platform).assertAgreeWithTheOrderDatabase();
    }

    /// From the answer to `POST /orders` until a query counts the order, at about five orders a second.
    @Test
    @Order(2)
    void speedOfAnOrder() throws Exception {
        timeOrders(TIMED_ORDERS / 2);
        long[] ms = timeOrders(TIMED_ORDERS);
        System.out.printf(
                "from commit to number: p50 %s ms, p99 %s ms; memory %s MB%n",
                ms[ms.length / 2], ms[ms.length * 99 / 100], memoryMb());
    }

    private long[] timeOrders(int orders) throws Exception {
        long before = awaitPlaced(0);
        long[] countedNs = new long[orders];
        var watching = CompletableFuture.runAsync(() -> {
            for (int seen = 0; seen < orders; ) {
                int now = (int) (awaitPlaced(before + seen + 1) - before);
                Arrays.fill(countedNs, seen, now, System.nanoTime());
                seen = now;
            }
        });
        long[] placedNs = new long[orders];
        for (int order = 0; order < orders; order++) {
            LockSupport.parkNanos(random.nextLong(400_000_000));
            shop.place(UUID.randomUUID().toString(), "book", 1);
            placedNs[order] = System.nanoTime();
        }
        watching.get();
        return IntStream.range(0, orders)
                .mapToLong(order -> (countedNs[order] - placedNs[order]) / 1_000_000)
                .sorted()
                .toArray();
    }

    /// The other services are frozen and the platform is of no use afterwards: the events have no orders behind them.
    @Test
    @Order(3)
    void speedOfARebuild() throws Exception {
        List<String> others = platform.directory().processes().stream()
                .filter(process -> process.matches("inventory.*|saga.*|notification-service|connect.*"))
                .toList();
        others.forEach(process ->
                Signals.send("STOP", platform.directory().handle(process).orElseThrow()));
        try {
            long all = awaitPlaced(0) + writeEvents();
            awaitPlaced(all);
            JsonNode totals = shop.client().insights("").path("totals");

            long beginNs = System.nanoTime();
            Platform.Result rebuild = platform.runner(PATIENCE, "rebuild");
            System.out.printf("%srebuilt in %s s; memory %s MB%n", rebuild.output(), secondsSince(beginNs), memoryMb());
            assertThat(rebuild.exitCode()).isZero();
            assertThat(shop.client().insights("").at("/totals/placedCents")).isEqualTo(totals.path("placedCents"));

            platform.kill(ShopServices.INSIGHTS);
            Platform.emptyFolder(platform.directory().folder("insights").toString());
            beginNs = System.nanoTime();
            assertThat(awaitPlaced(0)).isEqualTo(all);
            System.out.printf("restored on an empty disk in %s s%n", secondsSince(beginNs));
        } finally {
            others.forEach(platform::kill);
        }
    }

    /// Three for each order. Returns the number of orders.
    private int writeEvents() {
        int orders = Math.ceilDiv(EVENTS, 3);
        Map<String, Object> settings = platform.kafka();
        settings.put("batch.size", 131_072);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int order = 0; order < orders; order++) {
                String user = "user-" + order % 10_000;
                var id = new UUID(order, random.nextLong());
                for (String step : List.of("Placed", "Confirmed", "Shipped")) {
                    var record = new ProducerRecord<>("orders_events", user, """
                        {"orderId":"%s","userId":"%s","totalCents":1999,"%sAt":"%s",\
                        "lines":[{"sku":"item-%s","quantity":1,"unitPriceCents":1999}]}\
                        """.formatted(
                                    id, user, step.toLowerCase(Locale.ROOT), Instant.now(), order % 100));
                    record.headers().add("ce_type", ("Order" + step + ".v1").getBytes(UTF_8));
                    producer.send(record);
                }
            }
        }
        return orders;
    }

    private long awaitPlaced(long least) {
        return await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(40))
                .ignoreExceptionsInstanceOf(PlatformException.class)
                .until(
                        () -> shop.client().insights("/minutes").findValues("placed").stream()
                                .mapToLong(JsonNode::asLong)
                                .sum(),
                        placed -> placed >= least);
    }

    private long memoryMb() {
        return Memory.of(platform.directory().handle(ShopServices.INSIGHTS).orElseThrow());
    }

    private static long secondsSince(long beginNs) {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beginNs);
    }
}
