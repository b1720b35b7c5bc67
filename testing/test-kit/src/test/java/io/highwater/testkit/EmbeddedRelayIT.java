package io.highwater.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.testing.Postgres;
import io.highwater.testing.TestDatabase;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

@HighwaterTest(topics = "loans")
@Tag("full")
class EmbeddedRelayIT {
    private static final String URL = TestDatabase.jdbcUrl("postgres");

    /// Covers several cases in one test, because starting a relay takes seconds.
    @Test
    void eachMissingPrerequisiteIsOneSentenceAndThenRowsAreRelayedOnce(EmbeddedBroker broker) throws Exception {
        var login = new PGSimpleDataSource();
        login.setURL(URL);
        login.setUser("stranger");
        login.setPassword("secret");
        execute("CREATE ROLE stranger LOGIN PASSWORD 'secret'");
        assertRefused(broker, login, "table public.outbox_event does not exist in database postgres");
        execute("""
            CREATE TABLE outbox_event (
                id uuid DEFAULT gen_random_uuid(), topic text, message_key text DEFAULT 'dune', type text,
                source text DEFAULT '/library', payload text DEFAULT '{}',
                created_at timestamptz DEFAULT clock_timestamp(), PRIMARY KEY (created_at, id))
                PARTITION BY RANGE (created_at);
            CREATE TABLE outbox_event_default PARTITION OF outbox_event DEFAULT;
            INSERT INTO outbox_event (topic, type) VALUES ('loans', 'BookBought.v1')
            """);
        assertRefused(broker, login, "publication outbox does not exist; run CREATE PUBLICATION outbox FOR TABLE");
        execute("CREATE PUBLICATION outbox FOR TABLE outbox_event");
        assertRefused(broker, login, "publication outbox does not publish the inserts of table public.outbox_event");
        execute("ALTER PUBLICATION outbox SET (publish_via_partition_root = true)");
        assertRefused(broker, login, "run GRANT SELECT ON public.outbox_event TO stranger");
        execute("GRANT SELECT ON outbox_event TO stranger");
        assertRefused(broker, login, "run ALTER ROLE stranger REPLICATION");
        assertRefused(broker, login, "GRANT rds_replication TO stranger");
        execute("ALTER ROLE stranger REPLICATION");
        // Of two outboxes, the relay reads the one in the publication outbox.
        execute("CREATE TABLE fee_event (LIKE outbox_event); CREATE PUBLICATION fees FOR TABLE fee_event");

        try (var _ = broker.startRelay(login)) {
            var loans = broker.published("loans");
            assertThat(loans.records()).extracting(PublishedRecord::type).containsExactly("BookBought.v1");
            broker.reset();

            var fault = broker.faults().onApi("EndTxn").times(1).loseResponse();
            execute("INSERT INTO outbox_event (topic, type) VALUES ('loans', 'BookLent.v1')");
            loans.awaitTypes("BookLent.v1");
            fault.awaitHits(1);

            execute("INSERT INTO outbox_event (topic, type) VALUES ('loans', 'BookLost.v1'), ('no topic', 'Odd.v1')");
            assertThatThrownBy(loans.ofType("BookLost.v1")::assertNone)
                    .as("a row that is committed counts, even if it is not relayed yet")
                    .hasMessageContaining("but found 1")
                    .hasMessageContaining("hw_reason=INVALID_TOPIC");

            execute("""
                ALTER TABLE outbox_event ADD headers text, ADD binary_topic text, ADD binary_key text,
                    ADD binary_content_type text;
                INSERT INTO outbox_event (binary_topic, message_key, binary_key, type, payload, binary_content_type, headers)
                VALUES ('loans', NULL, 'AP8=', 'java.lang.Long', 'AP/+', 'application/avro', '{"id": {"base64": "/w=="}}'),
                    ('loans', NULL, 'AP8=', 'io.highwater.tombstone', '', NULL, NULL)
                """);
            var binary = loans.withKeyBytes(new byte[] {0, -1}).await(2);
            assertThat(binary).extracting(PublishedRecord::isTombstone).containsExactly(false, true);
            var first = loans.ofType(Long.class).awaitOne();
            assertThat(first.valueBytes().orElseThrow()).containsExactly(0, -1, -2);
            assertThat(first.headerBytes("id").orElseThrow()).containsExactly(-1);
            assertThat(first.toString()).endsWith("key=0x00ff type=java.lang.Long value=0x00fffe id=0xff");

            aRowWhoseRecordIsGoneIsNotWaitedFor(broker);
        }

        try (var connection = connect();
                var slots = connection.createStatement().executeQuery("SELECT * FROM pg_replication_slots")) {
            assertThat(slots.next()).as("a slot is left").isFalse();
        }
    }

    /// Simulates compaction by deleting the record before the kit has read it.
    private static void aRowWhoseRecordIsGoneIsNotWaitedFor(EmbeddedBroker broker) throws Exception {
        var partition = new TopicPartition("shelves", 0);
        try (var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic("shelves", 1, (short) 1)))
                    .all()
                    .get();
            execute("INSERT INTO outbox_event (topic, type) VALUES ('shelves', 'BookMoved.v1')");
            // The broker rejects the deletion until it has the record and its commit marker.
            await().atMost(Duration.ofSeconds(30))
                    .ignoreExceptions()
                    .untilAsserted(() -> admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(2)))
                            .all()
                            .get());
        }

        broker.published("shelves").assertNone();
    }

    private static void assertRefused(EmbeddedBroker broker, PGSimpleDataSource login, String reason) {
        assertThatThrownBy(() -> broker.startRelay(login))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining(reason);
    }

    private static void execute(String sql) throws SQLException {
        try (var connection = connect();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static Connection connect() throws SQLException {
        return DriverManager.getConnection(URL, Postgres.SUPERUSER, Postgres.SUPERUSER);
    }
}
