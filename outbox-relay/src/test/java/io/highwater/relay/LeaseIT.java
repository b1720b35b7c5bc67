package io.highwater.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.relay.source.BlockedComponent;
import io.highwater.relay.source.SourceStatus;
import io.highwater.relay.supervision.Relays;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests two relays that compete for one source or one source name.
@Tag("full")
class LeaseIT {
    /// Counts the locks that the outbox library's cleanup looks for.
    private static final String VOUCHERS = """
        SELECT count(*) FROM pg_locks JOIN pg_database d ON d.oid = database
        WHERE datname = current_database() AND classid = x'73656e74'::int AND objid = 'outbox_event'::regclass\
        """;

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

    @Test
    void aStandbyWaitsDuringASnapshotAndThenFinishesIt() throws Exception {
        var database = server.another(trial.name());
        trial.createTopic();
        database.execute("""
            INSERT INTO outbox_event (id, topic, message_key, type, source, payload)
            SELECT gen_random_uuid(), '%s', n, 'T.v1', '/s', n FROM generate_series(1, 8000) n\
            """.formatted(trial.name()));
        var inTheMiddle = trial.standStillAfter(3000);
        var first = trial.relay(database, directory);
        inTheMiddle.get(1, TimeUnit.MINUTES);

        var standby = trial.relay(database, directory.resolve("standby"));
        Trial.awaitWaiting(standby, BlockedComponent.STANDBY, "another relay");
        assertThat(first.status().restarts()).isZero();
        assertThat(database.count(VOUCHERS))
                .as("the cleanup must keep the rows")
                .isZero();
        first.act(Relays.Action.PAUSE);

        assertThat(trial.sentBy(standby, database)).hasSize(8000).doesNotHaveDuplicates();
        assertThat(database.count(VOUCHERS)).isOne();
        standby.act(Relays.Action.PAUSE);
        Trial.await().until(() -> database.count(VOUCHERS) == 0);
    }

    @Test
    void aPauseOutlastsARestartAndAResnapshotAndShowsItsLag() throws Exception {
        var database = server.another(trial.name());
        trial.createTopic();
        var before = trial.relay(database, directory);
        trial.insert(database, "first");
        assertThat(trial.sentBy(before, database)).containsExactly("first");
        before.act(Relays.Action.PAUSE);
        trial.stop(before, database);

        var relay = trial.relay(database, directory);
        Trial.await().during(Duration.ofMillis(1500)).until(() -> relay.status().lagSeconds() == 0);
        trial.insert(database, "second");
        Trial.await().until(() -> relay.status().lagSeconds() >= 1);
        relay.act(Relays.Action.RESNAPSHOT);
        Trial.await().until(() -> Files.size(directory.resolve(trial.name() + ".position")) == 0);

        assertThat(relay.status()).returns("HALTED", SourceStatus::state).returns(0L, SourceStatus::sent);
        relay.act(Relays.Action.RESUME);
        assertThat(trial.sentBy(relay, database)).containsExactly("first", "first", "second");
        trial.stop(relay, database);
        assertThat(trial.sentBy(trial.relay(database, directory), database)).hasSize(3);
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
                            + " pg_locks JOIN pg_database d ON d.oid = database WHERE objsubid = 1 AND datname ="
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
