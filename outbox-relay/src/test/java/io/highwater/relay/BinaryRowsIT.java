package io.highwater.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.relay.source.BlockedComponent;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the relay's own queries on the columns of binary rows. The example `other-systems` tests them end to end.
@Tag("full")
class BinaryRowsIT {
    @AutoClose
    private static OutboxDatabase server;

    @AutoClose
    private final Trial trial = new Trial();

    private OutboxDatabase database;

    @TempDir
    private static Path directory;

    @BeforeAll
    static void startServer() throws SQLException {
        server = OutboxDatabase.start();
    }

    @BeforeEach
    void create() throws Exception {
        database = server.another(trial.name());
        database.execute(
                "ALTER TABLE outbox_event ADD binary_topic text, ADD binary_key text, ADD binary_content_type text");
        trial.createTopic();
    }

    @Test
    void aBackfilledRowIsFollowedByTheLaterRowsOfItsKeyInEitherForm() throws Exception {
        var relay = trial.relay(database, directory);
        trial.insert(database, "expired");
        assertThat(trial.sentBy(relay, database)).containsExactly("expired");
        trial.deleteRecordsBefore(1);
        trial.insert(database, "later text");
        database.execute(binaryRow("binary_key", "'AP8='", "later bytes", "now()"));
        database.execute(binaryRow("binary_key", "NULL", "later without a key", "now()"));
        assertThat(trial.sentBy(relay, database)).hasSize(3);
        trial.stop(relay, database);
        var before = "(SELECT created_at + '1 microsecond' FROM outbox_event WHERE payload = 'expired')";

        database.execute("DROP PUBLICATION outbox");
        database.execute(binaryRow("message_key", "'alice'", "missed text", before));
        database.execute(binaryRow("binary_key", "'AP8='", "missed bytes", before));
        database.execute(binaryRow("binary_key", "NULL", "missed without a key", before));
        database.publish();

        assertThat(trial.sentBy(trial.relay(database, directory), database))
                .containsSubsequence("missed text", "later text")
                .containsSubsequence("missed bytes", "later bytes")
                .containsOnlyOnce("missed without a key", "later without a key");
    }

    @Test
    void aColumnListMayLackAllOfTheirColumnsButNotOnlyTheKey() throws Exception {
        var publish = "ALTER PUBLICATION outbox SET TABLE outbox_event (id, topic, message_key, type, source, subject,"
                + " payload, created_at, traceparent, tracestate, correlation_id, causation_id%s)";
        database.execute(publish.formatted(", binary_topic, binary_content_type"));
        trial.insert(database, "json");
        var relay = trial.relay(database, directory);
        Trial.awaitWaiting(relay, BlockedComponent.OUTBOX, "column list");

        database.execute(publish.formatted(""));

        assertThat(trial.sentBy(relay, database)).containsExactly("json");
    }

    private String binaryRow(String keyColumn, String key, String text, String createdAt) {
        return """
            INSERT INTO outbox_event (id, binary_topic, %s, type, source, binary_content_type, payload, created_at)
            VALUES (gen_random_uuid(), '%s', %s, 'T.v1', '/s', 'text/plain', encode('%s', 'base64'), %s)\
            """.formatted(keyColumn, trial.name(), key, text, createdAt);
    }
}
