package io.highwater.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.outbox.internal.schema.Schemas;
import io.highwater.outbox.schema.OutboxTable;
import io.highwater.testing.TestBroker;
import io.highwater.testing.TestDatabase;
import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/// Tests the records that the packaged worker produces from outbox rows.
@Tag("full")
class OutboxConnectorIT {
    private static final TopicPartition COPY = new TopicPartition("connect-scans", 0);
    private static final Map<String, Object> CLIENT =
            Map.of("bootstrap.servers", TestBroker.bootstrapServers(), "isolation.level", "read_committed");

    private final DataSource database = new DriverManagerDataSource(TestDatabase.jdbcUrl("orders"), "orders", "orders");
    private final List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();

    @TempDir
    private Path directory;

    private Process worker;

    @AfterEach
    void kill() throws InterruptedException {
        worker.destroyForcibly().waitFor();
    }

    @Test
    void bytesTombstonesAndOwnHeadersArriveFromTheSnapshotAndFromTheStream() throws Exception {
        new Schemas(database).migrate(OutboxTable.SCHEMA);
        new OutboxTable(database).grantTo("relay");
        insertRows();
        try (var admin = Admin.create(CLIENT);
                var consumer = new KafkaConsumer<>(CLIENT, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            admin.createTopics(List.of(new NewTopic(COPY.topic(), 1, (short) 1)))
                    .all()
                    .get();
            startWorker();
            consumer.assign(List.of(COPY));
            consumer.seekToBeginning(List.of(COPY));

            assertRowsArrive(consumer);
            insertRows();
            assertRowsArrive(consumer);
        }
    }

    private void insertRows() {
        new JdbcTemplate(database).execute("""
            INSERT INTO outbox_event (id, created_at, type, source, subject, topic, message_key, payload, headers,
                binary_topic, binary_key, binary_content_type)
            SELECT gen_random_uuid(), now() + row_number() OVER () * interval '1 us', 'Scan.v1', '/scans', '', *
            FROM (VALUES
                ('scans', 'p-1', '{}', '{"set-at": "1.0"}', NULL, NULL, NULL),
                (NULL, NULL, 'AP/+', '{"id": {"base64": ["/w==", null]}}', 'scans', 'AP8=', 'application/avro'),
                (NULL, NULL, '', NULL, 'scans', NULL, 'application/protobuf'),
                (NULL, 'p-1', '', NULL, 'scans', NULL, NULL)) AS given\
            """);
    }

    private void assertRowsArrive(KafkaConsumer<byte[], byte[]> consumer) {
        records.clear();
        await().atMost(Duration.ofMinutes(2)).until(() -> {
            consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            return records.size() >= 4;
        });

        var text = "p-1".getBytes(UTF_8);
        assertThat(records).map(ConsumerRecord::key).containsExactly(text, new byte[] {0, -1}, null, text);
        assertThat(records)
                .map(ConsumerRecord::value)
                .containsExactly("{}".getBytes(UTF_8), new byte[] {0, -1, -2}, new byte[0], null);
        assertThat(records.getFirst().headers().lastHeader("set-at").value())
                .asString()
                .isEqualTo("1.0");
        assertThat(records.get(1).headers().headers("id")).map(Header::value).containsExactly(new byte[] {-1}, null);
    }

    private void startWorker() throws IOException {
        var command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx256m",
                "-jar",
                "target/connect-worker.jar");
        command.environment()
                .putAll(Map.of(
                        "SERVER_PORT", String.valueOf(ReservedPorts.take()),
                        "HIGHWATER_BOOTSTRAP_SERVERS", TestBroker.bootstrapServers(),
                        "HIGHWATER_POSTGRES_HOST", TestDatabase.host(),
                        "HIGHWATER_POSTGRES_PORT", String.valueOf(TestDatabase.port()),
                        "HIGHWATER_CONNECT_DATA_DIRECTORY", directory.toString()));
        worker = command.redirectErrorStream(true)
                .redirectOutput(Path.of("target", "worker.log").toFile())
                .start();
    }
}
