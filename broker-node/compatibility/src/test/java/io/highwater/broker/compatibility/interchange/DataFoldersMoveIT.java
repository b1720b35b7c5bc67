package io.highwater.broker.compatibility.interchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.testing.kafka.ApacheKafka;
import io.highwater.testing.kafka.ApacheKafkaSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Switches a cluster between Highwater and Apache Kafka, on the same data folders and settings files.
@Tag("full")
class DataFoldersMoveIT {
    private static final int NODES = 3;
    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");

    @TempDir
    private Path directory;

    @Test
    void aClusterOfThreeGoesToApacheKafkaAndComesBack() throws Exception {
        try (var cluster = new MovingCluster(ApacheKafka.configure(settings().withStaticVoters()))) {
            var content = new ClusterContent(cluster.bootstrapServers());
            cluster.runThisBroker();
            content.add("ours", NODES);
            createTenant(cluster);
            var tenants = tenants(cluster);

            cluster.runApacheKafka();
            content.assertWhole();
            content.add("theirs", NODES);

            cluster.runThisBroker();
            content.assertWhole();
            assertThat(tenants(cluster)).isEqualTo(tenants);
            content.add("ours-again", NODES);
            assertThat(cluster.damageReports()).isEmpty();
        }
    }

    /// Starts Apache Kafka six times, which takes about 30 s of CPU time.
    @Test
    @EnabledIfSystemProperty(named = "folders.all", matches = "true", disabledReason = "needs -Pfull,long")
    void aClusterOfApacheKafkaComesHereAndGoesBack() throws Exception {
        try (var cluster = new MovingCluster(ApacheKafka.prepare(settings()))) {
            var content = new ClusterContent(cluster.bootstrapServers());
            cluster.runApacheKafka();
            content.add("theirs", NODES);

            cluster.runThisBroker();
            content.assertWhole();
            content.add("ours", NODES);

            cluster.runApacheKafka();
            content.assertWhole();
            assertThat(cluster.damageReports()).isEmpty();
        }
    }

    private static void createTenant(MovingCluster cluster) throws Exception {
        var changes = Stream.of(
                        new ConfigEntry("highwater.tenant.red.state", "active"),
                        new ConfigEntry("highwater.tenant.red.max.connections", "5"),
                        new ConfigEntry("highwater.tenant-user.CN=alice,O=shop", "admin:red"))
                .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                .toList();
        try (var admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.incrementalAlterConfigs(Map.of(ALL_BROKERS, changes)).all().get();
        }
    }

    private static Set<ConfigEntry> tenants(MovingCluster cluster) {
        try (var admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            return await().atMost(Duration.ofMinutes(1))
                    .until(
                            () ->
                                    admin
                                            .describeConfigs(List.of(ALL_BROKERS))
                                            .all()
                                            .get()
                                            .get(ALL_BROKERS)
                                            .entries()
                                            .stream()
                                            .filter(entry -> entry.name().startsWith("highwater.tenant"))
                                            .collect(Collectors.toSet()),
                            found -> !found.isEmpty());
        }
    }

    private ApacheKafkaSettings settings() {
        return ApacheKafkaSettings.in(directory)
                .withNodes(NODES)
                .withProperty("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .withProperty("super.users", "User:ANONYMOUS")
                .withProperty("offsets.topic.num.partitions", "1")
                .withProperty("transaction.state.log.num.partitions", "1")
                .withProperty("share.coordinator.state.topic.num.partitions", "1")
                .withProperty("group.share.min.heartbeat.interval.ms", "200")
                .withProperty("group.share.heartbeat.interval.ms", "200")
                .withProperty("group.initial.rebalance.delay.ms", "0")
                .withProperty("group.consumer.min.heartbeat.interval.ms", "200")
                .withProperty("group.consumer.heartbeat.interval.ms", "200")
                // Nodes that stop together have no controller for a controlled shutdown, so the next start waits for
                // their sessions to expire.
                .withProperty("controlled.shutdown.enable", "false")
                .withProperty("broker.heartbeat.interval.ms", "250")
                .withProperty("broker.session.timeout.ms", "3000");
    }
}
