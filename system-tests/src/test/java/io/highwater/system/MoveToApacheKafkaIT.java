package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.runner.directory.Retry;
import io.highwater.runner.shop.chaos.OrderWorkload;
import io.highwater.runner.workload.ConsumerLag;
import io.highwater.runner.workload.SteadyRate;
import io.highwater.testing.kafka.ApacheKafka;
import io.highwater.testing.kafka.ApacheKafkaSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Migrates a platform with unfinished orders from the bundled broker to Apache Kafka.
@EnabledIfSystemProperty(named = "system.cluster", matches = "apache-kafka", disabledReason = "needs -Pon-apache-kafka")
@Tag("full")
class MoveToApacheKafkaIT {
    private static final Duration DURATION = Duration.ofMinutes(1);
    private static final int ORDERS_A_SECOND = 3;

    /// Port offset relative to the shared platform, which keeps running.
    private static final int PORT_OFFSET = 1_000;

    @Test
    void everyEventIsThereOnceAndEveryOrderEnds() throws Exception {
        var data = Platform.emptyFolder("platform-that-moves");
        try (var kafka = ApacheKafka.start(ApacheKafkaSettings.in(data.resolve("apache-kafka"))
                        .withProperty("auto.create.topics.enable", "false"));
                var platform = Platform.startOn(new BundledBrokers(), data.resolve("platform"), PORT_OFFSET);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var shop = Shop.of(platform).client();
            Map<String, Object> target = Map.of("bootstrap.servers", kafka.bootstrapServers());
            var customers = new OrderWorkload(shop, target);
            customers.open();
            var retry = new Retry(Duration.ofMinutes(10));
            var ordering = threads.submit(() -> new SteadyRate(ORDERS_A_SECOND)
                    .run(DURATION, (number, _) -> customers.performUntilDone(number, retry)));
            await().atMost(DURATION).until(() -> customers.placed().size() > 30);

            Platform.Result preview =
                    platform.runner(Duration.ofMinutes(2), "move", "--dry-run", "--to", kafka.bootstrapServers());
            assertThat(preview.exitCode()).as(preview.output()).isZero();
            assertThat(preview.output()).contains("orders_events", "would stop ", "order-service");

            // The move requires a target without records, so its success proves that the dry run copied none.
            Platform.Result move = platform.runner(
                    Duration.ofMinutes(10),
                    "move",
                    "--no-class-archives",
                    "--health-timeout",
                    "480",
                    "--to",
                    kafka.bootstrapServers());

            assertThat(move.exitCode()).as(move.output()).isZero();
            System.out.println(move.output());
            assertThat(ordering.get()).hasSameSizeAs(customers.placed());
            assertThat(customers.check())
                    .allSatisfy(verdict -> assertThat(verdict.complaints())
                            .as(verdict.promise())
                            .isEmpty());
            await().atMost(Duration.ofMinutes(6)).until(() -> new ConsumerLag(target).complaints(), List::isEmpty);
            var outboxes = new Outboxes(platform);
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(
                            () -> assertThat(TopicRecords.in(Map.of("bootstrap.servers", kafka.bootstrapServers())))
                                    .extracting(message -> TopicRecords.header(message, "ce_id"))
                                    .containsExactlyInAnyOrderElementsOf(outboxes.eventIds()));
        }
    }
}
