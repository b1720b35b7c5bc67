package io.highwater.broker.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs share consumers as separate processes against three nodes. In each round one member hangs, one is killed, and a
/// node is killed. Runs 3 rounds, or `-Dkill.rounds=N`.
@Tag("full")
class ShareKillIT {
    private static final int ROUNDS = Integer.getInteger("kill.rounds", 3);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String JOBS = "jobs";
    private static final String DEAD_LETTERS = "dlq.jobs";
    private static final int PARTITIONS = 3;

    @TempDir
    Path directory;

    private final ArrayDeque<Process> members = new ArrayDeque<>();
    private final Set<String> sent = new HashSet<>();
    private List<BrokerProcess> nodes = List.of();
    private String address;

    /// A share consumer that prints accepted records. After a byte on stdin, it hangs holding its next records.
    static final class Worker {
        private Worker() {}

        public static void main(String[] arguments) throws Exception {
            var member = WorkQueue.member(arguments[0], JOBS, 20);
            member.subscribe(List.of(JOBS));
            while (true) {
                for (var record : member.poll(Duration.ofSeconds(1))) {
                    Thread.sleep(System.in.available() > 0 ? Long.MAX_VALUE : 2);
                    AcknowledgeType type =
                            verdict(record.value(), record.deliveryCount().orElseThrow());
                    if (type == AcknowledgeType.ACCEPT) {
                        System.out.println(record.value());
                    }
                    member.acknowledge(record, type);
                }
            }
        }

        private static AcknowledgeType verdict(String job, int deliveries) {
            if (job.endsWith("13")) {
                return AcknowledgeType.REJECT;
            }
            return job.endsWith("77") || (job.endsWith("5") && deliveries == 1)
                    ? AcknowledgeType.RELEASE
                    : AcknowledgeType.ACCEPT;
        }
    }

    @AfterEach
    void stop() throws InterruptedException {
        members.forEach(Process::destroyForcibly);
        for (BrokerProcess node : nodes) {
            node.kill();
        }
    }

    @Test
    void everyRecordEndsAcceptedOrAsADeadLetter() throws Exception {
        nodes = BrokerProcess.startCluster(
                directory,
                3,
                Map.of(
                        "min.insync.replicas",
                        "2",
                        "offsets.topic.num.partitions",
                        "3",
                        "share.coordinator.state.topic.num.partitions",
                        "3",
                        "group.share.record.lock.duration.ms",
                        "2000",
                        "group.share.heartbeat.interval.ms",
                        "500",
                        "group.share.session.timeout.ms",
                        "4000"));
        address = nodes.stream().map(BrokerProcess::bootstrapServers).collect(Collectors.joining(","));
        try (var queue = new WorkQueue(address, JOBS);
                var producer = new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", address, "batch.size", 200),
                        new StringSerializer(),
                        new StringSerializer())) {
            queue.configure(Map.of(
                    "share.auto.offset.reset",
                    "earliest",
                    "highwater.share.release.backoff.ms",
                    "20",
                    "errors.deadletterqueue.topic.name",
                    DEAD_LETTERS,
                    "errors.deadletterqueue.copy.record.enable",
                    "true"));
            queue.create(
                    new NewTopic(JOBS, PARTITIONS, (short) 3),
                    new NewTopic(DEAD_LETTERS, 1, (short) 3)
                            .configs(Map.of("errors.deadletterqueue.group.enable", "true")));
            for (int i = 0; i < 4; i++) {
                hire();
            }
            for (int round = 0; round < ROUNDS; round++) {
                disturb(producer, nodes.get(round % nodes.size()));
            }
            producer.flush();
            await().atMost(TIMEOUT).untilAsserted(() -> assertThat(queue.lags()).containsExactly(0L, 0L, 0L));
        }

        var accepted = Set.copyOf(accepted());
        var dead = deadLetters();
        System.out.printf(
                "%s jobs, %s accepted, %s repeated, %s dead letters%n",
                sent.size(), accepted.size(), accepted().size() - accepted.size(), dead.size());
        assertThat(sent)
                .filteredOn(job -> !accepted.contains(job) && !dead.contains(job))
                .isEmpty();
        assertThat(dead.size()).isBetween(sent.size() / 50, sent.size() / 2);
    }

    private void disturb(KafkaProducer<String, String> producer, BrokerProcess node) throws Exception {
        work(producer);
        try (var hanging = members.getFirst().getOutputStream()) {
            hanging.write(0);
        }
        members.removeLast().destroyForcibly();
        node.kill();
        hire();
        work(producer);
        node.restart();
        members.removeFirst().destroyForcibly();
        hire();
    }

    /// Sends new jobs and returns while the members are still processing them.
    private void work(KafkaProducer<String, String> producer) throws IOException {
        int before = accepted().size();
        for (int i = 0; i < 1_500; i++) {
            String job = "job " + sent.size();
            sent.add(job);
            var _ = producer.send(new ProducerRecord<>(JOBS, i % PARTITIONS, null, job));
        }
        await().atMost(TIMEOUT).until(() -> accepted().size() > before + 300);
    }

    private void hire() throws IOException {
        members.add(new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-Xmx64m",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Worker.class.getName(),
                        address)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("members.out").toFile()))
                .start());
    }

    private List<String> accepted() throws IOException {
        var lines = Files.readAllLines(directory.resolve("members.out"));
        assertThat(lines)
                .filteredOn(line -> line.startsWith("Exception in thread"))
                .isEmpty();
        return lines.stream().filter(sent::contains).toList();
    }

    private List<String> deadLetters() {
        var partition = new TopicPartition(DEAD_LETTERS, 0);
        var values = new ArrayList<String>();
        try (var reader = new KafkaConsumer<>(
                Map.<String, Object>of("bootstrap.servers", address, "auto.offset.reset", "earliest"),
                new StringDeserializer(),
                new StringDeserializer())) {
            reader.assign(List.of(partition));
            long end = reader.endOffsets(List.of(partition)).get(partition);
            while (reader.position(partition) < end) {
                reader.poll(Duration.ofSeconds(1)).forEach(letter -> values.add(letter.value()));
            }
        }
        return values;
    }
}
