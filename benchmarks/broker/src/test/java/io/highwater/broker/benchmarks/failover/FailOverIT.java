package io.highwater.broker.benchmarks.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Three packaged brokers lose nodes, and no record is lost. [FailOver] does the same more often and at full speed.
@Tag("full")
class FailOverIT {
    private static final int REQUEST_TIMEOUT_MS = 1_000;
    private static final int PATIENCE_MS = 120_000;
    private static final int IMPATIENCE_MS = 3_000;

    /// Always some on their way, and time left for the nodes: they share two cores with their clients.
    private static final int RECORDS_PER_SECOND = 5_000;

    /// What a busy machine needs at most; how long it takes on an idle one is for the benchmark to say.
    private static final Duration LONGEST_GAP = Duration.ofSeconds(15);

    @TempDir
    private static Path directory;

    private static HighwaterCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = HighwaterCluster.start(
                Path.of(System.getProperty("broker.jar")).toRealPath(), directory, "offsets.topic.num.partitions=3");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource(NodeFault.class)
    void nothingAcknowledgedIsLostDoubledOrOutOfOrder(NodeFault fault) throws IOException, InterruptedException {
        Round round = Round.run(cluster, fault, "leader-" + fault.ordinal(), REQUEST_TIMEOUT_MS, RECORDS_PER_SECOND);

        assertThat(round.refused()).isEmpty();
        assertThat(round.finding().problems()).isEmpty();
        assertThat(round.finding().records()).isPositive();
        assertThat(round.gap()).isLessThan(LONGEST_GAP);
    }

    @Test
    void allNodesAreKilledAtOnceAndNothingAcknowledgedIsLost() throws IOException, InterruptedException {
        String topic = "all-killed";
        Round.create(cluster, topic);
        try (var ledger = ledger(cluster, topic)) {
            Round.await("the first records", () -> ledger.acknowledged() > 5_000);

            IntStream.rangeClosed(1, Cluster.NODES).parallel().forEach(cluster::kill);
            long killed = System.nanoTime();
            for (int node = 1; node <= Cluster.NODES; node++) {
                cluster.start(node);
            }
            Round.await("writing goes on", () -> ledger.hasAnsweredSince(killed, Set.of(0, 1, 2)));
            ledger.stop();

            assertThat(ledger.refused()).isEmpty();
            assertThat(ledger.check().problems()).isEmpty();
        }
    }

    /// As in an upgrade: every node leaves in order and returns, one after the other.
    @Test
    void aProducerAndAGroupNoticeNothingOfARollingRestartButLatency() throws IOException, InterruptedException {
        String topic = "rolling";
        Round.create(cluster, topic);
        Round.awaitWhole(cluster, topic);
        restartOneByOneUnnoticed(cluster, topic);
    }

    static void restartOneByOneUnnoticed(HighwaterCluster cluster, String topic)
            throws IOException, InterruptedException {
        try (var member = new GroupMember(cluster.bootstrapServers(), topic);
                var ledger = ledger(cluster, topic)) {
            Round.await("the first records", () -> member.received() > 1_000);

            for (int node = 1; node <= Cluster.NODES; node++) {
                cluster.stop(node);
                cluster.start(node);
                Round.awaitWhole(cluster, topic);
                Round.awaitWhole(cluster, "__consumer_offsets");
            }
            ledger.stop();

            assertThat(ledger.refused()).isEmpty();
            Ledger.Finding finding = ledger.check();
            assertThat(finding.problems()).isEmpty();
            assertThat(ledger.longestGap(Set.of(0, 1, 2))).isLessThan(LONGEST_GAP);
            Round.await("the group has read everything", () -> member.received() >= finding.records());
            assertThat(member.received()).isEqualTo(finding.records());
            assertThat(member.noticed()).isEmpty();
        }
    }

    @Test
    void withoutAMajorityNothingIsAcknowledgedAndReadingGoesOn()
            throws IOException, InterruptedException, ExecutionException {
        String topic = "lonely";
        Round.create(cluster, topic);
        Round.awaitWhole(cluster, topic);
        int survivor = Round.leader(cluster, topic, 0);
        try (var patient = producer(PATIENCE_MS);
                var impatient = producer(IMPATIENCE_MS)) {
            patient.send(new ProducerRecord<>(topic, 0, "key", "before")).get();
            impatient.send(new ProducerRecord<>(topic, 1, "key", "warm")).get();

            IntStream.rangeClosed(1, Cluster.NODES)
                    .filter(node -> node != survivor)
                    .forEach(cluster::kill);

            assertThatThrownBy(() -> impatient
                            .send(new ProducerRecord<>(topic, 0, "key", "without"))
                            .get())
                    .cause()
                    .isInstanceOfAny(TimeoutException.class, NotEnoughReplicasException.class);
            assertThat(read(topic, "before")).contains("before");
        }
        for (int node = 1; node <= Cluster.NODES; node++) {
            if (node != survivor) {
                cluster.start(node);
            }
        }
        Round.awaitWhole(cluster, topic);
        try (var patient = producer(PATIENCE_MS)) {
            patient.send(new ProducerRecord<>(topic, 0, "key", "after")).get();
        }
        assertThat(read(topic, "after")).startsWith("before").endsWith("after");
    }

    private static Ledger ledger(Cluster cluster, String topic) {
        return new Ledger(cluster.bootstrapServers(), topic, Round.PARTITIONS, REQUEST_TIMEOUT_MS, RECORDS_PER_SECOND);
    }

    private static KafkaProducer<String, String> producer(int deliveryTimeoutMs) {
        return new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrapServers(),
                        "request.timeout.ms",
                        REQUEST_TIMEOUT_MS,
                        "delivery.timeout.ms",
                        deliveryTimeoutMs,
                        "linger.ms",
                        0),
                new StringSerializer(),
                new StringSerializer());
    }

    /// Partition 0 from its beginning up to this value.
    private static List<String> read(String topic, String last) throws InterruptedException {
        var values = new ArrayList<String>();
        try (var consumer = new KafkaConsumer<>(
                Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers()),
                new StringDeserializer(),
                new StringDeserializer())) {
            var partition = List.of(new TopicPartition(topic, 0));
            consumer.assign(partition);
            consumer.seekToBeginning(partition);
            Round.await("'%s' in %s".formatted(last, topic), () -> {
                consumer.poll(Duration.ofMillis(100))
                        .forEach((ConsumerRecord<String, String> record) -> values.add(record.value()));
                return values.contains(last);
            });
        }
        return values;
    }
}
