package io.highwater.runner.command;

import static io.highwater.runner.command.CommandOutput.highwater;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.server.Broker;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.runner.Main;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `copy` and `move` between two clusters, with and without `--dry-run`.
@Tag("full")
class CopyIT {
    private static final int MEGABYTE = 1 << 20;
    private static final TopicPartition ORDERS = new TopicPartition("orders", 1);
    private static final String GROUP = "shop";
    private static final int RECORDS = 5;
    private static final int HANDLED = 3;

    @TempDir
    Path directory;

    private Broker source;
    private Broker target;

    @BeforeEach
    void start() throws Exception {
        source = broker("source");
        target = broker("target");
        createTopic(source, "orders", 3, Map.of("max.message.bytes", String.valueOf(8 * MEGABYTE)));
        send(RECORDS, "none", new byte[1]);
        try (var admin = Admin.create(client(source))) {
            var position = Map.of(ORDERS, new OffsetAndMetadata(HANDLED));
            admin.alterConsumerGroupOffsets(GROUP, position).all().get();
        }
    }

    @AfterEach
    void stop() {
        source.close();
        target.close();
    }

    @Test
    void aCopyIsDescribedAndNothingIsCopied() throws Exception {
        var preview = copy("--dry-run");

        assertThat(preview)
                .startsWith("0 ")
                .containsPattern("orders +3 +%s\n".formatted(RECORDS))
                .containsPattern("%s +%s\n".formatted(GROUP, RECORDS - HANDLED));
        assertThatTheTargetIsEmpty();
    }

    @Test
    void whatTheCopyWouldRefuseIsNamed() throws Exception {
        createTopic(target, "orders", 1, Map.of());

        assertThat(copy("--dry-run")).startsWith("1 ").contains("would fail: topic orders has 1 partitions");
        assertThat(copy()).startsWith("1 ").contains("topic orders has 1 partitions");
    }

    @Test
    void aGroupThatIsInUseOnTheTargetIsNamed() throws Exception {
        createTopic(target, "other", 1, Map.of());
        Map<String, Object> settings = client(target);
        settings.put("group.id", GROUP);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("other"));
            while (consumer.assignment().isEmpty()) {
                consumer.poll(Duration.ofMillis(100));
            }

            assertThat(copy("--dry-run")).startsWith("1 ").contains("would fail: consumer group shop has members");
            assertThat(copy()).startsWith("1 ").contains("consumer group shop has members");
        }
    }

    @Test
    void aRecordThatTheTargetRefusesIsNamed() throws Exception {
        createTopic(target, "orders", 3, Map.of());
        var large = new byte[2 * MEGABYTE];
        new Random(1).nextBytes(large);
        send(1, "none", large);

        assertThat(copy()).startsWith("1 ").contains("the record at offset %s of orders-1".formatted(RECORDS));
    }

    /// All in one batch of some kilobytes, but twice as large as the heap that `./highwater` has.
    @Test
    void compressedRecordsAreNotAllInMemoryAtOnce() throws Exception {
        send(100, "gzip", new byte[2 * MEGABYTE]);

        var copy = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-Xmx96m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "copy",
                        "--from",
                        source.bootstrapServers(),
                        "--to",
                        target.bootstrapServers())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(copy.getInputStream().readAllBytes(), UTF_8))
                .contains("copied %s records of 3 partitions".formatted(RECORDS + 100));
        assertThat(copy.waitFor()).isZero();
    }

    @Test
    void aMoveIsDescribedAndThePlatformStaysWhereItIs() throws Exception {
        var data = directory.resolve("data");
        var ports = Files.createDirectories(data.resolve("run")).resolve("ports.properties");
        Files.writeString(
                ports, "bootstrap.servers=" + source.bootstrapServers().replace(":", "\\:"));

        var preview = highwater("move", "--dry-run", "--to", target.bootstrapServers(), "--data", data.toString());

        assertThat(preview).startsWith("0 ").containsPattern("orders +3 +%s\n".formatted(RECORDS));
        assertThatTheTargetIsEmpty();
        assertThat(data.resolve("run").toFile().list()).containsExactly("ports.properties");
    }

    @Test
    void aMoveWithoutAPlatformIsRefused() throws Exception {
        var data = directory.resolve("misspelt").toString();

        assertThat(highwater("move", "--dry-run", "--to", target.bootstrapServers(), "--data", data))
                .startsWith("1 ")
                .contains("no platform ran in " + data);
    }

    private void assertThatTheTargetIsEmpty() throws Exception {
        try (var admin = Admin.create(client(target))) {
            assertThat(admin.listTopics().names().get()).isEmpty();
            assertThat(admin.listGroups().all().get()).isEmpty();
        }
    }

    private String copy(String... options) {
        var arguments = new ArrayList<>(
                List.of("copy", "--from", source.bootstrapServers(), "--to", target.bootstrapServers()));
        arguments.addAll(List.of(options));
        return highwater(arguments.toArray(String[]::new));
    }

    private Broker broker(String name) {
        return Broker.start(BrokerConfig.of(Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:0",
                "highwater.http.port", "-1",
                "log.dirs", directory.resolve(name).toString())));
    }

    private void send(int count, String compression, byte[] value) throws Exception {
        Map<String, Object> settings = client(source);
        settings.put("compression.type", compression);
        settings.put("linger.ms", 1_000);
        settings.put("batch.size", 8 * MEGABYTE);
        settings.put("max.request.size", 8 * MEGABYTE);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < count; i++) {
                producer.send(new ProducerRecord<>(ORDERS.topic(), ORDERS.partition(), new byte[1], value));
            }
        }
    }

    private static void createTopic(Broker cluster, String name, int partitions, Map<String, String> settings)
            throws Exception {
        try (var admin = Admin.create(client(cluster))) {
            var topic = new NewTopic(name, Optional.of(partitions), Optional.empty()).configs(settings);
            admin.createTopics(List.of(topic)).all().get();
        }
    }

    private static Map<String, Object> client(Broker cluster) {
        return new HashMap<>(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }
}
