package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.server.runtime.local.ReplicaManager;
import io.highwater.broker.server.runtime.storage.FutureLogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the step of a move in which a replica is closed in one log directory and opened in another.
@Tag("full")
class DirectoryMovesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final short FETCH_VERSION = 17;

    private final TroubledDisk disk = new TroubledDisk();

    @TempDir
    private Path folder;

    @Test
    void aLogThatHasNoRoomToCloseStaysInService() throws Exception {
        try (RunningBroker broker = brokerWithARecord();
                Admin admin = broker.admin()) {
            disk.fail(
                    TroubledDisk.FOR_EVER,
                    closing(),
                    file -> new DiskFullException("write", file, 0, new IOException("No space left on device")));

            move(admin, folder.resolve("two"));

            await().atMost(TIMEOUT).until(() -> disk.failures() > 0);
            write(broker.broker().bootstrapServers(), "second");
            assertThat(ProducerConsumerIT.values(broker.read(ORDERS, 2))).containsExactly("first", "second");
        }
    }

    @Test
    void aLogThatFailsToCloseTakesItsDirectoryOffline() throws Exception {
        try (RunningBroker broker = brokerWithARecord();
                Admin admin = broker.admin()) {
            disk.fail(1, closing(), TroubledDisk::ioError);

            move(admin, folder.resolve("two"));

            awaitFailed(admin, folder.resolve("one"));
        }
    }

    /// The next start keeps the copy, so records appended to the old log in the meantime would be lost.
    @Test
    void aCopyWhoseNewNameCannotBeForcedIsOfflineUntilTheNextStart() throws Exception {
        try (RunningBroker broker = brokerWithARecord()) {
            Path target = folder.resolve("two");
            disk.fail(1, TroubledDisk.by(FutureLogs.class).and(closed()).and(target::equals), TroubledDisk::ioError);

            try (Admin admin = broker.admin()) {
                move(admin, target);
                awaitFailed(admin, target);
            }

            broker.restart();
            assertThat(ProducerConsumerIT.values(broker.read(ORDERS, 1))).containsExactly("first");
        }
    }

    /// A plain socket replaces the follower, and does not fetch while the leader's log is closed.
    @Test
    void aFollowerHearsOfNewRecordsAfterItsLeaderHasMoved() throws Exception {
        Path home = folder.resolve("<node>");
        try (var cluster = new RunningCluster(
                        folder,
                        3,
                        Map.of(
                                "log.dirs",
                                home.resolve("one") + "," + home.resolve("two"),
                                "metadata.log.dir",
                                home.resolve("metadata").toString()));
                Admin admin = cluster.admin(1);
                var follower = new RawClient(cluster.port(1))) {
            var created = admin.createTopics(List.of(new NewTopic(ORDERS.topic(), Map.of(0, List.of(1, 3)))));
            Uuid topicId = Uuid.parse(created.topicId(ORDERS.topic()).get().toString());
            cluster.stop(3);
            int epoch = admin.listOffsets(Map.of(ORDERS, OffsetSpec.latest()))
                    .partitionResult(ORDERS)
                    .get()
                    .leaderEpoch()
                    .orElseThrow();
            var wanted =
                    new FetchRequest.FetchPartition().currentLeaderEpoch(epoch).partitionMaxBytes(1_000);
            int session = fetch(
                            follower,
                            new FetchRequest()
                                    .sessionEpoch(0)
                                    .topics(List.of(new FetchRequest.FetchTopic()
                                            .topicId(topicId)
                                            .partitions(List.of(wanted)))))
                    .sessionId();

            move(admin, folder.resolve("node-1/two"));
            await().atMost(TIMEOUT).until(() -> Files.exists(folder.resolve("node-1/two/" + ORDERS)));
            admin.listOffsets(Map.of(ORDERS, OffsetSpec.latest())).all().get();
            fetch(follower, new FetchRequest().sessionId(session).sessionEpoch(1));
            write(cluster.node(1).bootstrapServers(), "first");

            FetchResponse answer =
                    fetch(follower, new FetchRequest().sessionId(session).sessionEpoch(2));
            assertThat(answer.responses())
                    .singleElement()
                    .matches(topic -> topic.partitions().getFirst().records().sizeInBytes() > 0);
        }
    }

    private static FetchResponse fetch(RawClient follower, FetchRequest request) throws IOException {
        request.replicaState(new FetchRequest.ReplicaState().replicaId(3).replicaEpoch(Integer.MAX_VALUE));
        follower.send(ApiKey.FETCH, FETCH_VERSION, 0, request);
        return FetchResponse.read(follower.receive(0, (short) 1), FETCH_VERSION);
    }

    /// Starts a broker with two log directories and one record, which is stored in the first.
    private RunningBroker brokerWithARecord() {
        var settings = Map.of(
                "log.dirs",
                folder.resolve("one") + "," + folder.resolve("two"),
                "metadata.log.dir",
                folder.resolve("metadata").toString());
        var broker = new RunningBroker(folder, settings, disk);
        write(broker.broker().bootstrapServers(), "first");
        return broker;
    }

    private Predicate<Path> closing() {
        return closed().and(file -> file.startsWith(folder.resolve("one")));
    }

    /// Matches the disk operations of a move while its partition is closed.
    private static Predicate<Path> closed() {
        return TroubledDisk.by(ReplicaManager.class).and(TroubledDisk.by("DirectoryMove"));
    }

    private static void write(String servers, String value) {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer())) {
            assertThat(producer.send(new ProducerRecord<>(ORDERS.topic(), value)))
                    .succeedsWithin(TIMEOUT);
        }
    }

    private static void move(Admin admin, Path target) throws Exception {
        admin.alterReplicaLogDirs(Map.of(new TopicPartitionReplica(ORDERS.topic(), 0, 1), target.toString()))
                .all()
                .get();
    }

    private static void awaitFailed(Admin admin, Path directory) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(admin.describeLogDirs(List.of(1))
                                .allDescriptions()
                                .get()
                                .get(1)
                                .get(directory.toString())
                                .error())
                        .isNotNull());
    }
}
