package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Replaces the disks of all voters one by one, using `/ready` as an operator would.
@Tag("full")
class NewDisksIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final List<Integer> NODES = List.of(1, 2, 3);

    @Test
    void theQuorumOutlivesItsDisksAndANodeWithoutItIsNotUp(@TempDir Path directory) throws Exception {
        var settings =
                new HashMap<>(Map.of("highwater.http.port", "0", "highwater.cluster.id", "MkU3OEVBNTcwNTJENDM2Qg"));
        try (var cluster = new RunningCluster(directory, 3, settings)) {
            // As after a migration from Apache Kafka, the cluster id is stored only on the disks.
            settings.remove("highwater.cluster.id");
            try (Admin admin = cluster.admin(1)) {
                admin.createTopics(List.of(new NewTopic("kept", 1, (short) 3)))
                        .all()
                        .get();
            }

            for (int node : NODES) {
                awaitWhole(cluster);
                cluster.stop(node);
                Files.move(directory.resolve("node-" + node), directory.resolve("old-" + node));
                cluster.start(List.of(node));
            }
            awaitWhole(cluster);

            cluster.stop(1);
            try (Admin admin = cluster.admin(3)) {
                admin.createTopics(List.of(new NewTopic("later", 1, (short) 2)))
                        .all()
                        .get();
                assertThat(admin.listTopics().names().get()).contains("kept");
            }
            cluster.stop(2);
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(cluster.page(3, "health")).contains("DOWN", "no quorum"));
            assertThat(cluster.page(3, "ready")).contains("DOWN", "no quorum");
            assertThat(cluster.page(3, "live")).contains("UP");
            assertThat(cluster.page(3, "metrics")).contains("highwater_quorum_standing{state=\"no_quorum\"} 1");
        }
    }

    private static void awaitWhole(RunningCluster cluster) {
        try (Admin admin = cluster.admin(1)) {
            await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
                for (int node : NODES) {
                    assertThat(cluster.page(node, "health")).contains("UP");
                    assertThat(cluster.page(node, "ready")).contains("UP");
                }
                var topic = admin.describeTopics(List.of("kept"))
                        .allTopicNames()
                        .get()
                        .get("kept");
                assertThat(topic.partitions().getFirst().isr()).hasSize(3);
            });
        }
    }
}
