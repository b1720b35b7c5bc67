package io.highwater.examples.tracking;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cloudevents.core.builder.CloudEventBuilder;
import io.cloudevents.jackson.JsonFormat;
import io.cloudevents.kafka.KafkaMessageFactory;
import io.debezium.embedded.Connect;
import io.debezium.engine.DebeziumEngine;
import io.highwater.examples.tracking.schema.AvroScan;
import io.highwater.examples.tracking.schema.ProtobufScan;
import io.highwater.testing.TestBroker;
import io.highwater.testing.TestDatabase;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.SimpleHeaderConverter;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Producers that simulate the other systems, each with its own library or program.
record Producers(Producer<byte[], byte[]> kafka, JdbcClient jdbc) {
    record Scan(long id, String parcel, String depot) {
        String json() {
            return "{\"parcel\": \"%s\", \"depot\": \"%s\"}".formatted(parcel, depot);
        }
    }

    /// @param lines one `key|value` per record; an empty value is a tombstone
    static void kcat(String topic, List<String> lines) throws IOException, InterruptedException {
        var kcat = new ProcessBuilder("kcat", "-b", TestBroker.bootstrapServers(), "-P", "-Z", "-K", "|", "-t", topic)
                .redirectErrorStream(true)
                .start();
        try (var input = kcat.outputWriter(UTF_8)) {
            input.write(String.join("\n", lines) + "\n");
        }
        var output = new String(kcat.getInputStream().readAllBytes(), UTF_8);
        assertThat(kcat.waitFor()).as(output).isZero();
    }

    void json(List<Scan> scans) throws IOException, InterruptedException {
        kcat(
                "scans.json",
                scans.stream().map(scan -> scan.parcel() + "|" + scan.json()).toList());
    }

    void cloudEvent(Scan scan, boolean isStructured) {
        var event = CloudEventBuilder.v1()
                .withId(scan.parcel())
                .withSource(URI.create("/scanners"))
                .withType("com.example.parcel.scanned")
                .withData("application/json", scan.json().getBytes(UTF_8))
                .build();
        var writer = KafkaMessageFactory.createWriter(
                "scans.cloudevents", scan.parcel().getBytes(UTF_8));
        send(isStructured ? writer.writeStructured(event, new JsonFormat()) : writer.writeBinary(event));
    }

    void avro(Scan scan) throws IOException {
        var message = new AvroScan("scan-" + scan.id(), scan.parcel(), scan.depot());
        send("scans.avro", scan.parcel(), Utils.toArray(message.toByteBuffer()));
    }

    void protobuf(Scan scan) {
        var message = ProtobufScan.newBuilder()
                .setScanId(scan.id())
                .setParcel(scan.parcel())
                .setDepot(scan.depot())
                .build();
        send("scans.protobuf", scan.parcel(), message.toByteArray());
    }

    /// Runs Debezium's outbox router on its documented table. Sends each row in both `JsonConverter` modes.
    void debezium(String database, List<Scan> scans) throws IOException, InterruptedException {
        jdbc.sql("""
            CREATE TABLE outboxevent (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), aggregatetype text NOT NULL,
                aggregateid text NOT NULL, type text NOT NULL, payload jsonb)\
            """).update();
        for (var scan : scans) {
            jdbc.sql("INSERT INTO outboxevent VALUES (DEFAULT, 'parcel', ?, 'ParcelScanned', ?::jsonb)")
                    .params(scan.parcel(), scan.json())
                    .update();
        }
        var rows = new CountDownLatch(scans.size());
        try (var engine = DebeziumEngine.create(Connect.class)
                .using(routerSettings(database))
                .notifying(event -> {
                    var hasSchemasFirst = rows.getCount() % 2 == 0;
                    send(convert(event.value(), hasSchemasFirst));
                    send(convert(event.value(), !hasSchemasFirst));
                    rows.countDown();
                })
                .build()) {
            Thread.ofPlatform().daemon().start(engine);
            assertThat(rows.await(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    private static Properties routerSettings(String database) throws IOException {
        var settings = new Properties();
        settings.load(new StringReader("""
            name=scanners
            topic.prefix=scanners
            connector.class=io.debezium.connector.postgresql.PostgresConnector
            offset.storage=org.apache.kafka.connect.storage.MemoryOffsetBackingStore
            database.hostname=%s
            database.port=%s
            database.dbname=%s
            database.user=postgres
            database.password=postgres
            plugin.name=pgoutput
            publication.autocreate.mode=filtered
            table.include.list=public.outboxevent
            transforms=outbox
            transforms.outbox.type=io.debezium.transforms.outbox.EventRouter
            transforms.outbox.table.fields.additional.placement=type:header:eventType
            """.formatted(TestDatabase.host(), TestDatabase.port(), database)));
        return settings;
    }

    /// Converts a source record as a Kafka Connect worker does.
    private static ProducerRecord<byte[], byte[]> convert(SourceRecord row, boolean hasSchemas) {
        var headers = new SimpleHeaderConverter();
        try (var json = new JsonConverter()) {
            json.configure(Map.of("schemas.enable", hasSchemas), false);
            var record = new ProducerRecord<>(
                    row.topic(),
                    json.fromConnectData(row.topic(), row.keySchema(), row.key()),
                    json.fromConnectData(row.topic(), row.valueSchema(), row.value()));
            for (var header : row.headers()) {
                record.headers()
                        .add(
                                header.key(),
                                headers.fromConnectHeader(row.topic(), header.key(), header.schema(), header.value()));
            }
            return record;
        }
    }

    void send(String topic, String key, byte[] value) {
        send(new ProducerRecord<>(topic, key.getBytes(UTF_8), value));
    }

    private void send(ProducerRecord<byte[], byte[]> record) {
        assertThat(kafka.send(record)).succeedsWithin(Duration.ofMinutes(1));
    }
}
