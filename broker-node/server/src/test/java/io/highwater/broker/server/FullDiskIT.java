package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.BrokerRegistrationRequest;
import io.highwater.broker.protocol.message.BrokerRegistrationResponse;
import io.highwater.broker.protocol.message.CreateTopicsRequest;
import io.highwater.broker.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.highwater.broker.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.highwater.broker.protocol.message.CreateTopicsResponse;
import io.highwater.broker.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.highwater.broker.server.config.BrokerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a disk that fills up under load.
@Tag("full")
class FullDiskIT {
    private static final String TOPIC = "filling";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final Map<String, Object> IMPATIENT =
            Map.of("delivery.timeout.ms", 1_500, "request.timeout.ms", 1_000, "linger.ms", 0, "batch.size", 1);

    @TempDir
    private Path folder;

    private SmallDisk disk;
    private Path ballast;

    @BeforeEach
    void makeASmallDisk() throws IOException {
        disk = new SmallDisk(folder, 16 << 20);
        ballast = Files.write(folder.resolve("ballast"), new byte[8 << 20]);
    }

    @Test
    void nothingAcknowledgedIsLostAndWritesResumeByThemselves()
            throws ExecutionException, InterruptedException, IOException {
        var acknowledged = new ArrayList<String>();
        try (var broker = new RunningBroker(folder.resolve("data"), Map.of(), disk)) {
            try (var producer = broker.producer(Map.of())) {
                producer.send(new ProducerRecord<>(TOPIC, 0, null, "before")).get();
                acknowledged.add("before");
            }
            commit(broker, 1);
            fill(broker, acknowledged);
            assertThat(acknowledged).hasSizeGreaterThan(20);

            assertThat(values(broker, acknowledged.size())).containsAll(acknowledged);
            assertThat(broker.broker().failure().toCompletableFuture()).isNotDone();
            long committed = commitUntilRefused(broker);
            NewTopic refused = decideUntilRefused(broker);

            Files.delete(ballast);
            try (var producer = broker.producer(Map.of())) {
                for (int number = 0; number < 20; number++) {
                    String value = "after " + number;
                    producer.send(new ProducerRecord<>(TOPIC, 0, null, value)).get();
                    acknowledged.add(value);
                }
            }
            try (var admin = broker.admin()) {
                admin.createTopics(List.of(refused)).all().get();
            }
            await().atMost(Duration.ofSeconds(20)).ignoreExceptions().until(() -> {
                commit(broker, committed + 2);
                return true;
            });

            broker.restart();

            assertThat(values(broker, acknowledged.size())).containsAll(acknowledged);
            try (var admin = broker.admin()) {
                assertThat(admin.listConsumerGroupOffsets("readers")
                                .partitionsToOffsetAndMetadata()
                                .get())
                        .containsEntry(PARTITION, new OffsetAndMetadata(committed + 2));
            }
        }
    }

    @Test
    void aNodeThatAsksForItsClientsHandsBackTheReason(@TempDir Path elsewhere) throws IOException {
        try (var controller = new RunningCluster(folder, 1, Map.of(), disk);
                Broker other = Broker.start(BrokerConfig.of(Map.of(
                        "node.id", "2",
                        "process.roles", "broker",
                        "controller.quorum.voters", controller.voters(),
                        "listeners", "PLAINTEXT://127.0.0.1:0",
                        "log.dirs", elsewhere.toString(),
                        "highwater.http.port", "-1")));
                var client = new RawClient(other.listeners().getFirst().port())) {
            Path rest = fillUp();
            int number = 0;
            CreatableTopicResult created = create(client, number);
            while (created.errorCode() == ErrorCode.NONE.code() && number < 200) {
                created = create(client, ++number);
            }

            assertThat(ErrorCode.of(created.errorCode())).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
            assertThat(created.errorMessage()).contains("on node 1", "is full", "Make room");

            Files.delete(rest);

            assertThat(ErrorCode.of(create(client, number).errorCode())).isEqualTo(ErrorCode.NONE);
        }
    }

    /// A registering broker must wait for disk space, instead of treating the controller as dead.
    @Test
    void aBrokerThatCannotBeTakenInHearsWhy() throws IOException {
        try (var cluster = new RunningCluster(folder, 1, Map.of(), disk);
                var client =
                        new RawClient(cluster.node(1).listeners().getFirst().port())) {
            Path rest = fillUp();
            var newcomer = new BrokerRegistrationRequest()
                    .brokerId(2)
                    .clusterId(cluster.node(1).clusterId())
                    .incarnationId(new Uuid(1, 2))
                    .logDirs(List.of(new Uuid(3, 4)))
                    .features(Features.ofRegistration());
            int number = 0;
            ErrorCode answer = register(client, newcomer, number);
            while (answer == ErrorCode.NONE && number < 200) {
                answer = register(client, newcomer, ++number);
            }

            assertThat(answer).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);

            Files.delete(rest);

            assertThat(register(client, newcomer, number)).isEqualTo(ErrorCode.NONE);
        }
    }

    private static ErrorCode register(RawClient client, BrokerRegistrationRequest newcomer, int number)
            throws IOException {
        short version = BrokerRegistrationRequest.HIGHEST_VERSION;
        client.send(ApiKey.BROKER_REGISTRATION, version, number, newcomer);
        short header = ApiKey.BROKER_REGISTRATION.responseHeaderVersion(version);
        return ErrorCode.of(BrokerRegistrationResponse.read(client.receive(number, header), version)
                .errorCode());
    }

    /// Creates a file that occupies all remaining disk space.
    private Path fillUp() throws IOException {
        return Files.write(folder.resolve("rest"), new byte[disk.room()]);
    }

    /// Requests a topic on node 2, whose disk has free space.
    private static CreatableTopicResult create(RawClient client, int number) throws IOException {
        short version = CreateTopicsRequest.HIGHEST_VERSION;
        var topic = new CreatableTopic()
                .name("elsewhere-" + number)
                .numPartitions(-1)
                .replicationFactor((short) -1)
                .assignments(List.of(new CreatableReplicaAssignment().brokerIds(List.of(2))));
        client.send(
                ApiKey.CREATE_TOPICS,
                version,
                number,
                new CreateTopicsRequest().topics(List.of(topic)).timeoutMs(10_000));
        return CreateTopicsResponse.read(
                        client.receive(number, ApiKey.CREATE_TOPICS.responseHeaderVersion(version)), version)
                .topics()
                .getFirst();
    }

    /// Checks that metadata changes on a full disk are rejected with the reason.
    ///
    /// @return a topic whose creation was rejected, and can be retried later
    private static NewTopic decideUntilRefused(RunningBroker broker) throws InterruptedException {
        try (var admin = broker.admin()) {
            int refused = untilRefused(
                    number -> admin.createTopics(List.of(noRoom(number))).all());
            untilRefused(number -> admin.createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(number + 2)))
                    .all());
            untilRefused(number -> admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.TOPIC, TOPIC),
                            List.of(new AlterConfigOp(
                                    new ConfigEntry("max.message.bytes", Integer.toString(2_000_000 + number)),
                                    AlterConfigOp.OpType.SET))))
                    .all());
            untilRefused(number -> admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "somebody")),
                            List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e9 + number)))))
                    .all());
            return noRoom(refused);
        }
    }

    private static NewTopic noRoom(int number) {
        return new NewTopic("no-room-" + number, 1, (short) 1);
    }

    /// Repeats the change until it is rejected. The file's last page may still have space for a few more.
    private static int untilRefused(IntFunction<KafkaFuture<Void>> decision) throws InterruptedException {
        for (int number = 0; number < 200; number++) {
            try {
                decision.apply(number).get();
            } catch (ExecutionException e) {
                assertThat(e.getCause())
                        .isInstanceOf(KafkaStorageException.class)
                        .hasMessageContaining("Make room");
                return number;
            }
        }
        throw new AssertionError("a full disk took 200 decisions");
    }

    /// Commits offsets until one is rejected. The file's last page may still have space for a few more.
    private static long commitUntilRefused(RunningBroker broker) throws InterruptedException {
        for (long offset = 2; offset < 500; offset++) {
            try {
                commit(broker, offset, 2_000);
            } catch (ExecutionException _) {
                return offset - 1;
            }
        }
        throw new AssertionError("a full disk took 500 commits");
    }

    private static void commit(RunningBroker broker, long offset) throws ExecutionException, InterruptedException {
        commit(broker, offset, 10_000);
    }

    /// @param patienceMs how long a rejected commit is retried
    private static void commit(RunningBroker broker, long offset, int patienceMs)
            throws ExecutionException, InterruptedException {
        try (var admin = Admin.create(Map.of(
                "bootstrap.servers", broker.broker().bootstrapServers(),
                "default.api.timeout.ms", patienceMs,
                "request.timeout.ms", patienceMs))) {
            admin.alterConsumerGroupOffsets("readers", Map.of(PARTITION, new OffsetAndMetadata(offset)))
                    .all()
                    .get();
        }
    }

    /// Writes large records until two in a row fail, then does the same with small ones.
    private static void fill(RunningBroker broker, List<String> acknowledged) {
        for (int size : new int[] {100_000, 100}) {
            try (var producer = broker.producer(IMPATIENT)) {
                int refused = 0;
                for (int number = 0; refused < 2 && number < 20_000; number++) {
                    String value = size + " " + number + "x".repeat(size);
                    try {
                        producer.send(new ProducerRecord<>(TOPIC, 0, null, value))
                                .get(30, TimeUnit.SECONDS);
                        acknowledged.add(value);
                        refused = 0;
                    } catch (ExecutionException | TimeoutException _) {
                        refused++;
                    } catch (InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                }
                assertThat(refused).as("the disk filled up").isEqualTo(2);
            }
        }
    }

    private static List<String> values(RunningBroker broker, int count) {
        return broker.read(PARTITION, count).stream().map(ConsumerRecord::value).toList();
    }
}
