package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.protocol.message.MetadataRequest;
import io.highwater.broker.protocol.message.MetadataResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests a misbehaving follower: a plain socket replaces the third replica, while the other two nodes keep running.
@Timeout(60)
@Tag("full")
class BadFollowerIT {
    private static final String TOPIC = "followed";
    private static final short VERSION = 17;
    private static final int RECORD_BYTES = 100_000;
    private static final int RECORDS = 100;

    private static RunningCluster cluster;
    private static KafkaProducer<byte[], byte[]> producer;
    private static Uuid topicId;
    private static int leaderEpoch;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        cluster = RunningCluster.withOwnController(directory, 3, Map.of("min.insync.replicas", "2"));
        try (var admin = cluster.admin(1)) {
            topicId = Uuid.parse(admin.createTopics(List.of(new NewTopic(TOPIC, Map.of(0, List.of(1, 2, 3)))))
                    .topicId(TOPIC)
                    .get()
                    .toString());
        }
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.node(1).bootstrapServers(), "linger.ms", 0),
                new ByteArraySerializer(),
                new ByteArraySerializer());
        theOthersGoOn();
        cluster.stop(3);
        theOthersGoOn();
        try (var client = new RawClient(cluster.port(1))) {
            client.send(ApiKey.METADATA, (short) 12, 0, new MetadataRequest().topics(null));
            leaderEpoch = MetadataResponse.read(client.receive(0, (short) 1), (short) 12)
                    .topics()
                    .getFirst()
                    .partitions()
                    .getFirst()
                    .leaderEpoch();
        }
    }

    @AfterAll
    static void stop() {
        producer.close();
        cluster.close();
    }

    @Test
    void oneThatStopsReadingHoldsUpNoAcknowledgement() throws Exception {
        try (var follower = new RawClient(cluster.port(1))) {
            for (int number = 0; number < 200; number++) {
                follower.send(ApiKey.FETCH, VERSION, 0, fetch(RECORDS * RECORD_BYTES));
            }

            theOthersGoOn();

            // The batch that would exceed the limit may be omitted.
            assertThat(bytes(answer(follower))).isBetween((RECORDS - 1) * RECORD_BYTES, RECORDS * RECORD_BYTES);
        }
    }

    @Test
    void oneThatAsksForAByteGetsABatchNowAndThenAndCannotPileUpSessions() throws Exception {
        try (var follower = new RawClient(cluster.port(1))) {
            var sessions = new ArrayList<Integer>();
            long beginNs = System.nanoTime();
            for (int number = 0; number < 100; number++) {
                follower.send(ApiKey.FETCH, VERSION, 0, fetch(1));
                FetchResponse answer = answer(follower);
                assertThat(bytes(answer)).isBetween(RECORD_BYTES, RECORD_BYTES + 100);
                sessions.add(answer.sessionId());
            }
            assertThat(Duration.ofNanos(System.nanoTime() - beginNs)).isGreaterThan(Duration.ofMillis(490));

            theOthersGoOn();

            follower.send(
                    ApiKey.FETCH,
                    VERSION,
                    0,
                    fetch(1).sessionId(sessions.getFirst()).sessionEpoch(1));
            assertThat(answer(follower).errorCode()).isEqualTo(ErrorCode.FETCH_SESSION_ID_NOT_FOUND.code());
            follower.send(
                    ApiKey.FETCH,
                    VERSION,
                    0,
                    fetch(1).sessionId(sessions.getLast()).sessionEpoch(1));
            assertThat(answer(follower).errorCode()).isZero();
        }
    }

    private static void theOthersGoOn() {
        for (int number = 0; number < RECORDS; number++) {
            assertThat(producer.send(new ProducerRecord<>(TOPIC, new byte[RECORD_BYTES])))
                    .succeedsWithin(Duration.ofSeconds(10));
        }
    }

    private static FetchRequest fetch(int maxBytes) {
        var partition = new FetchRequest.FetchPartition()
                .currentLeaderEpoch(leaderEpoch)
                .partitionMaxBytes(maxBytes);
        return new FetchRequest()
                .replicaState(new FetchRequest.ReplicaState().replicaId(3).replicaEpoch(Integer.MAX_VALUE))
                .sessionEpoch(0)
                .maxBytes(maxBytes)
                .topics(List.of(new FetchRequest.FetchTopic().topicId(topicId).partitions(List.of(partition))));
    }

    private static FetchResponse answer(RawClient follower) throws IOException {
        return FetchResponse.read(follower.receive(0, (short) 1), VERSION);
    }

    private static int bytes(FetchResponse answer) {
        return answer.responses().getFirst().partitions().getFirst().records().sizeInBytes();
    }
}
