package io.highwater.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.relay.source.BlockedComponent;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests identifiers that need quoting, in a snapshot, the stream and a backfill.
@Tag("full")
class NamesIT {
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        loans      | loan-service | Order      | Outbox     | loan-service.Order
        a+b/c %ü?  | a.b, (c$)"d  | it's \\ ü? | it's, "x"  | "a.b, (c$)""d"."it's \\ ü?"
        quotes     | "a''b        | a``b"      | outbox_3   | \"""a''b"."a``b""\"
        capitals   | loans        | events     | outbox_2   | LOANS.EVENTS
        """)
    void rowsArrive(String name, String schema, String table, String publication, String setting) throws Exception {
        var database = server.another(name);
        rename(database, schema, table);
        database.execute("ALTER PUBLICATION outbox RENAME TO " + quoted(publication));
        trial.createTopic();
        trial.insert(database, "read");

        var relay = trial.relay(database, directory, Map.of("table", setting, "publication", publication));
        Trial.awaitWaiting(relay, BlockedComponent.OUTBOX, "GRANT USAGE");
        database.execute(relay.status().detail().replaceFirst(".*; run ", ""));
        assertThat(trial.sentBy(relay, database)).containsExactly("read");
        trial.insert(database, "streamed");
        assertThat(trial.sentBy(relay, database)).containsExactly("read", "streamed");
        database.execute("ALTER PUBLICATION %s SET (publish = 'insert')".formatted(quoted(publication)));
        trial.insert(database, "healed");

        assertThat(trial.sentBy(relay, database)).containsExactly("read", "streamed", "healed");
    }

    @Test
    void aRowArrivesThatWasWrittenWhileItsSchemaHadAnotherName() throws Exception {
        var database = server.another(trial.name());
        rename(database, "loans", "events");
        database.execute("GRANT USAGE ON SCHEMA loans TO relay");
        trial.createTopic();
        trial.insert(database, "before");
        var settings = Map.of("table", "loans.events");
        var first = trial.relay(database, directory, settings);
        assertThat(trial.sentBy(first, database)).containsExactly("before");

        database.execute("ALTER SCHEMA loans RENAME TO lending");
        trial.insert(database, "meanwhile");
        trial.stop(first, database);
        database.execute("ALTER SCHEMA lending RENAME TO loans");
        trial.insert(database, "after");

        assertThat(trial.sentBy(trial.relay(database, directory, settings), database))
                .containsExactly("before", "meanwhile", "after");
    }

    @Test
    void aNameThatDebeziumWouldMisreadIsRefused() throws SQLException {
        var database = server.another(trial.name());
        rename(database, "loans", "\"a\"");

        Trial.awaitWaiting(
                trial.relay(database, directory, Map.of("table", "loans." + quoted("\"a\""))),
                BlockedComponent.OUTBOX,
                "rename");
    }

    /// Renames the table, and creates a view with the usual name for inserts.
    private static void rename(OutboxDatabase database, String schema, String table) throws SQLException {
        database.execute("""
            CREATE SCHEMA %1$s; ALTER TABLE outbox_event SET SCHEMA %1$s; ALTER TABLE %1$s.outbox_event RENAME TO %2$s;
            CREATE VIEW outbox_event AS SELECT * FROM %1$s.%2$s\
            """.formatted(quoted(schema), quoted(table)));
    }

    private static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
