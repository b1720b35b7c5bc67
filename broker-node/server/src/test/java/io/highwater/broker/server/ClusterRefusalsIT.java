package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.testing.ports.ReservedPorts;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that nodes that do not belong to a cluster are rejected with a reason, and do not disturb it.
@Tag("full")
class ClusterRefusalsIT {
    @TempDir
    private static Path directory;

    private static RunningCluster cluster;

    @BeforeAll
    static void start() {
        cluster = new RunningCluster(directory, 3, Map.of());
    }

    @AfterAll
    static void stop() throws ExecutionException, InterruptedException {
        try (Admin admin = cluster.admin(1)) {
            assertThat(admin.describeCluster().nodes().get()).hasSize(3);
        }
        cluster.close();
    }

    @Test
    void aSecondNodeWithTheSameIdIsRefused() {
        assertThatThrownBy(() -> start(2, Map.of("controller.quorum.bootstrap.servers", cluster.bootstrapServers())))
                .hasMessageContaining("node.id = 2 already votes")
                .hasMessageContaining("another id");
    }

    /// A node starts with a copied configuration, and the other nodes report its id as the current leader.
    @Test
    void aSecondNodeWithTheIdOfTheLeaderIsRefused() throws ExecutionException, InterruptedException {
        int leader;
        try (Admin admin = cluster.admin(1)) {
            leader = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
        }

        assertThatThrownBy(() -> start(leader, Map.of("controller.quorum.voters", cluster.voters())))
                .hasMessageContaining("has node.id = %s already", leader)
                .hasMessageContaining("another id");
    }

    @Test
    void aSecondBrokerWithTheSameIdIsRefused() {
        var settings = Map.of("process.roles", "broker", "controller.quorum.voters", cluster.voters());

        try (Broker fourth = Broker.start(node(4, settings))) {
            assertThat(fourth.clusterId()).isEqualTo(cluster.node(1).clusterId());
            var more = Map.of("broker.session.timeout.ms", "500", "broker.heartbeat.interval.ms", "100");
            var again = new HashMap<>(settings);
            again.putAll(more);

            assertThatThrownBy(() -> start(4, again)).hasMessageContaining("has node.id = 4 already");
        }
    }

    @Test
    void aNodeOfAnotherClusterIsRefused() {
        var foreign =
                Map.of("controller.quorum.voters", cluster.voters(), "highwater.cluster.id", "Zm9yZWlnbi1jbHVzdGVyLQ");

        assertThatThrownBy(() -> start(1, foreign)).hasMessageContaining("belongs to another cluster");
    }

    @Test
    void aNodeWithOtherVotersIsRefused() {
        int port = ReservedPorts.take();
        String voters = cluster.voters().replaceFirst("3@127.0.0.1:\\d+", "4@127.0.0.1:" + port);
        var settings = Map.of(
                "controller.quorum.voters",
                voters,
                "highwater.cluster.id",
                cluster.node(1).clusterId());

        assertThatThrownBy(() -> start(4, settings))
                .hasMessageContaining("does not count node 4 among the voters")
                .hasMessageContaining("controller.quorum.voters must be the same");
    }

    private static void start(int id, Map<String, String> more) {
        Broker.start(node(id, more)).close();
    }

    private static BrokerConfig node(int id, Map<String, String> more) {
        var settings = new HashMap<>(Map.of(
                "node.id",
                Integer.toString(id),
                "listeners",
                "PLAINTEXT://127.0.0.1:0",
                "log.dirs",
                directory.resolve("stranger-" + id + more.hashCode()).toString(),
                "highwater.http.port",
                "-1"));
        settings.putAll(more);
        return BrokerConfig.of(settings);
    }
}
