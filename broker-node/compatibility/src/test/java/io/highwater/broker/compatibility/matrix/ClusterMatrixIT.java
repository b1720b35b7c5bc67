package io.highwater.broker.compatibility.matrix;

import io.highwater.broker.compatibility.BrokerProcess;
import io.highwater.testing.kafka.ApacheKafkaSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Checks that every case in `src/test/resources/matrix/cluster` has the same outcome on three Highwater nodes as on
/// three Apache Kafka nodes, while nodes are stopped and restarted.
@Tag("full")
class ClusterMatrixIT {
    private static final int NODES = 3;

    private static final Map<String, String> SETTINGS = Map.of(
            // Only the cases may change leaders, and a slow node must not be fenced. Longer timeouts would be slow: a
            // restarted Apache Kafka node waits for its previous session to expire.
            "auto.leader.rebalance.enable", "false",
            "broker.session.timeout.ms", "12000",
            "controller.quorum.fetch.timeout.ms", "10000",
            // A throttled reassignment must need more than one fetch.
            "replica.fetch.max.bytes", "1024",
            "group.initial.rebalance.delay.ms", "0",
            "offsets.topic.num.partitions", "3",
            "default.replication.factor", "3",
            "min.insync.replicas", "2");

    @TempDir
    static Path directory;

    private static final Path TABLES = Path.of(System.getProperty("matrix.directory"), "cluster");

    private static List<BrokerProcess> ours;
    private static Matrix matrix;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        ours = BrokerProcess.startCluster(directory.resolve("highwater"), NODES, SETTINGS);
        var settings = ApacheKafkaSettings.in(directory.resolve("apache-kafka")).withNodes(NODES);
        SETTINGS.forEach(settings::withProperty);
        matrix = new Matrix(
                new Side(
                        "highwater",
                        ours.stream().<Member>map(Member.Highwater::new).toList(),
                        Files.createDirectories(directory.resolve("highwater-work"))),
                Reference.to(TABLES, settings, directory.resolve("apache-kafka-work")),
                Differences.inACluster());
    }

    @AfterAll
    static void stop() throws IOException, InterruptedException {
        matrix.close();
        for (BrokerProcess node : ours) {
            node.close();
        }
    }

    @TestFactory
    Stream<DynamicNode> everyCaseEndsAsOnApacheKafka() throws IOException {
        return matrix.tests(TABLES);
    }
}
