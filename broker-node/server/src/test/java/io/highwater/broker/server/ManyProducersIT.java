package io.highwater.broker.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.ProduceRequest;
import io.highwater.broker.protocol.message.ProduceResponse;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a client that creates a new idempotent producer for each record, across many partitions.
@Tag("full")
class ManyProducersIT {
    private static final String TOPIC = "many";
    private static final TopicPartition QUIET = new TopicPartition("quiet", 0);
    private static final int PARTITIONS = 50;
    private static final int ROUNDS = 20;
    private static final int LIMIT = 200;
    /// First producer id, far above the ids that the broker allocates.
    private static final long FIRST_ID = 1_000_000;

    private static final short PRODUCE_VERSION = 9;

    @TempDir
    Path directory;

    @Test
    void aBrokerForgetsTheOldestAndTheirClientsGoOn() throws Exception {
        try (var broker = new RunningBroker(
                        directory,
                        Map.of(
                                "highwater.max.producers.per.broker",
                                Integer.toString(LIMIT),
                                "highwater.http.port",
                                "0"));
                var admin = broker.admin();
                var early = broker.producer(Map.of("linger.ms", 0))) {
            admin.createTopics(List.of(
                            new NewTopic(TOPIC, PARTITIONS, (short) 1), new NewTopic(QUIET.topic(), 1, (short) 1)))
                    .all()
                    .get();
            early.send(new ProducerRecord<>(QUIET.topic(), "elsewhere")).get();
            early.send(new ProducerRecord<>(TOPIC, 0, null, "first")).get();
            long earlyId = producers(admin).iterator().next();

            produceAsManyProducers(broker);

            await().atMost(Duration.ofSeconds(60)).until(() -> producers(admin).size() <= LIMIT);
            assertThat(producers(admin))
                    .contains(FIRST_ID + PARTITIONS * ROUNDS - 1)
                    .doesNotContain(earlyId);
            assertThat(admin.describeProducers(List.of(QUIET))
                            .partitionResult(QUIET)
                            .get()
                            .activeProducers())
                    .as("the producers of another topic")
                    .hasSize(1);
            assertThat(metrics(broker)).containsPattern("highwater_limit_refusals_total\\{limit=\"producers\"} [1-9]");
            assertThat(early.send(new ProducerRecord<>(TOPIC, 0, null, "second"))
                            .get()
                            .offset())
                    .isEqualTo(ROUNDS + 1);
            assertThat(early.send(new ProducerRecord<>(TOPIC, 0, null, "third"))
                            .get()
                            .offset())
                    .isEqualTo(ROUNDS + 2);
        }
    }

    private static String metrics(RunningBroker broker) throws IOException {
        var page = URI.create("http://127.0.0.1:%s/metrics"
                .formatted(broker.broker().httpPort().orElseThrow()));
        try (var content = page.toURL().openStream()) {
            return new String(content.readAllBytes(), UTF_8);
        }
    }

    private static Set<Long> producers(Admin admin) throws Exception {
        List<TopicPartition> all = IntStream.range(0, PARTITIONS)
                .mapToObj(index -> new TopicPartition(TOPIC, index))
                .toList();
        return admin.describeProducers(all).all().get().values().stream()
                .flatMap(partition -> partition.activeProducers().stream())
                .map(ProducerState::producerId)
                .collect(Collectors.toSet());
    }

    private static void produceAsManyProducers(RunningBroker broker) throws IOException {
        try (var client = new RawClient(broker.port())) {
            for (int round = 0; round < ROUNDS; round++) {
                client.send(ApiKey.PRODUCE, PRODUCE_VERSION, round, request(FIRST_ID + (long) round * PARTITIONS));
                ProduceResponse.read(client.receive(round, (short) 1), PRODUCE_VERSION).responses().stream()
                        .flatMap(topic -> topic.partitionResponses().stream())
                        .forEach(partition -> assertThat(partition.errorCode()).isZero());
            }
        }
    }

    /// Returns a request with one record per partition, each from a different producer.
    private static ProduceRequest request(long firstProducerId) {
        var topic = new ProduceRequest.TopicProduceData().name(TOPIC);
        for (int index = 0; index < PARTITIONS; index++) {
            var batch = new RecordBatchBuilder(Compression.NONE)
                    .producer(firstProducerId + index, (short) 0, 0)
                    .append(System.currentTimeMillis(), null, "value".getBytes(StandardCharsets.UTF_8))
                    .build(new UnpooledByteBufAllocator(false, true));
            topic.partitionData()
                    .add(new ProduceRequest.PartitionProduceData().index(index).records(new BufferRecords(batch)));
        }
        var request = new ProduceRequest().acks((short) -1).timeoutMs(10_000);
        request.topicData().add(topic);
        return request;
    }
}
