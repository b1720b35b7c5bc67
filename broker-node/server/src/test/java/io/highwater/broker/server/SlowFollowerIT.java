package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.log.store.ForwardingDisk;
import io.highwater.broker.log.store.ForwardingLogFile;
import io.highwater.broker.log.store.LogFile;
import io.highwater.broker.log.store.SystemDisk;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.DeleteRecordsRequest;
import io.highwater.broker.protocol.message.DeleteRecordsResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests a follower with a hanging disk: node 3 stays alive and in sync, and leads no partition.
@Timeout(60)
@Tag("full")
class SlowFollowerIT {
    private static final String CACHED = "cached";
    private static final String DELETED = "deleted";
    private static final String ELSEWHERE = "elsewhere";
    private static final String MOVED = "moved";
    private static final String SHORTENED = "shortened";
    private static final String RECODED = "recoded";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// Assignment with one partition for each shard of each of two leaders.
    private static final Map<Integer, List<Integer>> CACHED_REPLICAS =
            Map.of(0, List.of(1, 3), 1, List.of(1, 3), 2, List.of(2, 3), 3, List.of(2, 3));

    /// Record size at which the leader's request memory holds two requests.
    private static final int RECORD_BYTES = 400_000;

    private static final int WAITING_REQUESTS = 4;
    private static final HangingDisk DISK = new HangingDisk();
    private static RunningCluster cluster;

    private final List<KafkaProducer<byte[], byte[]>> producers = new ArrayList<>();

    /// The code paths by which a batch reaches the log.
    enum Way {
        AT_ONCE("plain", Map.of()),
        THROUGH_ANOTHER_THREAD(RECODED, Map.of()),
        AFTER_THE_COORDINATOR("transacted", Map.of("transactional.id", "one"));

        final String topic;

        @SuppressWarnings("ImmutableEnumChecker") // Map.of is immutable
        final Map<String, Object> settings;

        Way(String topic, Map<String, Object> settings) {
            this.topic = topic;
            this.settings = settings;
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        cluster = new RunningCluster(
                directory,
                3,
                Map.of(
                        "flush.mode", "group-commit",
                        "highwater.journal.bytes", "0",
                        "broker.session.timeout.ms", "6000",
                        "transaction.state.log.num.partitions", "1",
                        "socket.request.max.bytes", "1048576",
                        "queued.max.request.bytes", "1048576"),
                DISK);
        Map<Integer, List<Integer>> everywhere = Map.of(0, List.of(1, 2, 3));
        try (var admin = cluster.admin(1)) {
            admin.createTopics(List.of(
                            new NewTopic(Way.AT_ONCE.topic, everywhere),
                            new NewTopic(Way.AFTER_THE_COORDINATOR.topic, everywhere),
                            new NewTopic(RECODED, everywhere).configs(Map.of("compression.type", "lz4")),
                            new NewTopic(DELETED, everywhere),
                            new NewTopic(MOVED, everywhere),
                            new NewTopic(CACHED, CACHED_REPLICAS).configs(Map.of("flush.mode", "page-cache")),
                            new NewTopic(SHORTENED, Map.of(0, List.of(1, 2))),
                            new NewTopic(ELSEWHERE, Map.of(0, List.of(1, 2)))))
                    .all()
                    .get();
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /// Closes the producers without waiting: after a failure, their records may never be acknowledged.
    @AfterEach
    void heal() {
        DISK.heal();
        producers.forEach(producer -> producer.close(Duration.ZERO));
    }

    @ParameterizedTest
    @EnumSource
    void requestsThatWaitForItLeaveTheMemoryToOthers(Way way) {
        var held = producer(way.settings);
        var other = producer(Map.of());
        if (way == Way.AFTER_THE_COORDINATOR) {
            held.initTransactions();
            held.beginTransaction();
        }
        assertThat(send(held, way.topic)).succeedsWithin(TIMEOUT);
        DISK.hang();
        List<Future<RecordMetadata>> waiting = Stream.generate(() -> send(held, way.topic))
                .limit(WAITING_REQUESTS)
                .toList();

        for (int number = 0; number < 10; number++) {
            assertThat(send(other, ELSEWHERE)).succeedsWithin(TIMEOUT);
        }

        assertThat(waiting).noneMatch(Future::isDone);
        DISK.heal();
        assertThat(waiting).allSatisfy(answer -> assertThat(answer).succeedsWithin(TIMEOUT));
    }

    @Test
    void aDeletionOfRecordsWaitsForItAndIsLeftToTheLeader() throws IOException {
        var producer = producer(Map.of());
        assertThat(send(producer, DELETED)).succeedsWithin(TIMEOUT);
        assertThat(deleteFirstRecord(2, TIMEOUT)).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        DISK.hang();
        var _ = send(producer, DELETED);
        assertThat(DISK.waiting).succeedsWithin(TIMEOUT);

        assertThat(deleteFirstRecord(1, Duration.ofMillis(300))).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);

        DISK.heal();
        assertThat(deleteFirstRecord(1, TIMEOUT)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void itCatchesUpWithAnswersThatAreLargerThanAnyRequest() {
        var producer = producer(Map.of());
        var hasty = producer(Map.of("acks", "1"));
        DISK.hang();
        var _ = send(producer, Way.AT_ONCE.topic);
        assertThat(DISK.waiting).succeedsWithin(TIMEOUT);
        for (int number = 0; number < WAITING_REQUESTS; number++) {
            assertThat(send(hasty, Way.AT_ONCE.topic)).succeedsWithin(TIMEOUT);
        }

        DISK.heal();

        assertThat(send(producer, Way.AT_ONCE.topic)).succeedsWithin(TIMEOUT);
    }

    @Test
    void aNewLeaderHearsOnlyOfWhatIsOnItsDiskAndOtherPartitionsGoOn() throws Exception {
        var producer = producer(Map.of());
        var partition = new TopicPartition(MOVED, 0);
        assertThat(send(producer, MOVED)).succeedsWithin(TIMEOUT);
        DISK.hang();
        var answer = send(producer, MOVED);
        assertThat(DISK.waiting).succeedsWithin(TIMEOUT);

        try (var admin = cluster.admin(1)) {
            var secondFirst = new NewPartitionReassignment(List.of(2, 1, 3));
            admin.alterPartitionReassignments(Map.of(partition, Optional.of(secondFirst)))
                    .all()
                    .get();
            admin.electLeaders(ElectionType.PREFERRED, Set.of(partition)).all().get();
        }

        await().during(Duration.ofSeconds(1)).until(() -> !answer.isDone());
        var other = producer(Map.of());
        for (int number : CACHED_REPLICAS.keySet()) {
            assertThat(other.send(new ProducerRecord<>(CACHED, number, null, new byte[1])))
                    .succeedsWithin(TIMEOUT);
        }
        DISK.heal();
        assertThat(answer).succeedsWithin(TIMEOUT);
    }

    /// The follower's empty log then starts at an offset that no flush has reached, and no append triggers a flush.
    @Test
    void itJoinsAPartitionWhoseFirstRecordsAreDeleted() throws Exception {
        var partition = new TopicPartition(SHORTENED, 0);
        assertThat(send(producer(Map.of()), SHORTENED)).succeedsWithin(TIMEOUT);
        try (var admin = cluster.admin(1)) {
            admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();

            var everywhere = new NewPartitionReassignment(List.of(1, 2, 3));
            admin.alterPartitionReassignments(Map.of(partition, Optional.of(everywhere)))
                    .all()
                    .get();

            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(admin.describeTopics(List.of(SHORTENED))
                                    .allTopicNames()
                                    .get()
                                    .get(SHORTENED)
                                    .partitions()
                                    .getFirst()
                                    .isr())
                            .hasSize(3));
        }
    }

    /// Uses a raw request, because the admin client hides these errors by retrying.
    private static ErrorCode deleteFirstRecord(int node, Duration timeout) throws IOException {
        var topic = new DeleteRecordsRequest.DeleteRecordsTopic()
                .name(DELETED)
                .partitions(List.of(new DeleteRecordsRequest.DeleteRecordsPartition().offset(1)));
        var request = new DeleteRecordsRequest().topics(List.of(topic)).timeoutMs((int) timeout.toMillis());
        try (var client = new RawClient(cluster.port(node))) {
            client.send(ApiKey.DELETE_RECORDS, (short) 1, 0, request);
            var answer = DeleteRecordsResponse.read(client.receive(0, (short) 0), (short) 1);
            return ErrorCode.of(
                    answer.topics().getFirst().partitions().getFirst().errorCode());
        }
    }

    private KafkaProducer<byte[], byte[]> producer(Map<String, Object> settings) {
        var all = new HashMap<>(settings);
        all.put("bootstrap.servers", cluster.bootstrapServers());
        all.put("linger.ms", 0);
        producers.add(new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer()));
        return producers.getLast();
    }

    private static Future<RecordMetadata> send(KafkaProducer<byte[], byte[]> producer, String topic) {
        return producer.send(new ProducerRecord<>(topic, new byte[RECORD_BYTES]));
    }

    /// Blocks the fsyncs of node 3, except those of internal topics, whose names begin with an underscore.
    private static final class HangingDisk extends ForwardingDisk {
        private volatile CompletableFuture<Void> healed = CompletableFuture.completedFuture(null);

        /// Completes when an fsync hangs.
        private volatile CompletableFuture<Void> waiting = new CompletableFuture<>();

        HangingDisk() {
            super(new SystemDisk());
        }

        void hang() {
            waiting = new CompletableFuture<>();
            healed = new CompletableFuture<>();
        }

        void heal() {
            healed.complete(null);
        }

        @Override
        public LogFile openDirect(Path file) {
            return open(file);
        }

        @Override
        public LogFile open(Path file) {
            boolean mayHang = file.toString().matches(".*node-3.[a-z].*");
            return new ForwardingLogFile(super.open(file)) {
                @Override
                public void force() {
                    if (mayHang && !healed.isDone()) {
                        waiting.complete(null);
                        healed.join();
                    }
                    super.force();
                }
            };
        }
    }
}
