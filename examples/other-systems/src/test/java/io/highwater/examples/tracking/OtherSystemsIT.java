package io.highwater.examples.tracking;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.examples.tracking.Producers.Scan;
import io.highwater.kafka.deadletter.DeadLetter;
import io.highwater.kafka.deadletter.DeadLetterOperations;
import io.highwater.kafka.deadletter.Selection;
import io.highwater.testing.TestBroker;
import io.highwater.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.avro.message.BinaryMessageEncoder;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Utils;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.StringUtils;

/// Tests the application's jar with records from other systems. Requires kcat.
@Tag("full")
class OtherSystemsIT {
    private static final String NAME = "tracking";
    private static final String CONTENT = "a customer's address";
    private static final Path LOG = Path.of("target", "tracking.log");
    private static final Map<String, Object> CLIENT = Map.of("bootstrap.servers", TestBroker.bootstrapServers());
    private static final List<String> TOPICS =
            List.of("scans.json", "scans.cloudevents", "outbox.event.parcel", "scans.avro", "scans.protobuf");

    private final JdbcClient jdbc =
            JdbcClient.create(new DriverManagerDataSource(TestDatabase.jdbcUrl(NAME), NAME, NAME));

    @AutoClose
    private final Admin admin = Admin.create(CLIENT);

    @AutoClose
    private final KafkaProducer<byte[], byte[]> kafka =
            new KafkaProducer<>(CLIENT, new ByteArraySerializer(), new ByteArraySerializer());

    private final Producers producers = new Producers(kafka, jdbc);
    private final List<Scan> sent = new ArrayList<>();
    private Process application;

    @BeforeEach
    void prepare() throws Exception {
        TestDatabase.create(NAME);
        Files.deleteIfExists(LOG);
        admin.createTopics(Stream.concat(TOPICS.stream(), Stream.of("depots"))
                        .map(topic -> new NewTopic(topic, 1, (short) 1))
                        .toList())
                .all()
                .get();
    }

    @AfterEach
    void kill() throws InterruptedException {
        application.destroyForcibly().waitFor();
    }

    /// Each producer's first scan names an unknown depot and blocks the offset commit, so all other records are
    /// redelivered after the kill. That scan then becomes a dead letter, and is redriven twice.
    @Test
    void eachRecordTakesEffectOnceThroughAKillAndARedrive() throws Exception {
        start("--highwater.listener.attempts=1000", "--highwater.listener.backoff.max-delay=1s");
        Producers.kcat("depots", List.of("old|{\"city\": \"York\"}", "north|{\"city\": \"Leeds\"}", "old|"));
        sendScans();
        awaitThat(() -> assertThat(column("SELECT code FROM depot")).containsExactly("north"));
        awaitParcels(sent.stream().filter(scan -> scan.depot().equals("north")).toList());
        kill();
        assertThat(lag()).isGreaterThanOrEqualTo(sent.size());

        sendBadRecords();
        start("--highwater.listener.attempts=1");
        var letters = deadLetters(7 + 5);
        assertThat(letters)
                .map(DeadLetter::cause)
                .anyMatch(reason -> reason.contains("Unrecognized token"))
                .anyMatch(reason -> reason.contains("Unrecognized header bytes"))
                .anyMatch(reason -> reason.contains("Cannot resolve schema for fingerprint"))
                .anyMatch(reason -> reason.contains("InvalidProtocolBufferException"))
                .anyMatch(reason -> reason.contains("no id in the field scan_id"));

        Producers.kcat("depots", List.of("south|{\"city\": \"Bath\"}"));
        awaitThat(() -> assertThat(column("SELECT code FROM depot")).containsExactlyInAnyOrder("north", "south"));
        redriveTwice();

        awaitThat(() -> assertThat(lag()).isZero());
        awaitParcels(sent);
        assertThat(LOG).content().contains("moved a message").doesNotContain("customer");
    }

    private void redriveTwice() throws Exception {
        var settings = new HashMap<String, Object>(CLIENT);
        settings.putAll(io.highwater.kafka.internal.Scan.SETTINGS);
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
                var cluster = Admin.create(CLIENT)) {
            var operations = new DeadLetterOperations(
                    new io.highwater.kafka.internal.Scan(consumer, Duration.ofMinutes(1)), cluster, new HashMap<>());
            for (var topic : TOPICS) {
                var plan =
                        operations.plan(new Selection(Selection.Action.REDRIVE_IN_ANY_ORDER, topic + "-dlt", "", ""));
                operations.carryOut(plan, kafka, "operator", "the depot is known", Duration.ZERO);
                operations.carryOut(plan, kafka, "operator", "an interrupted redrive is repeated", Duration.ZERO);
            }
        }
    }

    private void sendScans() throws Exception {
        producers.json(scans("kcat"));
        scans("binary").forEach(scan -> producers.cloudEvent(scan, false));
        scans("structured").forEach(scan -> producers.cloudEvent(scan, true));
        for (var scan : scans("avro")) {
            producers.avro(scan);
            if (scan.id() > 1) { // The producer sends a duplicate.
                producers.avro(scan);
            }
        }
        scans("protobuf").forEach(producers::protobuf);
        producers.debezium(NAME, scans("debezium"));
    }

    private List<Scan> scans(String producer) {
        var scans = IntStream.rangeClosed(1, 10)
                .mapToObj(id -> new Scan(id, producer + "-" + id, id == 1 ? "south" : "north"))
                .toList();
        sent.addAll(scans);
        return scans;
    }

    private void sendBadRecords() throws IOException {
        for (var topic : List.of("scans.json", "scans.avro", "scans.protobuf")) {
            producers.send(topic, "broken", ("\r" + CONTENT.substring(2)).getBytes(UTF_8));
        }
        producers.protobuf(new Scan(0, CONTENT, "north"));
        var schema =
                SchemaBuilder.record("Address").fields().requiredString("text").endRecord();
        var address = new GenericRecordBuilder(schema).set("text", CONTENT).build();
        var encoded = new BinaryMessageEncoder<>(GenericData.get(), schema).encode(address);
        producers.send("scans.avro", "other-schema", Utils.toArray(encoded));
    }

    private void start(String... settings) throws IOException {
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx256m",
                "-jar",
                "target/other-systems.jar",
                "--spring.kafka.bootstrap-servers=" + TestBroker.bootstrapServers(),
                "--spring.kafka.consumer.heartbeat-interval=200ms",
                "--spring.kafka.consumer.properties.session.timeout.ms=6000",
                "--spring.datasource.url=" + TestDatabase.jdbcUrl(NAME),
                "--spring.datasource.username=" + NAME,
                "--spring.datasource.password=" + NAME));
        command.addAll(List.of(settings));
        application = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(LOG.toFile()))
                .start();
    }

    private List<DeadLetter> deadLetters(int count) {
        var letters = new ArrayList<DeadLetter>();
        try (var consumer = new KafkaConsumer<>(CLIENT, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(TOPICS.stream()
                    .map(topic -> new TopicPartition(topic + "-dlt", 0))
                    .toList());
            consumer.seekToBeginning(consumer.assignment());
            awaitThat(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(letter -> letters.add(new DeadLetter(letter)));
                assertThat(letters.stream().map(DeadLetter::cause)).hasSize(count);
            });
        }
        return letters;
    }

    /// Returns the consumer lag, summed over the scan topics.
    private long lag() throws Exception {
        var lag = 0L;
        for (var topic : TOPICS) {
            var committed = admin.listConsumerGroupOffsets(NAME + "-" + StringUtils.unqualify(topic))
                    .partitionsToOffsetAndMetadata()
                    .get();
            var partition = new TopicPartition(topic, 0);
            var end = admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                    .partitionResult(partition)
                    .get();
            lag += end.offset()
                    - (committed.containsKey(partition)
                            ? committed.get(partition).offset()
                            : 0);
        }
        return lag;
    }

    private void awaitParcels(List<Scan> scans) {
        awaitThat(() -> assertThat(column("SELECT parcel FROM scan"))
                .containsExactlyInAnyOrderElementsOf(
                        scans.stream().map(Scan::parcel).toList()));
    }

    private List<String> column(String query) {
        return jdbc.sql(query).query(String.class).list();
    }

    /// Ignores exceptions, because the tables are missing until the application has started.
    private static void awaitThat(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(5)).ignoreExceptions().untilAsserted(assertion);
    }
}
