package io.highwater.runner.move;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.broker.server.Broker;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.runner.PlatformException;
import io.highwater.testing.kafka.ApacheKafka;
import io.highwater.testing.kafka.ApacheKafkaSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a copy from the bundled broker to Apache Kafka.
@Tag("full")
class ClusterCopyIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 1);
    private static final ConfigResource QUEUE = new ConfigResource(ConfigResource.Type.GROUP, "packers");

    @TempDir
    static Path directory;

    private static Broker source;
    private static ApacheKafka target;
    private static ClusterAddress from;
    private static ClusterAddress to;

    @BeforeAll
    static void start() throws Exception {
        source = Broker.start(BrokerConfig.of(Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:0",
                "highwater.http.port", "-1",
                "log.dirs", directory.resolve("source").toString())));
        target = ApacheKafka.start(
                ApacheKafkaSettings.in(directory.resolve("target")).withProperty("auto.create.topics.enable", "false"));
        from = new ClusterAddress(source.bootstrapServers(), Map.of());
        to = new ClusterAddress(target.bootstrapServers(), Map.of());
    }

    @AfterAll
    static void stop() {
        source.close();
        target.close();
    }

    @Test
    void recordsAndPositionsArriveOnceEvenWhenTheSourceGoesOnMeanwhile() throws Exception {
        createTopic("orders");
        send(0, 5);
        var said = new ArrayList<String>();
        try (var copy = ClusterCopy.open(from, to, (short) -1, said::add)) {
            copy.copy();
            send(5, 8);
            commit("shop", 6);
            shareFrom(3);

            copy.finish();
        }

        assertThat(records())
                .extracting(message -> new String(message.value(), UTF_8))
                .containsExactly("0", "1", "2", "3", "4", "5", "6", "7");
        assertThat(records()).allSatisfy(message -> {
            assertThat(message.partition()).isEqualTo(1);
            assertThat(message.timestamp()).isEqualTo(1_000L + message.offset());
            assertThat(message.headers().lastHeader("ce_id").value()).isEqualTo(message.value());
        });
        assertThat(committed("shop")).isEqualTo(6);
        try (var admin = Admin.create(to.properties())) {
            assertThat(ShareGroups.starts(admin, QUEUE.name())).isEqualTo(Map.of(ORDERS, new OffsetAndMetadata(3)));
            assertThat(admin.describeConfigs(List.of(QUEUE))
                            .all()
                            .get()
                            .get(QUEUE)
                            .get("share.isolation.level")
                            .value())
                    .isEqualTo("read_committed");
        }
        assertThat(said).contains("group shop goes on where it was, with 2 records to handle");
        assertThatThrownBy(() -> ClusterCopy.open(from, to, (short) -1, said::add))
                .isInstanceOf(PlatformException.class)
                .hasMessageContaining("orders (8)");
    }

    @Test
    void aClusterIsNotCopiedOntoItself() {
        assertThatThrownBy(() -> ClusterCopy.open(from, from, (short) -1, _ -> {}))
                .isInstanceOf(PlatformException.class)
                .hasMessageContaining("the same cluster");
    }

    private static void createTopic(String name) throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", source.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic(name, Optional.of(3), Optional.empty())))
                    .all()
                    .get();
        }
    }

    private static void send(int from, int to) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", source.bootstrapServers());
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = from; i < to; i++) {
                byte[] text = String.valueOf(i).getBytes(UTF_8);
                var message = new ProducerRecord<>(ORDERS.topic(), ORDERS.partition(), 1_000L + i, text, text);
                message.headers().add("ce_id", text);
                producer.send(message).get();
            }
        }
    }

    private static void commit(String group, long offset) throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", source.bootstrapServers()))) {
            admin.alterConsumerGroupOffsets(group, Map.of(ORDERS, new OffsetAndMetadata(offset)))
                    .all()
                    .get();
        }
    }

    private static void shareFrom(long offset) throws Exception {
        var settings = Stream.of(
                        new ConfigEntry("share.isolation.level", "read_committed"),
                        new ConfigEntry("highwater.share.release.backoff.ms", "100"))
                .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                .toList();
        try (var admin = Admin.create(from.properties())) {
            admin.incrementalAlterConfigs(Map.of(QUEUE, settings)).all().get();
            admin.alterShareGroupOffsets(QUEUE.name(), Map.of(ORDERS, offset))
                    .all()
                    .get();
        }
    }

    private static long committed(String group) throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", target.bootstrapServers()))) {
            return admin.listConsumerGroupOffsets(group)
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .getOrDefault(ORDERS, new OffsetAndMetadata(0))
                    .offset();
        }
    }

    private static List<ConsumerRecord<byte[], byte[]>> records() {
        Map<String, Object> settings = Map.of("bootstrap.servers", target.bootstrapServers());
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(ORDERS));
            consumer.seekToBeginning(List.of(ORDERS));
            long end = consumer.endOffsets(List.of(ORDERS)).getOrDefault(ORDERS, 0L);
            var records = new ArrayList<ConsumerRecord<byte[], byte[]>>();
            while (consumer.position(ORDERS) < end) {
                consumer.poll(Duration.ofMillis(200)).forEach(records::add);
            }
            return records;
        }
    }
}
