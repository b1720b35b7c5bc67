package io.highwater.broker.compatibility.interchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.testing.kafka.ApacheKafka;
import io.highwater.testing.kafka.ApacheKafkaNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.awaitility.Awaitility;

/// A cluster whose data folders and settings files are run alternately by Apache Kafka and by Highwater.
final class MovingCluster implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final ApacheKafka nodes;
    private final List<Process> ours = new ArrayList<>();

    MovingCluster(ApacheKafka nodes) {
        this.nodes = nodes;
    }

    String bootstrapServers() {
        return nodes.bootstrapServers();
    }

    /// Restarts the cluster with Apache Kafka and waits until all brokers are in service.
    void runApacheKafka() throws IOException, InterruptedException {
        stop();
        nodes.startAll();
        awaitBrokers();
    }

    /// Restarts the cluster with Highwater and waits until all brokers are in service.
    void runThisBroker() throws IOException, InterruptedException {
        stop();
        for (ApacheKafkaNode node : nodes.nodes()) {
            ours.add(new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:+UseSerialGC",
                            "-Xmx96m",
                            "-XX:TieredStopAtLevel=1",
                            "-jar",
                            Path.of(System.getProperty("broker.jar"))
                                    .normalize()
                                    .toString(),
                            node.configuration().toString(),
                            "--override",
                            "highwater.http.port=-1",
                            "--override",
                            "highwater.scrub.interval.ms=500")
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log(node).toFile()))
                    .start());
        }
        awaitBrokers();
    }

    /// Returns the log lines in which Highwater reports damage, found at startup or by the scrubber.
    List<String> damageReports() throws IOException {
        var reports = new ArrayList<String>();
        for (ApacheKafkaNode node : nodes.nodes()) {
            Files.readAllLines(log(node)).stream()
                    .filter(line -> line.contains(" damaged"))
                    .forEach(reports::add);
        }
        return reports;
    }

    private static Path log(ApacheKafkaNode node) {
        return node.configuration().resolveSibling("highwater.log");
    }

    private void awaitBrokers() {
        try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()))) {
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(50))
                    .ignoreExceptions()
                    .until(() -> {
                        for (int i = 0; i < ours.size(); i++) {
                            assertThat(ours.get(i).isAlive())
                                    .as(
                                            "this broker: %s",
                                            Files.readString(log(nodes.nodes().get(i))))
                                    .isTrue();
                        }
                        return admin.describeCluster().nodes().get().size()
                                == nodes.nodes().size();
                    });
        }
    }

    private void stop() throws InterruptedException {
        nodes.close();
        ours.forEach(Process::destroy);
        for (Process process : ours) {
            process.waitFor();
        }
        ours.clear();
    }

    @Override
    public void close() throws InterruptedException {
        stop();
    }
}
