package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.BeginQuorumEpochRequest;
import io.highwater.broker.protocol.message.DescribeClusterRequest;
import io.highwater.broker.protocol.message.DescribeClusterResponse;
import io.highwater.broker.protocol.message.EnvelopeRequest;
import io.highwater.broker.protocol.message.EnvelopeResponse;
import io.highwater.broker.protocol.message.MetadataRequest;
import io.highwater.broker.protocol.message.VoteRequest;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.protocol.wire.MessageReader;
import io.netty.buffer.ByteBufUtil;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Tests brokers with a dedicated controller, without authentication. Each listener type serves only its own APIs, and
/// broker settings apply wherever they do in Apache Kafka.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class OwnControllerIT {
    private static final int CONTROLLER = RunningCluster.CONTROLLER;

    private RunningCluster cluster;
    private Admin admin;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = RunningCluster.withOwnController(
                directory,
                2,
                Map.of(
                        "num.partitions",
                        "4",
                        "offsets.topic.replication.factor",
                        "2",
                        "default.replication.factor",
                        "2",
                        "producer.id.expiration.check.interval.ms",
                        "100"));
        admin = cluster.admin(1);
    }

    @AfterAll
    void stop() {
        admin.close();
        cluster.close();
    }

    @Test
    void eachListenerClosesTheConnectionForTheApisOfTheOther() {
        assertThatThrownBy(() -> ask(1, ApiKey.VOTE, 0, vote(1, 7))).isInstanceOf(EOFException.class);
        assertThatThrownBy(() -> ask(1, ApiKey.ENVELOPE, 0, new EnvelopeRequest()))
                .isInstanceOf(EOFException.class);
        assertThatThrownBy(() -> ask(CONTROLLER, ApiKey.METADATA, 9, new MetadataRequest()))
                .isInstanceOf(EOFException.class);
    }

    @Test
    void anEnvelopeHoldsOnlyWhatMayBeForwarded() throws IOException {
        byte[] vote = ByteBufUtil.getBytes(
                RawClient.frame(ApiKey.VOTE, (short) 0, 1, vote(1, 7)).skipBytes(Integer.BYTES));

        for (byte[] content : List.of(vote, new byte[3], new byte[] {0, 19, 0, 7, 0, 0, 0, 1})) {
            var answer = await().atMost(Duration.ofSeconds(30))
                    .until(
                            () -> EnvelopeResponse.read(
                                    ask(CONTROLLER, ApiKey.ENVELOPE, 0, new EnvelopeRequest().requestData(content)),
                                    (short) 0),
                            response -> response.errorCode() != ErrorCode.NOT_CONTROLLER.code());
            assertThat(ErrorCode.of(answer.errorCode())).isEqualTo(ErrorCode.INVALID_REQUEST);
        }
    }

    @Test
    void noEpochOrLeaderThatARequestNamesEndsTheElections() throws Exception {
        int epoch = (int) admin.describeMetadataQuorum().quorumInfo().get().leaderEpoch();
        for (int[] claim : new int[][] {
            {Integer.MAX_VALUE, 7}, {epoch, 7}, {epoch + 1, CONTROLLER}, {epoch + 1, -1}, {Integer.MAX_VALUE / 2, 7}
        }) {
            ask(
                    CONTROLLER,
                    ApiKey.BEGIN_QUORUM_EPOCH,
                    0,
                    new BeginQuorumEpochRequest()
                            .topics(List.of(new BeginQuorumEpochRequest.TopicData()
                                    .partitions(List.of(new BeginQuorumEpochRequest.PartitionData()
                                            .leaderEpoch(claim[0])
                                            .leaderId(claim[1]))))));
            ask(CONTROLLER, ApiKey.VOTE, 0, vote(Integer.MAX_VALUE, CONTROLLER));
        }

        // The controller times out on the bogus leader, and the brokers then discover the next one.
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .untilAsserted(() -> TestTopics.createIfMissing(admin, new NewTopic("afterwards", 1, (short) 2)));

        assertThat(admin.describeMetadataQuorum().quorumInfo().get().leaderEpoch())
                .isEqualTo(Integer.MAX_VALUE / 2 + 1);
    }

    @Test
    void aTopicOnDemandHasTheSizeThatItsBrokerSaysAndItsProducerIsTheSameOnEveryReplicaUntilItExpires()
            throws Exception {
        var partition = new TopicPartition("on-demand", 0);
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>(partition.topic(), 0, 1_234L, "key", "value"))
                    .get();
            assertThat(producer.partitionsFor(partition.topic()))
                    .hasSize(4)
                    .allMatch(one -> one.replicas().length == 2);
        }
        IntFunction<Callable<List<Long>>> timestampsOn = broker -> () -> admin
                .describeProducers(List.of(partition), new DescribeProducersOptions().brokerId(broker))
                .partitionResult(partition)
                .get()
                .activeProducers()
                .stream()
                .map(producer -> producer.lastTimestamp())
                .toList();
        await().atMost(Duration.ofSeconds(30)).until(timestampsOn.apply(1), List.of(1_234L)::equals);
        await().atMost(Duration.ofSeconds(30)).until(timestampsOn.apply(2), List.of(1_234L)::equals);

        set(admin, new ConfigResource(ConfigResource.Type.BROKER, ""), "producer.id.expiration.ms", "1");

        await().atMost(Duration.ofSeconds(30)).until(timestampsOn.apply(1), List::isEmpty);
        await().atMost(Duration.ofSeconds(30)).until(timestampsOn.apply(2), List::isEmpty);
        set(admin, new ConfigResource(ConfigResource.Type.BROKER, ""), "producer.id.expiration.ms", "86400000");
    }

    @Test
    void theSettingsOfTheControllerAreReadAndChangedByItsId() throws Exception {
        var controller = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(CONTROLLER));
        try (var direct = Admin.create(Map.of("bootstrap.controllers", "127.0.0.1:" + cluster.port(CONTROLLER)))) {
            set(direct, controller, "max.connections", "900");

            await().atMost(Duration.ofSeconds(30))
                    .until(() -> direct.describeConfigs(List.of(controller))
                            .all()
                            .get()
                            .get(controller)
                            .get("max.connections")
                            .value()
                            .equals("900"));
        }
    }

    @Test
    void scriptsFindTheSentencesOfApacheKafka() throws IOException {
        assertThatThrownBy(() ->
                        admin.describeConsumerGroups(List.of("unknown")).all().get())
                .hasMessageContaining("Group unknown not found.");
        assertThat(DescribeClusterResponse.read(
                                ask(CONTROLLER, ApiKey.DESCRIBE_CLUSTER, 1, new DescribeClusterRequest()), (short) 1)
                        .errorMessage())
                .isEqualTo("The request was sent to an endpoint of type CONTROLLER, but we wanted an endpoint of type"
                        + " BROKER");
    }

    private static void set(Admin by, ConfigResource resource, String key, String value) throws Exception {
        by.incrementalAlterConfigs(Map.of(
                        resource, List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    private static VoteRequest vote(int epoch, int candidate) {
        return new VoteRequest()
                .topics(List.of(new VoteRequest.TopicData()
                        .partitions(List.of(new VoteRequest.PartitionData()
                                .replicaEpoch(epoch)
                                .replicaId(candidate)))));
    }

    private MessageReader ask(int node, ApiKey api, int version, Message request) throws IOException {
        try (var client = new RawClient(cluster.port(node))) {
            client.send(api, (short) version, 1, request);
            return client.receive(1, api.responseHeaderVersion((short) version));
        }
    }
}
