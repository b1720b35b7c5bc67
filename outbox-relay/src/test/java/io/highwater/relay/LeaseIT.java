package io.highwater.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.relay.source.BlockedComponent;
import io.highwater.relay.source.Relays;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests two relays that compete for one source or one source name.
@Tag("full")
class LeaseIT {
    @AutoClose
    private static OutboxDatabase server;

    private final Trial trial = new Trial();

    @TempDir
    private Path directory;

    @BeforeAll
    static void startServer() throws SQLException {
        server = OutboxDatabase.start();
    }

    @AfterEach
    void stopRelays() {
        trial.close();
    }

    /// A row in the middle has a missing topic, which pauses the snapshot there.
    @Test
    void aStandbyWaitsDuringASnapshotAndThenFinishesIt() throws Exception {
        var database = server.another(trial.name());
        var rows = "INSERT INTO outbox_event (id, topic, message_key, type, source, payload)"
                + " SELECT gen_random_uuid(), '%s', n, 'T.v1', '/s', n FROM generate_series(%s, %s) n";
        try (var late = new Trial()) {
            trial.createTopic();
            database.execute(rows.formatted(trial.name(), 1, 3000));
            late.insert(database, "late");
            database.execute(rows.formatted(trial.name(), 3001, 8000));
            var first = trial.relay(database, directory);
            Trial.awaitWaiting(first, BlockedComponent.TOPIC, late.name());

            var standby = trial.relay(database, directory.resolve("standby"));
            Trial.awaitWaiting(standby, BlockedComponent.STANDBY, "another relay");
            assertThat(first.status().restarts()).isZero();
            first.act(Relays.Action.PAUSE);
            Trial.awaitWaiting(standby, BlockedComponent.TOPIC, late.name());
            late.createTopic();

            assertThat(trial.sentBy(standby, database)).hasSize(8000).doesNotHaveDuplicates();
        }
    }

    @Test
    void aRelayThatHasLostItsLeaseSendsNothingUntilItHasItAgain() throws Exception {
        var database = server.another(trial.name());
        trial.createTopic();
        var relay = trial.relay(database, directory);
        assertThat(trial.sentBy(relay, database)).isEmpty();

        try (var other = database.connect();
                var statement = other.createStatement()) {
            statement.execute(
                    "SELECT pg_terminate_backend(pid), pg_advisory_lock(classid::bigint << 32 | objid::bigint) FROM"
                            + " pg_locks JOIN pg_database d ON d.oid = database WHERE locktype = 'advisory' AND datname ="
                            + " current_database()");
            trial.insert(database, "held");
            Trial.awaitWaiting(relay, BlockedComponent.STANDBY, "another relay");
            assertThat(relay.status().sent()).isZero();
        }

        assertThat(trial.sentBy(relay, database)).containsExactly("held");
    }

    @Test
    void aSecondServerGetsANameOnlyFromAnOperator() throws Exception {
        var database = server.another(trial.name());
        trial.createTopic();
        var first = trial.relay(database, directory);
        trial.insert(database, "one");
        assertThat(trial.sentBy(first, database)).containsExactly("one");

        try (var otherServer = OutboxDatabase.start()) {
            var other = otherServer.another(trial.name());
            trial.insert(other, "other");
            var second = trial.relay(other, directory.resolve("second"));
            Trial.awaitWaiting(second, BlockedComponent.CONFLICT, "another name", "resnapshot");
            assertThat(trial.sentBy(first, database)).containsExactly("one");
            assertThat(first.status().restarts()).isZero();

            first.close();
            second.act(Relays.Action.RESNAPSHOT);
            assertThat(trial.sentBy(second, other)).containsExactly("one", "other");
            Trial.awaitWaiting(trial.relay(database, directory), BlockedComponent.CONFLICT, "another name");
            assertThat(trial.sentBy(second, other)).containsExactly("one", "other");
            second.close();
        }
    }

    @Test
    void anotherDatabaseOfTheServerGetsNeitherTheSlotNorTheName() throws Exception {
        var database = server.another(trial.name());
        var other = server.another(trial.name() + "_other");
        trial.createTopic();
        var first = trial.relay(database, directory);
        assertThat(trial.sentBy(first, database)).isEmpty();
        trial.stop(first, database);

        Trial.awaitWaiting(
                trial.relay(other, directory.resolve("b")),
                BlockedComponent.CONFLICT,
                "belongs to database " + trial.name());
        Trial.awaitWaiting(
                trial.relay(other, directory.resolve("c"), Map.of("slot", "own")),
                BlockedComponent.CONFLICT,
                "another name");
    }
}
