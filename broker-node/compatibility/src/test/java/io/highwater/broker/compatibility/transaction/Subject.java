package io.highwater.broker.compatibility.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.compatibility.BrokerProcess;
import io.highwater.broker.compatibility.matrix.Member;
import io.highwater.testing.kafka.ApacheKafka;
import io.highwater.testing.kafka.ApacheKafkaSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;

/// The cluster under test: Highwater, whose transcripts must equal the recorded ones, or with
/// `-Dkafka.record=true` Apache Kafka, whose transcripts are recorded.
final class Subject implements AutoCloseable {
    static final boolean RECORDS = Boolean.getBoolean("kafka.record");
    private static final Path RECORDINGS = Path.of(
            System.getProperty("transactions.directory"), "apache-kafka-" + System.getProperty("kafka.version"));
    private static final Map<String, String> SETTINGS = Map.of(
            "offsets.topic.num.partitions", "1",
            "transaction.state.log.num.partitions", "1",
            "transaction.abort.timed.out.transaction.cleanup.interval.ms", "100");

    private final List<Member> nodes;

    Subject(Path directory, int count) throws IOException, InterruptedException {
        if (RECORDS) {
            var settings = ApacheKafkaSettings.in(directory).withNodes(count);
            SETTINGS.forEach(settings::withProperty);
            nodes = ApacheKafka.start(settings).nodes().stream()
                    .<Member>map(Member.Apache::new)
                    .toList();
        } else {
            var settings = new HashMap<>(SETTINGS);
            settings.putAll(Map.of("flush.mode", "page-cache", "broker.session.timeout.ms", "9000"));
            // kafkajs cannot retry a commit while the coordinator moves back to a restarted node.
            settings.put("auto.leader.rebalance.enable", "false");
            nodes = BrokerProcess.startCluster(directory, count, settings).stream()
                    .<Member>map(Member.Highwater::new)
                    .toList();
        }
    }

    String bootstrapServers() {
        return nodes.stream().map(Member::address).collect(Collectors.joining(","));
    }

    Member node(int id) {
        return nodes.get(id - 1);
    }

    Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", bootstrapServers()));
    }

    /// Asserts that the transcript equals the recording, and writes it below `target` for a diff.
    static void isAsRecorded(String name, List<String> transcript) throws IOException {
        Path folder = RECORDS ? RECORDINGS : Path.of(System.getProperty("work.directory"), "transactions");
        Path written = Files.write(Files.createDirectories(folder).resolve(name + ".txt"), transcript);
        assertThat(written).hasSameTextualContentAs(RECORDINGS.resolve(name + ".txt"));
    }

    @Override
    public void close() throws InterruptedException {
        for (Member node : nodes) {
            node.kill();
        }
    }
}
