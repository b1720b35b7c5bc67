package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Partitions move between the nodes of a cluster, and leaderships too, as administrators ask.
@Tag("full")
class ReassignmentIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int RECORDS = 500;

    @TempDir
    static Path directory;

    private static RunningCluster cluster;
    private static int topics;

    private TopicPartition orders;
    private Admin admin;

    @BeforeAll
    static void start() {
        cluster = new RunningCluster(directory, 3, Map.of("auto.leader.rebalance.enable", "false"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void createATopic() throws ExecutionException, InterruptedException {
        orders = new TopicPartition("orders-" + ++topics, 0);
        admin = cluster.admin(1);
        admin.createTopics(List.of(new NewTopic(orders.topic(), Map.of(0, List.of(1, 2)))))
                .all()
                .get();
    }

    @AfterEach
    void startWhatWasStopped() {
        admin.close();
        cluster.startAll();
    }

    @Test
    void aPartitionMovesWithItsRecordsWhileItIsWritten() throws ExecutionException, InterruptedException {
        write(0, RECORDS);

        admin.alterPartitionReassignments(Map.of(orders, Optional.of(new NewPartitionReassignment(List.of(3)))))
                .all()
                .get();
        write(RECORDS, 2 * RECORDS);
        await().atMost(PATIENCE)
                .until(() -> admin.listPartitionReassignments(Set.of(orders))
                        .reassignments()
                        .get()
                        .isEmpty());

        await().atMost(PATIENCE).until(() -> ids(partition().replicas()).equals(List.of(3)));
        assertThat(partition().leader().id()).isEqualTo(3);
        assertThat(read(2 * RECORDS)).isEqualTo(numbers(0, 2 * RECORDS));
    }

    @Test
    void theFirstReplicaLeadsAgainWhenItIsAskedTo() throws ExecutionException, InterruptedException {
        cluster.stop(1);
        admin.close();
        admin = cluster.admin(2);
        await().atMost(PATIENCE).until(() -> leader() == 2);
        cluster.start(List.of(1));
        await().atMost(PATIENCE).until(() -> partition().isr().size() == 2);

        admin.electLeaders(ElectionType.PREFERRED, Set.of(orders)).all().get();

        await().atMost(PATIENCE).until(() -> leader() == 1);
    }

    /// It has everything, and says so with the epoch of its former registration.
    @Test
    void whoStoppedInOrderLeadsAgainWithoutTheOthers() throws ExecutionException, InterruptedException {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, orders.topic());
        var minimum = new AlterConfigOp(new ConfigEntry("min.insync.replicas", "2"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(topic, List.of(minimum))).all().get();
        admin.close();
        admin = cluster.admin(3);
        cluster.stop(2);
        await().atMost(PATIENCE).until(() -> partition().isr().size() == 1);

        cluster.stop(1);
        cluster.start(List.of(1));

        await().atMost(PATIENCE).until(() -> leader() == 1);
    }

    @Test
    void aNodeThatIsGoneForGoodCanBeForgotten() throws ExecutionException, InterruptedException {
        cluster.stop(3);

        admin.unregisterBroker(3).all().get();

        await().atMost(PATIENCE)
                .until(() ->
                        ids(List.copyOf(admin.describeCluster().nodes().get())).equals(List.of(1, 2)));
    }

    /// It registers anew at once, and need not be written to for its replicas to count again.
    @Test
    void aLivingNodeThatIsForgottenIsInSyncAgain() throws ExecutionException, InterruptedException {
        admin.unregisterBroker(2).all().get();

        // It may be back before anyone has seen it gone.
        await().atMost(PATIENCE)
                .during(Duration.ofSeconds(1))
                .until(() -> partition().isr().size() == 2);
    }

    private int leader() throws ExecutionException, InterruptedException {
        Node leader = partition().leader();
        return leader == null ? -1 : leader.id();
    }

    private TopicPartitionInfo partition() throws ExecutionException, InterruptedException {
        return admin.describeTopics(List.of(orders.topic()))
                .allTopicNames()
                .get()
                .get(orders.topic())
                .partitions()
                .getFirst();
    }

    private static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).sorted().toList();
    }

    private void write(int from, int to) throws ExecutionException, InterruptedException {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            for (String number : numbers(from, to)) {
                producer.send(new ProducerRecord<>(orders.topic(), number));
            }
            producer.flush();
        }
    }

    private List<String> read(int count) {
        try (var consumer = new KafkaConsumer<>(
                Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers()),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(orders));
            consumer.seekToBeginning(List.of(orders));
            var values = new ArrayList<String>();
            await().atMost(PATIENCE).until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return values.size() >= count;
            });
            return values;
        }
    }

    private static List<String> numbers(int from, int to) {
        var numbers = new ArrayList<String>();
        for (int number = from; number < to; number++) {
            numbers.add(Integer.toString(number));
        }
        return numbers;
    }
}
