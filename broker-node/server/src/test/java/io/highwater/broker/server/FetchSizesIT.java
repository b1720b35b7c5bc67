package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Followers that ask for one byte at a time, and consumers that ask for very little or wait for much.
@Timeout(90)
@Tag("full")
class FetchSizesIT {
    private static final int PARTITIONS = 12;

    private static RunningCluster cluster;
    private static KafkaProducer<String, String> producer;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster = RunningCluster.withOwnController(
                directory, 3, Map.of("replica.fetch.max.bytes", "1", "replica.fetch.response.max.bytes", "1"));
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "batch.size", 0),
                new StringSerializer(),
                new StringSerializer());
    }

    @AfterAll
    static void stop() {
        producer.close();
        cluster.close();
    }

    @Test
    void everyPartitionHasItsTurnWhenAnAnswerHasRoomForOneBatch() throws Exception {
        try (var consumer = consumerOfNew("tiny", Map.of("fetch.max.bytes", 1))) {
            for (int number = 0; number < 5 * PARTITIONS; number++) {
                producer.send(new ProducerRecord<>("tiny", number % PARTITIONS, null, "record"));
            }
            producer.flush();

            var partitions = new ArrayList<Integer>();
            while (partitions.size() < 5 * PARTITIONS) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> partitions.add(record.partition()));
            }
            assertThat(Set.copyOf(partitions.subList(0, 3 * PARTITIONS))).hasSize(PARTITIONS);
        }
    }

    @Test
    void recordsOfSeveralPartitionsAddUpToTheLeastBytes() throws Exception {
        try (var consumer = consumerOfNew(
                "patient",
                Map.of("fetch.min.bytes", 3_000, "fetch.max.wait.ms", 120_000, "request.timeout.ms", 130_000))) {
            for (int partition = 0; partition < 3; partition++) {
                assertThat(consumer.poll(Duration.ofMillis(200))).isEmpty();
                producer.send(new ProducerRecord<>("patient", partition, null, "x".repeat(1_000)))
                        .get();
            }

            assertThat(consumer.poll(Duration.ofMinutes(1))).hasSize(3);
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }

    @Test
    void aPartitionThatWasQuietThroughManyFetchesDeliversAgain() throws Exception {
        try (var consumer = consumerOfNew("quiet", Map.of("fetch.max.wait.ms", 5))) {
            for (int number = 0; number < 2 * PARTITIONS; number++) {
                assertThat(consumer.poll(Duration.ofMillis(20))).isEmpty();
                producer.send(new ProducerRecord<>("quiet", number % PARTITIONS, null, "record"))
                        .get();
                assertThat(consumer.poll(Duration.ofSeconds(20))).hasSize(1);
            }
        }
    }

    /// One node leads all partitions, so that they meet in one fetch.
    private static KafkaConsumer<String, String> consumerOfNew(String topic, Map<String, Object> sizes)
            throws Exception {
        Map<Integer, List<Integer>> replicas = IntStream.range(0, PARTITIONS)
                .boxed()
                .collect(Collectors.toMap(number -> number, _ -> List.of(1, 2, 3)));
        try (var admin = cluster.admin(1)) {
            admin.createTopics(List.of(new NewTopic(topic, replicas))).all().get();
        }
        var settings = new HashMap<>(sizes);
        settings.put("bootstrap.servers", cluster.bootstrapServers());
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.assign(replicas.keySet().stream()
                .map(number -> new TopicPartition(topic, number))
                .toList());
        consumer.endOffsets(consumer.assignment()).forEach(consumer::seek);
        return consumer;
    }
}
