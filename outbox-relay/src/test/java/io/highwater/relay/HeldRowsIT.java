package io.highwater.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.server.Broker;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.relay.quarantine.Decision;
import io.highwater.relay.source.BlockedComponent;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/// Tests the order of rows whose topic is missing or forbidden for a while.
@Tag("full")
class HeldRowsIT {
    @TempDir
    private static Path directory;

    private static OutboxDatabase server;
    private static Broker broker;
    private static Admin admin;

    private final String name = "held" + UUID.randomUUID().toString().substring(0, 8);
    private final String late = name + "_late";
    private final String quarantine = name + "_quarantine";
    private OutboxDatabase database;
    private BareRelay relay;

    @BeforeAll
    static void startServers() throws SQLException {
        server = OutboxDatabase.start();
        broker = Broker.start(BrokerConfig.of(Map.of(
                "listeners", "PLAINTEXT://localhost:0",
                "log.dirs", directory.resolve("broker").toString(),
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found", "true",
                "highwater.http.port", "-1")));
        admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
    }

    @AfterAll
    static void stopServers() {
        admin.close();
        broker.close();
        server.close();
    }

    @BeforeEach
    void createDatabase() throws Exception {
        database = server.another(name);
        create(name);
    }

    @AfterEach
    void stopRelay() {
        relay.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"exactly-once", "at-least-once"})
    void theRowsOfAMissingTopicGoFirstAlsoAfterRestarts(String delivery) throws Exception {
        start(delivery);
        insert(late, 1, 1500);
        insert(name, 1, 1);
        assertThat(payloadsOf(name)).containsExactly("1");
        Trial.awaitWaiting(relay, BlockedComponent.TOPIC, late, "does not exist");
        assertThat(relay.status().isStreaming()).isTrue();
        relay.close();

        create(late);
        insert(late, 1501, 1600);
        start(delivery);
        assertThat(payloadsOf(late)).isEqualTo(numbers(1600));
        relay.close();
        start(delivery);

        assertThat(payloadsOf(late)).isEqualTo(numbers(1600));
        assertThat(relay.status().link()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"exactly-once, WRITE", "at-least-once, ALL"})
    void theRowsOfAForbiddenTopicGoFirstByThemselves(String delivery, AclOperation denied) throws Exception {
        create(late);
        start(delivery);
        insert(late, 1, 1);
        assertThat(payloadsOf(late)).containsExactly("1");
        var acls = deny(late, denied);
        insert(late, 2, 5);
        insert(name, 1, 1);
        assertThat(payloadsOf(name)).containsExactly("1");
        Trial.awaitWaiting(relay, BlockedComponent.TOPIC, late, "may not write");

        admin.deleteAcls(acls.stream().map(AclBinding::toFilter).toList()).all().get();
        insert(late, 6, 9);
        Trial.await().until(() -> relay.status().link() == null);

        assertThat(payloadsOf(late)).isEqualTo(numbers(9));
        assertThat(relay.status().restarts()).isZero();
    }

    @Test
    void aBackfillDoesNotHoldARowTwice() throws Exception {
        start("exactly-once");
        insert(late, 1, 3);
        awaitComplete();
        relay.close();
        Trial.await()
                .ignoreExceptions()
                .until(() -> database.text("SELECT pg_drop_replication_slot('outbox_%s')".formatted(name)), _ -> true);
        // A new table version voids the proof of what was sent, so all rows are compared.
        database.execute("UPDATE outbox_event SET payload = payload");
        insert(late, 4, 4);
        database.execute("""
            INSERT INTO outbox_event (id, topic, message_key, type, source, payload)
            SELECT id, '%s', message_key, type, source, 'same id' FROM outbox_event WHERE payload = '1'\
            """.formatted(name));

        start("exactly-once");
        awaitComplete();
        create(late);
        Trial.await().until(() -> relay.status().link() == null);

        assertThat(relay.status().heals()).isOne();
        assertThat(payloadsOf(late)).isEqualTo(numbers(4));
        assertThat(payloadsOf(name)).containsExactly("same id");
    }

    @Test
    void rowsAreHeldInAQuarantineThatWasDeletedSinceTheStart() throws Exception {
        start("exactly-once");
        database.insert("not a topic", "alice", "{}");
        awaitComplete();
        relay.close();
        start("exactly-once");
        admin.deleteTopics(List.of(quarantine)).all().get();

        insert(late, 1, 9);
        awaitComplete();
        create(late);

        Trial.await().untilAsserted(() -> assertThat(payloadsOf(late)).isEqualTo(numbers(9)));
    }

    @Test
    void aDiscardedRowIsNeitherSentNorWaitedFor() throws Exception {
        start("exactly-once");
        database.insert(late + "_misspelt", "alice", "lost");
        insert(late, 1, 3);
        Trial.awaitWaiting(relay, BlockedComponent.TOPIC, late);

        discard("lost", "2");
        create(late);
        Trial.await().until(() -> relay.status().link() == null);

        assertThat(payloadsOf(late)).containsExactly("1", "3");
    }

    @Test
    void aRelayThatMayNotReadTheQuarantineWaitsForTheTopic() throws Exception {
        var _ = deny(quarantine, AclOperation.ALL);
        start("exactly-once");
        insert(late, 1, 3);
        Trial.awaitWaiting(relay, BlockedComponent.BROKER, late, "may not read the quarantine");

        create(late);

        assertThat(payloadsOf(late)).isEqualTo(numbers(3));
    }

    private void start(String delivery) {
        relay = BareRelay.start(
                broker.bootstrapServers(),
                directory.resolve(name),
                Map.of(
                        "relay.sources.%s.url".formatted(name),
                        database.url(),
                        "relay.delivery",
                        delivery,
                        "relay.quarantine-topic",
                        quarantine,
                        "relay.heartbeat-interval",
                        "100ms"));
        Trial.await().until(() -> relay.status().isStreaming());
    }

    private void insert(String topic, int first, int last) throws SQLException {
        database.execute("""
            INSERT INTO outbox_event (id, topic, message_key, type, source, payload)
            SELECT gen_random_uuid(), '%s', 'alice', 'T.v1', '/s', n FROM generate_series(%s, %s) n\
            """.formatted(topic, first, last));
    }

    private static List<String> numbers(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(Integer::toString).toList();
    }

    private static void create(String topic) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
    }

    private static List<AclBinding> deny(String topic, AclOperation operation) throws Exception {
        var resource = new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL);
        var acls = List.of(
                new AclBinding(
                        resource, new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.ALLOW)),
                new AclBinding(resource, new AccessControlEntry("User:*", "*", operation, AclPermissionType.DENY)));
        admin.createAcls(acls).all().get();
        return acls;
    }

    /// Writes the decisions that the quarantine's endpoint writes.
    private void discard(String... payloads) throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", broker.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            awaitComplete();
            for (var payload : payloads) {
                var row = "SELECT %%s FROM outbox_event WHERE payload = '%s'".formatted(payload);
                var decision = new Decision(
                        database.text(row.formatted("id")),
                        Decision.Action.DISCARD,
                        "not wanted",
                        "operator",
                        Instant.now(),
                        Instant.now(),
                        name,
                        database.text(row.formatted("topic")));
                producer.send(new ProducerRecord<>(
                                quarantine + "_decisions", JsonMapper.shared().writeValueAsString(decision)))
                        .get();
            }
        }
    }

    /// Returns the topic's payloads once every row is in its topic or in the quarantine.
    private List<String> payloadsOf(String topic) throws Exception {
        awaitComplete();
        var partition = new TopicPartition(topic, 0);
        try (var reader = new TopicReader(broker.bootstrapServers(), topic)) {
            reader.readTo(admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                    .partitionResult(partition)
                    .get()
                    .offset());
            return reader.payloads();
        }
    }

    private void awaitComplete() throws SQLException {
        var now = Instant.ofEpochMilli(database.count("SELECT ceil(extract(epoch FROM now()) * 1000)"));
        Trial.await().untilAsserted(() -> {
            database.execute("SELECT pg_logical_emit_message(true, 'test', '')");
            assertThat(relay.status().completeUpTo()).as("%s", relay.status()).isAfter(now);
        });
    }
}
