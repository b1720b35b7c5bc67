package io.highwater.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.contracts.Topics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/// The order events of a platform that was started with `--tiered`.
record TieredEvents(Platform platform) {
    private static final ConfigResource TOPIC = new ConfigResource(ConfigResource.Type.TOPIC, Topics.ORDERS_EVENTS);

    /// Shortens the local retention, normally a minute, and waits until the events are only in the object store.
    void moveToTheStore() throws ExecutionException, InterruptedException {
        try (var admin = Admin.create(platform.kafka())) {
            keepOnTheBrokers(admin, Duration.ofMillis(1));
            await().alias("the events have left the brokers")
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> sum(admin, OffsetSpec.earliestLocal()) == sum(admin, OffsetSpec.latest()));
            keepOnTheBrokers(admin, Duration.ofMinutes(1));
            assertThat(sum(admin, OffsetSpec.earliest())).isZero();
        }
        assertThat(platform.directory().root().resolve("object-store")).isDirectoryRecursivelyContaining("glob:**.log");
    }

    /// Returns the bodies of the order's events, as a new consumer reads them.
    List<String> of(String order) {
        return TopicRecords.in(platform.kafka()).stream()
                .filter(event -> event.topic().equals(TOPIC.name()))
                .map(event -> new String(event.value(), UTF_8))
                .filter(body -> body.contains(order))
                .toList();
    }

    private static void keepOnTheBrokers(Admin admin, Duration time) throws ExecutionException, InterruptedException {
        var entry = new ConfigEntry(TopicConfig.LOCAL_LOG_RETENTION_MS_CONFIG, Long.toString(time.toMillis()));
        admin.incrementalAlterConfigs(Map.of(TOPIC, List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    private static long sum(Admin admin, OffsetSpec which) throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> wanted =
                admin.describeTopics(List.of(TOPIC.name())).allTopicNames().get().values().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .collect(
                                Collectors.toMap(one -> new TopicPartition(TOPIC.name(), one.partition()), _ -> which));
        return admin.listOffsets(wanted).all().get().values().stream()
                .mapToLong(found -> found.offset())
                .sum();
    }
}
