package io.highwater.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.relay.source.BlockedComponent;
import io.highwater.testing.TestBroker;
import io.highwater.testing.internal.server.EmbeddedPostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.util.FileSystemUtils;

/// Tests database restores under a stored offset. Uses embedded servers, because their files are copied.
@Tag("full")
class RestoreIT {
    private final Trial trial = new Trial();

    @TempDir
    private Path directory;

    private OutboxDatabase database;
    private BareRelay relay;

    @BeforeEach
    void sendOneRow() throws Exception {
        database = newServer();
        trial.createTopic();
        trial.insert(database, "first");
        assertThat(sentByNextRelay()).containsExactly("first");
    }

    @AfterEach
    void stop() {
        trial.close();
        database.close();
    }

    @ParameterizedTest
    @CsvSource({"0, true", "2000, true", "2000, false"})
    void rowsAfterARestoreArriveHoweverFarTheLogHasGrown(int transactions, boolean hasSlot) throws Exception {
        var data = dataOf(database);
        database.stop();
        copy(data, directory.resolve("backup"));
        database.startAgain();
        work(500);
        trial.insert(database, "undone");
        assertThat(sentByNextRelay()).containsExactly("first", "undone");
        assertThat(relay.status().heals()).isZero();

        database.stop();
        copy(directory.resolve("backup"), data);
        database.startAgain();
        if (!hasSlot) {
            dropSlot();
        }
        trial.insert(database, "restored");
        work(transactions);
        trial.insert(database, "later");

        assertThat(sentByNextRelay()).containsExactly("first", "undone", "restored", "later");
        assertThat(relay.status().heals()).isOne();
    }

    /// PostgreSQL persists a slot's position only periodically.
    @Test
    void aSlotThatFellBackInARestartIsNoRestore() throws Exception {
        database.execute("SELECT pg_copy_logical_replication_slot('%s', 'saved')".formatted(trial.slot()));
        work(500);
        trial.insert(database, "second");
        assertThat(sentByNextRelay()).hasSize(2);
        dropSlot();
        database.execute("SELECT pg_copy_logical_replication_slot('saved', '%s')".formatted(trial.slot()));
        database.stop();
        database.startAgain();
        trial.insert(database, "third");

        assertThat(sentByNextRelay()).containsExactly("first", "second", "third");
        assertThat(relay.status().heals()).isZero();
    }

    @Test
    void aPositionWithinATransactionIsNoRestore() throws Exception {
        database.execute("""
            INSERT INTO outbox_event (id, topic, message_key, type, source, payload)
            SELECT gen_random_uuid(), '%s', n, 'T.v1', '/s', n FROM generate_series(1, 6000) n\
            """.formatted(trial.name()));
        var inTheMiddle = trial.standStillAfter(2000);
        relay = trial.relay(database, directory);
        inTheMiddle.get(1, TimeUnit.MINUTES);
        trial.stop(relay, database);

        assertThat(sentByNextRelay()).hasSize(6001).doesNotHaveDuplicates();
        assertThat(relay.status().heals()).isZero();
    }

    @Test
    void aDumpOnANewServerRepeatsNoRow() throws Exception {
        var dump = database.text("SELECT json_agg(o) FROM outbox_event o");
        database.close();
        database = newServer();
        database.execute("INSERT INTO outbox_event SELECT * FROM json_populate_recordset(NULL::outbox_event, '%s')"
                .formatted(dump));
        trial.insert(database, "second");

        assertThat(sentByNextRelay()).containsExactly("first", "second");
    }

    @Test
    void theRelayOfACopyThatRunsBesideItsOriginalIsRefused() throws Exception {
        try (var clone = newServer()) {
            var from = dataOf(database);
            var to = dataOf(clone);
            database.stop();
            clone.stop();
            copy(from, to);
            database.startAgain();
            clone.startAgain();
            relay = trial.relay(database, directory);
            assertThat(trial.sentBy(relay, database)).containsExactly("first");

            Trial.awaitWaiting(trial.relay(clone, directory.resolve("clone")), BlockedComponent.CONFLICT, "a copy");

            assertThat(trial.sentBy(relay, database)).containsExactly("first");
            assertThat(relay.status().restarts()).isZero();
        }
    }

    /// The newer row has the older transaction id, so only that row is proven to be sent.
    @Test
    void aRowThatTheTopicHasDroppedDoesNotBecomeTheLastOfItsKey() throws Exception {
        try (var early = database.connect();
                var open = database.connect()) {
            for (var connection : List.of(early, open)) {
                connection.setAutoCommit(false);
                OutboxDatabase.count(connection, "SELECT txid_current()");
            }
            trial.insert(database, "old-price");
            OutboxDatabase.insert(early, trial.name(), "alice", "new-price");
            early.commit();
            database.insert(trial.name(), "bob", "other");
            assertThat(sentByNextRelay()).hasSize(4);
        }
        try (var reader = new TopicReader(TestBroker.bootstrapServers(), trial.name())) {
            trial.deleteRecordsBefore(
                    reader.readUntil(List.of("new-price")).get(2).offset());
        }
        dropSlot();

        assertThat(sentByNextRelay()).containsExactly("new-price", "other", "old-price", "new-price");
    }

    private List<String> sentByNextRelay() throws Exception {
        relay = trial.relay(database, directory);
        var sent = trial.sentBy(relay, database);
        trial.stop(relay, database);
        return sent;
    }

    private void dropSlot() throws SQLException {
        database.execute("SELECT pg_drop_replication_slot('%s')".formatted(trial.slot()));
    }

    private void work(int transactions) throws SQLException {
        database.execute("""
            DO $$ BEGIN FOR n IN 1..%s LOOP
                PERFORM pg_logical_emit_message(true, 'work', repeat('x', 1000)); COMMIT;
            END LOOP; END $$\
            """.formatted(transactions));
    }

    private static OutboxDatabase newServer() throws SQLException {
        var server = OutboxDatabase.start(EmbeddedPostgresServer::start);
        server.publish();
        return server;
    }

    private static Path dataOf(OutboxDatabase server) throws SQLException {
        return Path.of(server.text("SHOW data_directory"));
    }

    private static void copy(Path from, Path to) throws IOException {
        FileSystemUtils.deleteRecursively(to);
        try (var files = Files.walk(from)) {
            for (var file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }
}
