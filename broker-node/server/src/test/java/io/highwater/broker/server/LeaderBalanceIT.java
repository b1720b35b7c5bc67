package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests leader balancing on three nodes with default settings.
@Tag("full")
class LeaderBalanceIT {
    /// Timeout well below `leader.imbalance.check.interval.seconds`.
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Test
    void afterARestartOfAllNodesEachLeadsItsShare(@TempDir Path directory) throws Exception {
        try (var cluster = RunningCluster.withOwnController(directory, 3, Map.of())) {
            try (Admin admin = cluster.admin(1)) {
                var replicas = Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2));
                admin.createTopics(List.of(new NewTopic("orders", replicas)))
                        .all()
                        .get();
            }
            cluster.stop(3);
            cluster.close();

            cluster.startAll();

            try (Admin admin = cluster.admin(1)) {
                await().atMost(TIMEOUT)
                        .untilAsserted(() -> assertThat(partitions(admin))
                                .hasSize(3)
                                .allMatch(partition -> partition.isr().size() == 3
                                        && partition.replicas().getFirst().equals(partition.leader())));
            }
        }
    }

    private static List<TopicPartitionInfo> partitions(Admin admin) throws ExecutionException, InterruptedException {
        return admin.describeTopics(List.of("orders"))
                .allTopicNames()
                .get()
                .get("orders")
                .partitions();
    }
}
