package io.highwater.examples.tracking;

import static io.highwater.examples.tracking.ParcelPublisher.LOCATIONS;
import static io.highwater.examples.tracking.ParcelPublisher.MOVES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.apicurio.registry.resolver.client.RegistryClientFacade;
import io.apicurio.registry.resolver.client.RegistryVersionCoordinates;
import io.apicurio.registry.serde.avro.AvroKafkaSerializer;
import io.highwater.broker.server.Broker;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.examples.tracking.schema.ParcelLocation;
import io.highwater.examples.tracking.schema.ParcelMoved;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.OutboxSerializer;
import io.highwater.outbox.schema.OutboxTable;
import io.highwater.testing.TestDatabase;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.util.ClassSecurityValidator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.utils.Utils;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests the records that a plain consumer receives from the application through the relay's jar. All cases share one
/// test, because starting a relay takes seconds.
@Tag("full")
class PublishingIT {
    private static final String NAME = "publishing";
    private static final String REGISTERED = "parcel.registered";
    private static final String RAW = "parcel.raw";
    private static final int SCHEMA_ID = 70_000;

    private final JdbcTemplate database =
            new JdbcTemplate(new DriverManagerDataSource(TestDatabase.jdbcUrl(NAME), NAME, NAME));

    private final Random random = new Random(1);
    private final AvroKafkaSerializer<ParcelMoved> withRegistry = registrySerializer();

    /// Expected records by topic, each as a string of its key and value.
    private final Map<String, List<String>> expected = new HashMap<>();

    @TempDir
    private Path directory;

    private Broker broker;
    private RelayProcess relay;
    private ConfigurableApplicationContext application;
    private int parcels;

    @BeforeEach
    void start() throws Exception {
        TestDatabase.create(NAME);
        for (var script : OutboxTable.SCHEMA.scripts().subList(0, 2)) { // the schema of 1.0.0
            database.execute(new ClassPathResource(script).getContentAsString(UTF_8));
        }
        database.execute("GRANT SELECT ON outbox_event TO relay");
        broker = Broker.start(BrokerConfig.of(Map.of(
                "listeners", "PLAINTEXT://localhost:0",
                "log.dirs", directory.resolve("broker").toString(),
                "auto.create.topics.enable", "false",
                "log.cleaner.backoff.ms", "100",
                "highwater.http.port", "-1")));
        createTopic(REGISTERED, Map.of());
        createTopic(RAW, Map.of());
        startRelay();
    }

    @AfterEach
    void stop() {
        relay.close();
        if (application != null) {
            application.close();
        }
        broker.close();
    }

    @Test
    void theBytesArriveUnchangedWhateverHappens() throws Exception {
        theUnsentRowsOfAnOlderTableSurviveItsUpgradeAndAKill();
        aBackfillSendsWhatTheStreamHasMissed();
        eachFormatsLibraryReadsItsRecords();
        aHeldRowIsReleasedWhole();
        aTombstoneDeletesItsKeyAlsoAfterAResnapshot();
    }

    private void theUnsentRowsOfAnOlderTableSurviveItsUpgradeAndAKill() throws Exception {
        awaitRelay();
        relay.close();
        database.update("""
            INSERT INTO outbox_event (id, topic, message_key, type, source, subject, payload)
            VALUES (gen_random_uuid(), ?, 'old', 'Old.v1', '/old', 'old', '{}')\
            """, RAW);
        expect(RAW, "old".getBytes(UTF_8), "{}".getBytes(UTF_8));
        startApplication();
        startRelay();
        publish(300);

        awaitThat(() ->
                assertThat(relay.get("/relay/" + NAME).path("sent").asLong()).isPositive());
        publish(50);
        relay.close();
        startRelay();
        publish(5);

        assertAllArriveOnce();
    }

    private void aBackfillSendsWhatTheStreamHasMissed() throws Exception {
        database.execute("ALTER PUBLICATION outbox DROP TABLE outbox_event");
        publish(5);
        database.execute("ALTER PUBLICATION outbox ADD TABLE outbox_event");

        assertAllArriveOnce();
        assertThat(relay.get("/relay/" + NAME).path("heals").asLong()).isPositive();
    }

    private void eachFormatsLibraryReadsItsRecords() throws IOException {
        var last = new ParcelMoved("p-" + parcels, cityOf(parcels));
        var move = read(MOVES).getLast();
        assertThat(ParcelMoved.fromByteBuffer(ByteBuffer.wrap(move.value()))).isEqualTo(last);
        assertThat(move.headers().lastHeader("content-type").value()).asString().isEqualTo("application/avro");
        assertThat(move.headers().lastHeader("ce_type").value()).asString().isEqualTo(ParcelMoved.class.getName());
        assertThat(ParcelLocation.parseFrom(read(LOCATIONS).getLast().value()).getCity())
                .isEqualTo(last.getCity());

        var framed = ByteBuffer.wrap(read(REGISTERED).getLast().value());
        assertThat(framed.get()).isZero();
        assertThat(framed.getInt()).isEqualTo(SCHEMA_ID);
        var decoder = DecoderFactory.get().binaryDecoder(Utils.toArray(framed), null);
        assertThat(new GenericDatumReader<GenericRecord>(ParcelMoved.getClassSchema()).read(null, decoder))
                .hasToString(last.toString());
    }

    private void aHeldRowIsReleasedWhole() throws Exception {
        var key = bytes(768);
        var value = bytes(900_000);
        append(OutboxMessage.of("late", value).withKey(key), OutboxMessage.tombstone("late", key));
        awaitThat(
                () -> assertThat(relay.get("/quarantine").path("count").asInt()).isEqualTo(2));
        var rows = relay.get("/quarantine").path("rows");
        assertThat(rows.findValuesAsString("topic")).containsOnly("late");
        assertThat(rows.findValuesAsString("payload"))
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("application/octet-stream"),
                        second -> assertThat(second).isEqualTo("tombstone"));
        createTopic("late", Map.of());

        awaitThat(
                () -> assertThat(relay.get("/quarantine").path("count").asInt()).isZero());
        expect("late", key, value);
        expect("late", key, null);
        assertAllArriveOnce();
    }

    private void aTombstoneDeletesItsKeyAlsoAfterAResnapshot() throws Exception {
        var topic = "compacted";
        createTopic(
                topic,
                Map.of(
                        "cleanup.policy", "compact",
                        "segment.ms", "1",
                        "delete.retention.ms", "0",
                        "min.cleanable.dirty.ratio", "0"));
        var location = ParcelLocation.newBuilder().setCity("Bath").build();
        append(
                OutboxMessage.of(topic, "gone", location),
                OutboxMessage.of(topic, location), // refused, because it has no key
                OutboxMessage.of(topic, "kept", location),
                OutboxMessage.tombstone(topic, "gone"));
        awaitCompaction(topic);
        assertThat(relay.get("/quarantine").findValuesAsString("reason"))
                .singleElement()
                .asString()
                .startsWith("REFUSED_BY_BROKER");

        assertThat(relay.post("/relay/" + NAME, "{\"action\": \"resnapshot\"}")).isEqualTo(200);

        expected.values().forEach(records -> records.addAll(List.copyOf(records)));
        awaitThat(this::assertAllArriveOnce);
        awaitCompaction(topic);
    }

    /// Appends records until the topic is compacted, because the cleaner skips the active segment.
    private void awaitCompaction(String topic) {
        awaitThat(() -> {
            append(OutboxMessage.of(topic, "later", new byte[0]));
            assertThat(read(topic))
                    .map(record -> new String(record.key(), UTF_8))
                    .containsOnly("kept", "later");
        });
    }

    /// Publishes messages in each format, and with each kind of key and value.
    private void publish(int count) throws IOException {
        var publisher = application.getBean(ParcelPublisher.class);
        for (var i = 0; i < count; i++) {
            var move = new ParcelMoved("p-" + ++parcels, cityOf(parcels));
            var key = move.getParcel().getBytes(UTF_8);
            var binaryKey = bytes(parcels % 20);
            var value = bytes(parcels % 7 * 100);
            transactions().executeWithoutResult(_ -> {
                publisher.delivered(move.getParcel());
                publisher.moved(move.getParcel(), move.getCity());
                append(
                        OutboxMessage.of(REGISTERED, move.getParcel(), move),
                        OutboxMessage.of(RAW, value).withKey(binaryKey),
                        OutboxMessage.of(RAW, value));
            });
            expect(LOCATIONS, key, null);
            expect(
                    LOCATIONS,
                    key,
                    ParcelLocation.newBuilder().setCity(move.getCity()).build().toByteArray());
            expect(MOVES, key, Utils.toArray(move.toByteBuffer()));
            expect(REGISTERED, key, withRegistry.serialize(REGISTERED, move));
            expect(RAW, binaryKey, value);
            expect(RAW, null, value);
        }
    }

    /// Returns an empty city for some parcels, which Protobuf serializes as zero bytes.
    private static String cityOf(int parcel) {
        return parcel % 7 == 0 ? "" : "Köln " + parcel;
    }

    private byte[] bytes(int count) {
        var bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    private void append(OutboxMessage... messages) {
        transactions().executeWithoutResult(_ -> List.of(messages).forEach(application.getBean(Outbox.class)::append));
    }

    private TransactionTemplate transactions() {
        return application.getBean(TransactionTemplate.class);
    }

    private void expect(String topic, byte[] key, byte[] value) {
        expected.computeIfAbsent(topic, _ -> new ArrayList<>()).add(textOf(key, value));
    }

    private static String textOf(byte[] key, byte[] value) {
        var hex = HexFormat.of();
        return (key == null ? "null" : hex.formatHex(key)) + " " + (value == null ? "null" : hex.formatHex(value));
    }

    private void assertAllArriveOnce() {
        awaitRelay();
        expected.forEach((topic, records) -> assertThat(read(topic))
                .map(record -> textOf(record.key(), record.value()))
                .as(topic)
                .containsExactlyElementsOf(records));
    }

    /// Waits until the relay's `completeUpTo` shows that it has sent every row.
    private void awaitRelay() {
        var now = database.queryForObject("SELECT now()", Timestamp.class).toInstant();
        awaitThat(() -> {
            database.execute("SELECT pg_logical_emit_message(true, 'test', '')");
            assertThat(Instant.parse(
                            relay.get("/relay/" + NAME).path("completeUpTo").asString()))
                    .isAfter(now);
        });
    }

    private List<ConsumerRecord<byte[], byte[]>> read(String topic) {
        var settings = Map.<String, Object>of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "isolation.level",
                "read_committed",
                "fetch.max.wait.ms",
                10);
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            var partition = new TopicPartition(topic, 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(consumer.assignment());
            var records = new ArrayList<ConsumerRecord<byte[], byte[]>>();
            var end = consumer.endOffsets(consumer.assignment()).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(20)).forEach(records::add);
            }
            return records;
        }
    }

    /// Returns Apicurio's serializer, which writes the same framing as Confluent's.
    private static AvroKafkaSerializer<ParcelMoved> registrySerializer() {
        ClassSecurityValidator.setGlobal(ClassSecurityValidator.composite(
                ClassSecurityValidator.getGlobal(), type -> type == ParcelMoved.class));
        var registry = mock(RegistryClientFacade.class);
        when(registry.createSchema(any(), any(), any(), any(), any(), anyBoolean(), any(), any()))
                .thenReturn(RegistryVersionCoordinates.create(1L, (long) SCHEMA_ID, "default", "moves", "1"));
        var serializer = new AvroKafkaSerializer<ParcelMoved>(registry);
        serializer.configure(Map.of("apicurio.registry.auto-register", true), false);
        return serializer;
    }

    private void startApplication() {
        var serializer = OutboxSerializer.forTopics(List.of(REGISTERED), withRegistry, "application/avro");
        application = new SpringApplicationBuilder(TrackingApplication.class)
                .initializers((GenericApplicationContext context) ->
                        context.registerBean("registered", OutboxSerializer.class, () -> serializer))
                .run(
                        "--spring.kafka.bootstrap-servers=" + broker.bootstrapServers(),
                        "--spring.kafka.listener.auto-startup=false",
                        "--spring.datasource.url=" + TestDatabase.jdbcUrl(NAME),
                        "--spring.datasource.username=" + NAME,
                        "--spring.datasource.password=" + NAME);
    }

    private void startRelay() throws IOException {
        relay = new RelayProcess(NAME, broker.bootstrapServers(), directory.resolve("relay"));
    }

    private void createTopic(String name, Map<String, String> settings) throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic(name, 1, (short) 1).configs(settings)))
                    .all()
                    .get();
        }
    }

    /// Ignores exceptions, because the relay does not respond until it has started. That can take a minute.
    private static void awaitThat(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(5)).ignoreExceptions().untilAsserted(assertion);
    }
}
