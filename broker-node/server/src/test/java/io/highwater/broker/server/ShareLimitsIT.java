package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.core.share.Acknowledgement;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.AlterShareGroupOffsetsRequest;
import io.highwater.broker.protocol.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestPartition;
import io.highwater.broker.protocol.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic;
import io.highwater.broker.protocol.message.AlterShareGroupOffsetsResponse;
import io.highwater.broker.protocol.message.ShareAcknowledgeRequest;
import io.highwater.broker.protocol.message.ShareAcknowledgeResponse;
import io.highwater.broker.protocol.message.ShareFetchRequest;
import io.highwater.broker.protocol.message.ShareFetchResponse;
import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests share consumers that acquire records and never acknowledge them, on a node with a 128 MB heap.
@Tag("full")
class ShareLimitsIT {
    private static final int GROUPS = 1_000;
    private static final int RECORDS = 3_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final int port = ReservedPorts.take();
    private NodeProcess node;
    private Uuid topicId;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        node = new NodeProcess(
                directory,
                Map.of(
                        "listeners",
                        "PLAINTEXT://127.0.0.1:" + port,
                        "flush.mode",
                        "page-cache",
                        "offsets.topic.num.partitions",
                        "1",
                        "group.share.record.lock.duration.ms",
                        "600000",
                        "group.share.max.share.sessions",
                        Integer.toString(GROUPS)));
        Map<String, Object> client = Map.of("bootstrap.servers", "127.0.0.1:" + port);
        try (var admin = Admin.create(client);
                var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            topicId = Uuid.parse(admin.createTopics(List.of(new NewTopic("jobs", 1, (short) 1)))
                    .topicId("jobs")
                    .get()
                    .toString());
            for (int i = 0; i < RECORDS; i++) {
                var _ = producer.send(new ProducerRecord<>("jobs", "job"));
            }
            admin.alterShareGroupOffsets("first", Map.of()).all().get();
        }
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aThousandGroupsThatLeaveEveryOtherRecordAllGetRecordsInBoundedMemory() throws Exception {
        long before = node.liveBytes();
        try (var client = new RawClient(port)) {
            for (int i = 0; i < GROUPS; i++) {
                reset(client, "g" + i, 0);
                acceptEveryOther(client, "g" + i, acquired(open(client, "g" + i, "m", 30_000)));
            }

            assertThat(open(client, "g0", "one too many", 0).errorCode())
                    .isEqualTo(ErrorCode.SHARE_SESSION_LIMIT_REACHED.code());
            assertThat(node.liveBytes() - before).isLessThan(32L * 1024 * 1024);
            assertThat(node.logged("share_locks")).isNotEmpty();
        }
        for (String limit : List.of("share_locks", "share_sessions")) {
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(node.metric("highwater_limit_used{limit=\"" + limit))
                            .isZero());
        }
    }

    @Test
    void aResetCountsAlthoughAnOldSessionIsStillOpen() throws Exception {
        try (var client = new RawClient(port)) {
            reset(client, "g", RECORDS - 1);
            assertThat(acquired(open(client, "g", "hanging", 30_000)).firstOffset())
                    .isEqualTo(RECORDS - 1);

            reset(client, "g", 7);

            assertThat(acquired(open(client, "g", "new", 30_000)).firstOffset()).isEqualTo(7);
        }
    }

    @Test
    void aResetReachesASessionThatHasCaughtUp() throws Exception {
        try (var client = new RawClient(port)) {
            reset(client, "g", RECORDS - 1);
            open(client, "g", "m", 30_000);

            reset(client, "g", 7);

            assertThat(acquired(fetch(client, "g", "m", 1, 30_000)).firstOffset())
                    .isEqualTo(7);
        }
    }

    @Test
    void theSameErrorAgainDoesNotEndTheWait() throws Exception {
        topicId = new Uuid(7, 7);
        try (var client = new RawClient(port)) {
            open(client, "g", "m", 30_000);
            long beginNs = System.nanoTime();

            var again = fetch(client, "g", "m", 1, 300);

            assertThat(again.responses().getFirst().partitions().getFirst().errorCode())
                    .isEqualTo(ErrorCode.UNKNOWN_TOPIC_ID.code());
            assertThat(Duration.ofNanos(System.nanoTime() - beginNs)).isGreaterThan(Duration.ofMillis(250));
        }
    }

    private static void reset(RawClient client, String group, long offset) throws IOException {
        var topic = new AlterShareGroupOffsetsRequestTopic()
                .topicName("jobs")
                .partitions(List.of(new AlterShareGroupOffsetsRequestPartition().startOffset(offset)));
        client.send(
                ApiKey.ALTER_SHARE_GROUP_OFFSETS,
                (short) 0,
                1,
                new AlterShareGroupOffsetsRequest().groupId(group).topics(List.of(topic)));
        assertThat(AlterShareGroupOffsetsResponse.read(client.receive(1, (short) 1), (short) 0)
                        .errorCode())
                .isZero();
    }

    private ShareFetchResponse open(RawClient client, String group, String member, int waitMs) throws IOException {
        return fetch(client, group, member, 0, waitMs);
    }

    private ShareFetchResponse fetch(RawClient client, String group, String member, int epoch, int waitMs)
            throws IOException {
        var topic = new ShareFetchRequest.FetchTopic()
                .topicId(topicId)
                .partitions(List.of(new ShareFetchRequest.FetchPartition()));
        client.send(
                ApiKey.SHARE_FETCH,
                (short) 1,
                1,
                new ShareFetchRequest()
                        .groupId(group)
                        .memberId(member)
                        .shareSessionEpoch(epoch)
                        .maxRecords(RECORDS)
                        .maxWaitMs(waitMs)
                        .topics(List.of(topic)));
        return ShareFetchResponse.read(client.receive(1, (short) 1), (short) 1);
    }

    private static ShareFetchResponse.AcquiredRecords acquired(ShareFetchResponse response) {
        return response.responses()
                .getFirst()
                .partitions()
                .getFirst()
                .acquiredRecords()
                .getFirst();
    }

    private void acceptEveryOther(RawClient client, String group, ShareFetchResponse.AcquiredRecords held)
            throws IOException {
        var partition = new ShareAcknowledgeRequest.AcknowledgePartition();
        for (long offset = 1; offset <= held.lastOffset(); offset += 2) {
            partition
                    .acknowledgementBatches()
                    .add(new ShareAcknowledgeRequest.AcknowledgementBatch()
                            .firstOffset(offset)
                            .lastOffset(offset)
                            .acknowledgeTypes(List.of(Acknowledgement.ACCEPT)));
        }
        var topic =
                new ShareAcknowledgeRequest.AcknowledgeTopic().topicId(topicId).partitions(List.of(partition));
        client.send(
                ApiKey.SHARE_ACKNOWLEDGE,
                (short) 1,
                1,
                new ShareAcknowledgeRequest()
                        .groupId(group)
                        .memberId("m")
                        .shareSessionEpoch(1)
                        .topics(List.of(topic)));
        var response = ShareAcknowledgeResponse.read(client.receive(1, (short) 1), (short) 1);
        assertThat(response.responses().getFirst().partitions().getFirst().errorCode())
                .isZero();
    }
}
