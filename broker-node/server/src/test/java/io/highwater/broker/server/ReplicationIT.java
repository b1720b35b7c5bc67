package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three nodes, real clients, a topic for each test: what is acknowledged is on all replicas in sync, and outlives any
/// one of them.
class ReplicationIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    static Path directory;

    private static RunningCluster cluster;
    private static int topics;

    private String topic;
    private Admin admin;

    @BeforeAll
    static void start() {
        cluster = new RunningCluster(
                directory,
                3,
                Map.of(
                        "highwater.http.port",
                        "0",
                        "replica.selector.class",
                        "org.apache.kafka.common.replica.RackAwareReplicaSelector"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void nameATopic() {
        topic = "orders-" + ++topics;
        admin = cluster.admin(1);
    }

    @AfterEach
    void startWhatWasStopped() {
        admin.close();
        cluster.startAll();
    }

    @Test
    void whatWasAcknowledgedIsThereAfterItsLeaderHasGone() throws ExecutionException, InterruptedException {
        create(3, Map.of("min.insync.replicas", "2"));
        try (var producer = producer(Map.of("acks", "all"))) {
            for (int number = 0; number < 100; number++) {
                producer.send(new ProducerRecord<>(topic, "key " + number, "value " + number))
                        .get();
            }
        }
        int leader = partition(0).leader().id();

        cluster.stop(leader);

        assertThat(read(3, 100)).hasSize(100);
    }

    @Test
    void aStoppedReplicaCatchesUpAndIsInSyncAgain() throws ExecutionException, InterruptedException {
        try (var producer = producer(Map.of("acks", "all"))) {
            create(1, Map.of("min.insync.replicas", "2"));
            producer.send(new ProducerRecord<>(topic, "before")).get();

            cluster.stop(3);
            await().atMost(PATIENCE).until(() -> inSync() == 2);
            producer.send(new ProducerRecord<>(topic, "while it was away")).get();
            cluster.start(List.of(3));

            await().atMost(PATIENCE).until(() -> inSync() == 3);
            producer.send(new ProducerRecord<>(topic, "after")).get();
        }
    }

    @Test
    void withTooFewReplicasInSyncWritesAreRefusedAndReadsGoOn() throws ExecutionException, InterruptedException {
        try (var producer = producer(Map.of("acks", "all"));
                var hasty = producer(Map.of("acks", "all", "retries", "0", "enable.idempotence", "false"))) {
            create(1, Map.of("min.insync.replicas", "3"));
            producer.send(new ProducerRecord<>(topic, "safe")).get();

            cluster.stop(follower());
            await().atMost(PATIENCE).until(() -> inSync() == 2);

            assertThatThrownBy(() ->
                            hasty.send(new ProducerRecord<>(topic, "unsafe")).get())
                    .hasCauseInstanceOf(NotEnoughReplicasException.class);
            assertThat(read(1, 1)).hasSize(1);
        }
    }

    /// The last replica in sync is gone: better no partition than one that has lost records, unless the operator says
    /// so.
    @Test
    @Tag("full")
    void onlyAnUncleanElectionBringsAPartitionBackWithoutItsLastRecords()
            throws ExecutionException, InterruptedException, IOException {
        try (var producer = producer(Map.of("acks", "all"))) {
            admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(2, 3)))))
                    .all()
                    .get();
            producer.send(new ProducerRecord<>(topic, "on both")).get();
            cluster.stop(3);
            await().atMost(PATIENCE).until(() -> inSync() == 1);
            producer.send(new ProducerRecord<>(topic, "on one")).get();
            cluster.stop(2);
            cluster.start(List.of(3));

            assertThat(leader()).isEqualTo(-1);

            var orders = new ConfigResource(ConfigResource.Type.TOPIC, topic);
            admin.incrementalAlterConfigs(Map.of(orders, List.of(set("unclean.leader.election.enable", "true"))))
                    .all()
                    .get();
            await().atMost(PATIENCE).until(() -> leader() == 3);
            var log = new ByteArrayOutputStream();
            PrintStream console = System.err;
            System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
            try {
                cluster.start(List.of(2));
                await().atMost(PATIENCE).until(() -> inSync() == 2);
            } finally {
                System.setErr(console);
            }
            assertThat(read(1, 1)).extracting(ConsumerRecord::value).containsExactly("on both");
            assertThat(log.toString(StandardCharsets.UTF_8))
                    .contains("an unclean election gave up acknowledged records", "partition=" + topic + "-0");
            assertThat(metrics(cluster.node(2))).contains("highwater_replica_lost_records_total 1");
        }
    }

    private int leader() throws ExecutionException, InterruptedException {
        Node leader = partition(0).leader();
        return leader == null ? -1 : leader.id();
    }

    private static String metrics(Broker node) throws IOException {
        URI page = URI.create(
                "http://127.0.0.1:%s/metrics".formatted(node.httpPort().orElseThrow()));
        try (InputStream in = page.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /// KIP-207: a new leader hears of the high watermark later than the producer did.
    @Test
    @Tag("full")
    void theEndNeverMovesBackWhenTheLeaderChanges() throws ExecutionException, InterruptedException {
        try (var producer = producer(Map.of("acks", "all", "linger.ms", "0"));
                var consumer = consumer(Map.of())) {
            create(1, Map.of());
            var orders = new TopicPartition(topic, 0);
            for (int count = 1; count <= 20; count++) {
                int next = count % 3 + 1;
                var assignment = new NewPartitionReassignment(List.of(next, next % 3 + 1, (next + 1) % 3 + 1));
                admin.alterPartitionReassignments(Map.of(orders, Optional.of(assignment)))
                        .all()
                        .get();
                producer.send(new ProducerRecord<>(topic, "value " + count)).get();

                admin.electLeaders(ElectionType.PREFERRED, Set.of(orders))
                        .partitions()
                        .get();

                assertThat(consumer.endOffsets(List.of(orders))).containsEntry(orders, (long) count);
            }
        }
    }

    @Test
    void recordsThatWereDeletedStayAwayWhenAFollowerLeads() throws ExecutionException, InterruptedException {
        try (var producer = producer(Map.of("acks", "all"))) {
            admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(3, 2)))))
                    .all()
                    .get();
            for (int number = 0; number < 10; number++) {
                producer.send(new ProducerRecord<>(topic, "value " + number)).get();
            }
            var orders = new TopicPartition(topic, 0);
            admin.deleteRecords(Map.of(orders, RecordsToDelete.beforeOffset(7)))
                    .all()
                    .get();

            cluster.stop(3);

            assertThat(read(1, 3)).extracting(ConsumerRecord::offset).containsExactly(7L, 8L, 9L);
        }
    }

    /// KIP-392.
    @Test
    void aConsumerReadsFromTheReplicaInItsRack() throws ExecutionException, InterruptedException {
        try (var producer = producer(Map.of("acks", "all"))) {
            create(1, Map.of());
            int near = follower();
            try (var consumer = consumer(Map.of("client.rack", "rack-" + near))) {
                consumer.assign(List.of(new TopicPartition(topic, 0)));
                producer.send(new ProducerRecord<>(topic, "first")).get();
                assertThat(RunningBroker.poll(consumer, 1)).hasSize(1);

                producer.send(new ProducerRecord<>(topic, "second")).get();
                assertThat(RunningBroker.poll(consumer, 1)).hasSize(1);

                assertThat(consumer.metrics().values())
                        .filteredOn(metric -> metric.metricName().name().equals("preferred-read-replica"))
                        .extracting(Metric::metricValue)
                        .containsExactly(near);
            }
        }
    }

    @Test
    @Tag("full")
    void aPartitionMovesToOtherNodesNoFasterThanItMay() throws ExecutionException, InterruptedException {
        try (var producer = producer(Map.of("acks", "all", "batch.size", "100000"))) {
            admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(1)))))
                    .all()
                    .get();
            for (int number = 0; number < 3_000; number++) {
                producer.send(new ProducerRecord<>(topic, "x".repeat(1_000)));
            }
            producer.flush();
            throttle(2_000_000);

            long start = System.nanoTime();
            var orders = new TopicPartition(topic, 0);
            admin.alterPartitionReassignments(Map.of(orders, Optional.of(new NewPartitionReassignment(List.of(2, 3)))))
                    .all()
                    .get();
            await().atMost(PATIENCE).until(() -> nodes().equals(List.of(2, 3)));

            // 3 MB for each of two nodes at 2 MB/s, of which the first second comes at once and the last answer is not
            // waited for.
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(900));
            assertThat(read(1, 3_000)).hasSize(3_000);
        }
    }

    /// The nodes that hold the first partition.
    private List<Integer> nodes() throws ExecutionException, InterruptedException {
        return partition(0).replicas().stream().map(Node::id).toList();
    }

    private void throttle(long bytesPerSecond) throws ExecutionException, InterruptedException {
        var changes = new HashMap<ConfigResource, Collection<AlterConfigOp>>();
        changes.put(
                new ConfigResource(ConfigResource.Type.TOPIC, topic),
                List.of(
                        set("leader.replication.throttled.replicas", "*"),
                        set("follower.replication.throttled.replicas", "*")));
        for (int node = 1; node <= 3; node++) {
            changes.put(
                    new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(node)),
                    List.of(
                            set("leader.replication.throttled.rate", Long.toString(bytesPerSecond)),
                            set("follower.replication.throttled.rate", Long.toString(bytesPerSecond))));
        }
        admin.incrementalAlterConfigs(changes).all().get();
    }

    private static AlterConfigOp set(String key, String value) {
        return new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
    }

    /// Every node goes once while a producer and a group are at work: nothing is lost, doubled or out of order.
    @Test
    void aProducerAndAGroupGoOnWhileEveryNodeIsRestarted() throws InterruptedException, ExecutionException {
        create(3, Map.of("min.insync.replicas", "2"));
        var stop = new AtomicBoolean();
        var sent = new HashMap<Integer, Integer>();
        var failures = new ArrayList<Exception>();
        Thread producing = Thread.ofPlatform().start(() -> produce(stop, sent, failures));
        var received = new HashMap<Integer, List<Integer>>();
        Thread consuming = Thread.ofPlatform().start(() -> consume(stop, sent, received));

        for (int node = 1; node <= 3; node++) {
            cluster.stop(node);
            cluster.start(List.of(node));
            await().atMost(PATIENCE).until(() -> inSync() == 3);
        }
        stop.set(true);
        producing.join();
        consuming.join(PATIENCE.toMillis());

        assertThat(failures).isEmpty();
        sent.forEach((partition, count) -> assertThat(received.get(partition))
                .containsExactlyElementsOf(IntStream.range(0, count).boxed().toList()));
    }

    private void produce(AtomicBoolean stop, Map<Integer, Integer> sent, List<Exception> failures) {
        try (var producer = producer(Map.of("acks", "all", "linger.ms", "1"))) {
            int number = 0;
            while (!stop.get()) {
                for (int partition = 0; partition < 3; partition++) {
                    producer.send(
                            new ProducerRecord<>(topic, partition, null, Integer.toString(number)), (_, error) -> {
                                if (error != null) {
                                    failures.add(error);
                                }
                            });
                    sent.put(partition, number + 1);
                }
                number++;
                if (number % 20 == 0) {
                    producer.flush();
                }
            }
        }
    }

    private void consume(AtomicBoolean stop, Map<Integer, Integer> sent, Map<Integer, List<Integer>> into) {
        try (var consumer = consumer(Map.of("group.id", "shippers"))) {
            consumer.subscribe(List.of(topic));
            long deadline = System.nanoTime() + 2 * PATIENCE.toNanos();
            while (System.nanoTime() < deadline && !(stop.get() && hasAll(sent, into))) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                    into.computeIfAbsent(record.partition(), _ -> new ArrayList<>())
                            .add(Integer.parseInt(record.value()));
                }
                consumer.commitSync();
            }
        }
    }

    private static boolean hasAll(Map<Integer, Integer> sent, Map<Integer, List<Integer>> received) {
        return Map.copyOf(sent).entrySet().stream()
                .allMatch(partition ->
                        received.getOrDefault(partition.getKey(), List.of()).size() >= partition.getValue());
    }

    private void create(int partitions, Map<String, String> settings) throws ExecutionException, InterruptedException {
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 3).configs(settings)))
                .all()
                .get();
    }

    private TopicPartitionInfo partition(int partition) throws ExecutionException, InterruptedException {
        return admin.describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .get(topic)
                .partitions()
                .get(partition);
    }

    /// A node that does not lead the first partition, and not the one that `admin` talks to.
    private int follower() throws ExecutionException, InterruptedException {
        int leader = partition(0).leader().id();
        return leader == 3 ? 2 : 3;
    }

    /// The smallest number of replicas in sync among the partitions.
    private int inSync() throws ExecutionException, InterruptedException {
        return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().stream()
                .mapToInt(partition -> partition.isr().size())
                .min()
                .orElseThrow();
    }

    private List<ConsumerRecord<String, String>> read(int partitions, int count) {
        try (var consumer = consumer(Map.of())) {
            consumer.assign(IntStream.range(0, partitions)
                    .mapToObj(partition -> new TopicPartition(topic, partition))
                    .toList());
            return RunningBroker.poll(consumer, count);
        }
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> settings) {
        var properties = new HashMap<String, Object>(Map.of("bootstrap.servers", cluster.bootstrapServers()));
        properties.putAll(settings);
        return new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
    }

    private static KafkaConsumer<String, String> consumer(Map<String, Object> settings) {
        var properties = new HashMap<String, Object>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "auto.offset.reset", "earliest"));
        properties.putAll(settings);
        return new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer());
    }
}
