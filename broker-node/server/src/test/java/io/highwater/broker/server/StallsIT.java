package io.highwater.broker.server;

import static io.highwater.broker.server.TroubledDisk.FOR_EVER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.log.segment.CorruptBatchException;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.HeartbeatRequest;
import io.highwater.broker.protocol.message.HeartbeatResponse;
import io.highwater.broker.server.runtime.coordinator.CoordinatorLoader;
import io.highwater.broker.server.runtime.partition.FollowerRole;
import io.highwater.broker.server.runtime.quorum.MetadataLoader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks that a component that cannot load or make progress is retried or goes offline, and that `/health` reports it.
@Tag("full")
class StallsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final String ID = "shippers";
    private static final String UP = "200 {\"status\":\"UP\"";

    private final TroubledDisk disk = new TroubledDisk();

    @TempDir
    private Path folder;

    /// The coordinator types. Each stores state in its only partition and must reload it after a restart.
    enum Coordinator {
        GROUP("__consumer_offsets-0") {
            @Override
            void store(Admin admin) throws Exception {
                admin.createTopics(List.of(new NewTopic(ORDERS.topic(), 1, (short) 1)))
                        .all()
                        .get();
                admin.alterConsumerGroupOffsets(ID, Map.of(ORDERS, new OffsetAndMetadata(5)))
                        .all()
                        .get();
            }

            @Override
            void assertKnown(Admin admin) throws Exception {
                assertThat(admin.listConsumerGroupOffsets(ID)
                                .partitionsToOffsetAndMetadata()
                                .get())
                        .containsEntry(ORDERS, new OffsetAndMetadata(5));
            }
        },
        TRANSACTION("__transaction_state-0") {
            @Override
            void store(Admin admin) throws Exception {
                admin.fenceProducers(List.of(ID)).all().get();
            }

            @Override
            void assertKnown(Admin admin) throws Exception {
                assertThat(admin.describeTransactions(List.of(ID))
                                .description(ID)
                                .get()
                                .producerId())
                        .isNotNegative();
            }
        };

        final String partition;

        Coordinator(String partition) {
            this.partition = partition;
        }

        abstract void store(Admin admin) throws Exception;

        abstract void assertKnown(Admin admin) throws Exception;
    }

    @ParameterizedTest
    @EnumSource
    void aCoordinatorServesAlthoughOneReadFailed(Coordinator coordinator) throws Exception {
        try (RunningBroker broker = brokerWith(coordinator)) {
            disk.fail(1, TroubledDisk.by(CoordinatorLoader.class), TroubledDisk::ioError);

            broker.restart();

            assertServes(broker, coordinator);
            assertThat(disk.failures()).isOne();
        }
    }

    @ParameterizedTest
    @EnumSource
    void healthNamesACoordinatorThatWaitsForItsLog(Coordinator coordinator) throws Exception {
        try (RunningBroker broker = brokerWith(coordinator)) {
            disk.fail(
                    FOR_EVER,
                    TroubledDisk.by(CoordinatorLoader.class),
                    file -> new CorruptBatchException(file, 0, "rotten"));

            broker.restart();

            awaitHealth(broker.broker(), "503", coordinator.partition, "coordinator waits", "rotten");
            assertThat(page(broker.broker(), "/metrics")).contains("highwater_stalled_parts 1");
            disk.heal();
            assertServes(broker, coordinator);
        }
    }

    /// If the coordinator kept reporting that it is loading, clients would never look for it on another node.
    @Test
    void aCoordinatorWhoseDiskGoesOnFailingIsOfflineAndSendsItsClientsAway() throws Exception {
        try (RunningBroker broker = brokerWith(Coordinator.GROUP)) {
            disk.fail(FOR_EVER, TroubledDisk.by(CoordinatorLoader.class), TroubledDisk::ioError);

            broker.restart();

            awaitHealth(broker.broker(), "503", "offline", Coordinator.GROUP.partition);
            try (var client = new RawClient(broker.port())) {
                client.send(ApiKey.HEARTBEAT, (short) 0, 1, new HeartbeatRequest().groupId(ID));
                assertThat(ErrorCode.of(HeartbeatResponse.read(client.receive(1, (short) 0), (short) 0)
                                .errorCode()))
                        .isEqualTo(ErrorCode.NOT_COORDINATOR);
            }
        }
    }

    @Test
    void healthNamesAReplicaThatCannotFollowUntilThereIsAnotherLeader() throws Exception {
        try (var cluster = new RunningCluster(folder, 3, Map.of("highwater.http.port", "0"), disk);
                Admin admin = cluster.admin(3);
                var producer = new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers(), "acks", "1"),
                        new StringSerializer(),
                        new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic(ORDERS.topic(), Map.of(0, List.of(1, 2, 3)))))
                    .all()
                    .get();
            disk.fail(1, on(3).and(TroubledDisk.by(FollowerRole.class)), _ -> new IllegalStateException("a bug"));

            producer.send(new ProducerRecord<>(ORDERS.topic(), "first")).get();

            awaitHealth(cluster.node(3), "503", ORDERS.toString(), "cannot follow", "a bug");
            cluster.stop(1);
            awaitHealth(cluster.node(3), UP);
        }
    }

    /// The replica was caught up, so its leader could add it to the ISR again and wait for the maximum replica lag.
    @Test
    void producersDoNotWaitForAReplicaThatIsOffline() throws Exception {
        try (var cluster = new RunningCluster(folder, 3, Map.of("replica.lag.time.max.ms", "600000"), disk);
                Admin admin = cluster.admin(1);
                var producer = new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers()),
                        new StringSerializer(),
                        new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic(ORDERS.topic(), Map.of(0, List.of(1, 2, 3)))))
                    .all()
                    .get();
            // This error takes only the partition offline, not the node with its single directory.
            disk.fail(
                    1,
                    on(3).and(TroubledDisk.by(FollowerRole.class)),
                    file -> new DirectoryFaultException("write", file, 0, new AccessDeniedException(file.toString())));

            var answer = producer.send(new ProducerRecord<>(ORDERS.topic(), "first"));

            assertThat(answer).succeedsWithin(TIMEOUT);
            assertThat(disk.failures()).isOne();
        }
    }

    /// A quorum follower uses a callback to read the metadata that was committed while it opened partitions.
    @Test
    void aNodeThatCannotReadItsMetadataEnds() throws Exception {
        try (var cluster = new RunningCluster(folder, 3, Map.of(), disk);
                Admin admin = cluster.admin(1)) {
            int follower = admin.describeMetadataQuorum().quorumInfo().get().leaderId() == 3 ? 2 : 3;
            Predicate<Path> inCallback = TroubledDisk.by("MetadataPublisher");
            disk.fail(
                    1, on(follower).and(TroubledDisk.by(MetadataLoader.class)).and(inCallback), TroubledDisk::ioError);

            var topics = new AtomicInteger();
            await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(5)).until(() -> {
                admin.createTopics(List.of(new NewTopic("topic-" + topics.incrementAndGet(), 4, (short) 3)));
                return disk.failures() > 0;
            });

            assertThat(cluster.node(follower).failure())
                    .succeedsWithin(TIMEOUT)
                    .asString()
                    .contains("metadata log directory");
        }
    }

    private static Predicate<Path> on(int node) {
        return file -> file.toString().contains("node-" + node);
    }

    /// Starts a broker with two log directories, so that it survives the failure of one.
    private RunningBroker brokerWith(Coordinator coordinator) throws Exception {
        var settings = Map.of(
                "log.dirs",
                folder.resolve("one") + "," + folder.resolve("two"),
                "metadata.log.dir",
                folder.resolve("metadata").toString(),
                "offsets.topic.num.partitions",
                "1",
                "transaction.state.log.num.partitions",
                "1");
        var broker = new RunningBroker(folder, settings, disk);
        try (Admin admin = broker.admin()) {
            coordinator.store(admin);
        }
        return broker;
    }

    private static void assertServes(RunningBroker broker, Coordinator coordinator) throws Exception {
        try (Admin admin = broker.admin()) {
            coordinator.assertKnown(admin);
        }
        assertThat(page(broker.broker(), "/health")).startsWith(UP);
    }

    private static void awaitHealth(Broker node, String... expected) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(page(node, "/health")).contains(expected));
    }

    /// Returns the HTTP status code and body.
    private static String page(Broker node, String path) throws IOException, InterruptedException {
        try (var client = HttpClient.newHttpClient()) {
            var uri = URI.create("http://127.0.0.1:" + node.httpPort().orElseThrow() + path);
            HttpResponse<String> answer =
                    client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
            return answer.statusCode() + " " + answer.body();
        }
    }
}
