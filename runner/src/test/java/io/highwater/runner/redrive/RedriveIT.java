package io.highwater.runner.redrive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.broker.server.Broker;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.runner.PlatformException;
import io.highwater.runner.redrive.Redrive.Request;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("full")
class RedriveIT {
    @TempDir
    static Path directory;

    private static Broker broker;

    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    @BeforeAll
    static void start() throws Exception {
        broker = Broker.start(BrokerConfig.of(Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:0",
                "highwater.http.port", "-1",
                "log.dirs", directory.toString())));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    @Order(1)
    void whatIsMeantComesBackOnceAsItWasAndWhatAlwaysFailsStays() throws Exception {
        bury("first", "no such column", "0");
        bury("second", "out of patience", "0");
        bury("third", "no such column", "3");

        assertThat(redrive(new Request("orders", "no such column", 1_000, true, "")))
                .isEqualTo(1);
        assertThat(redrive(new Request("orders", "no such column", 1_000, false, "mended")))
                .isEqualTo(1);
        assertThat(redrive(new Request("orders", "no such column", 1_000, false, "again")))
                .isEqualTo(1);

        assertThat(read("orders")).singleElement().satisfies(message -> {
            assertThat(message.value()).asString().isEqualTo("first");
            assertThat(message.headers().lastHeader("ce_id").value()).asString().isEqualTo("first");
            assertThat(message.headers().lastHeader("highwater_redrives").value())
                    .asString()
                    .isEqualTo("1");
            assertThat(message.headers().lastHeader("kafka_dlt-exception-message"))
                    .isNull();
        });
        assertThat(read(Redrive.AUDIT))
                .singleElement()
                .satisfies(note -> assertThat(note.value()).asString().contains("mended", "no such column"));
        assertThat(said.toString(UTF_8))
                .contains("1 dead letters would be written back", "stays: it was written back 3 times")
                .doesNotContain("out of patience");
    }

    /// Continues with the three dead letters of the previous test, of which the first has been redriven.
    @Test
    @Order(2)
    void oldNotesGoWithTheirLettersAndNeverBeforeThem() throws Exception {
        bury("fourth", "no such table", "0");
        redrive(new Request("orders", "no such table", 1_000, false, "behind two that wait"));
        assertThat(read(Redrive.AUDIT)).hasSize(2);

        new Redrive(cluster(), new PrintStream(said, true, UTF_8))
                .trim(Instant.now().plusSeconds(3_600));

        assertThat(read("orders-dlt"))
                .map(letter -> new String(letter.value(), UTF_8))
                .containsExactly("second", "third", "fourth");
        assertThat(read(Redrive.AUDIT))
                .map(note -> new String(note.key(), UTF_8))
                .containsExactly("orders-dlt-0@3");
    }

    @Test
    @Order(3)
    void aNoteHidesNoLetterOfATopicThatWasCreatedAgain() throws Exception {
        try (var admin = Admin.create(cluster())) {
            admin.deleteTopics(List.of("orders-dlt")).all().get();
        }
        for (int letter = 0; letter < 4; letter++) {
            bury("new", "no such row", "0");
        }

        redrive(new Request("orders", "", 1_000, true, ""));

        assertThat(said.toString(UTF_8)).contains("4 dead letters would be written back");
    }

    @Test
    void aTopicWithoutDeadLettersIsNamed() {
        assertThatThrownBy(() -> redrive(new Request("ordres", "", 1, false, "")))
                .isInstanceOf(PlatformException.class)
                .hasMessageContaining("'ordres' has no dead letters");
    }

    private int redrive(Request request) throws InterruptedException {
        return new Redrive(cluster(), new PrintStream(said, true, UTF_8)).run(request);
    }

    private static Map<String, Object> cluster() {
        return Map.of("bootstrap.servers", broker.bootstrapServers());
    }

    /// Writes a dead letter as a service's listener would.
    private static void bury(String id, String cause, String redrives) throws Exception {
        try (var producer = new KafkaProducer<>(cluster(), new ByteArraySerializer(), new ByteArraySerializer())) {
            var message = new ProducerRecord<>("orders-dlt", "alice".getBytes(UTF_8), id.getBytes(UTF_8));
            Map.of("ce_id", id, "kafka_dlt-exception-message", cause, "highwater_redrives", redrives)
                    .forEach((name, value) -> message.headers().add(name, value.getBytes(UTF_8)));
            producer.send(message).get();
        }
    }

    private static List<ConsumerRecord<byte[], byte[]>> read(String topic) {
        try (var consumer = new KafkaConsumer<>(cluster(), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            var partition = new TopicPartition(topic, 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).getOrDefault(partition, 0L);
            var records = new ArrayList<ConsumerRecord<byte[], byte[]>>();
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(200)).forEach(records::add);
            }
            return records;
        }
    }
}
