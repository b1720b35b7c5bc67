package io.highwater.broker.compatibility.matrix;

import io.highwater.broker.compatibility.BrokerProcess;
import io.highwater.testing.kafka.ApacheKafkaSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Checks that every case in `src/test/resources/matrix` has the same outcome on Highwater as on Apache Kafka.
@Tag("full")
class CommandLineMatrixIT {
    /// Settings of both brokers, in addition to their single-node defaults.
    private static final Map<String, String> SETTINGS =
            Map.of("group.initial.rebalance.delay.ms", "0", "offsets.topic.replication.factor", "1");

    @TempDir
    static Path directory;

    private static final Path TABLES = Path.of(System.getProperty("matrix.directory"));

    private static BrokerProcess ours;
    private static Matrix matrix;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        var settings = new HashMap<>(SETTINGS);
        settings.put("controller.listener.names", "CONTROLLER");
        ours = BrokerProcess.start(Files.createDirectories(directory.resolve("highwater")), settings);
        // Eligible leader replicas are for clusters; they would add a setting to every topic.
        var theirs = ApacheKafkaSettings.in(directory.resolve("apache-kafka"))
                .withFormatArguments("--feature", "eligible.leader.replicas.version=0");
        SETTINGS.forEach(theirs::withProperty);
        matrix = new Matrix(
                new Side(
                        "highwater",
                        List.of(new Member.Highwater(ours)),
                        Files.createDirectories(directory.resolve("highwater-work"))),
                Reference.to(TABLES, theirs, directory.resolve("apache-kafka-work")),
                Differences.onOneNode());
    }

    @AfterAll
    static void stop() throws IOException, InterruptedException {
        matrix.close();
        ours.close();
    }

    @TestFactory
    Stream<DynamicNode> everyCaseEndsAsOnApacheKafka() throws IOException {
        return matrix.tests(TABLES);
    }
}
