package io.highwater.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.relay.source.BlockedComponent;
import io.highwater.testing.TestBroker;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests outbox tables to which an application has added its own columns and policies.
@Tag("full")
class ExtendedTableIT {
    @AutoClose
    private static OutboxDatabase server;

    private final Trial trial = new Trial();
    private OutboxDatabase database;

    @TempDir
    private Path directory;

    @BeforeAll
    static void startServer() throws SQLException {
        server = OutboxDatabase.start();
    }

    @BeforeEach
    void create() throws Exception {
        database = server.another(trial.name());
        trial.createTopic();
    }

    @AfterEach
    void stopRelays() {
        trial.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"text NOT NULL DEFAULT '{\"own\": 1}'", "jsonb DEFAULT jsonb_build_object('own', 1)"})
    void itsColumnHeadersIsNotSent(String definition) throws Exception {
        database.execute("ALTER TABLE outbox_event ADD headers " + definition);
        trial.insert(database, "read");

        assertReadsAndStreams(trial.relay(database, directory));

        try (var reader = new TopicReader(TestBroker.bootstrapServers(), trial.name())) {
            assertThat(reader.readUntil(List.of("streamed")))
                    .map(TopicReader::headers)
                    .noneMatch(headers -> headers.containsKey("own"));
        }
    }

    @Test
    void aColumnListAndAPolicyPassOnceTheyHideNothing() throws Exception {
        var publish = "ALTER PUBLICATION outbox SET TABLE outbox_event (id, topic, message_key, type, source, subject,"
                + " created_at, traceparent, tracestate, correlation_id, causation_id%s)";
        database.execute("ALTER TABLE outbox_event ADD author text, ADD headers jsonb, ENABLE ROW LEVEL SECURITY");
        database.execute("CREATE POLICY authors ON outbox_event USING (author = current_user)");
        database.execute(publish.formatted(""));
        trial.insert(database, "read");
        var relay = trial.relay(database, directory);

        Trial.awaitWaiting(relay, BlockedComponent.OUTBOX, "column list");
        database.execute(publish.formatted(", payload"));
        Trial.awaitWaiting(relay, BlockedComponent.OUTBOX, "row-level security");
        database.execute("CREATE POLICY relay ON outbox_event FOR SELECT TO relay USING (true)");

        assertReadsAndStreams(relay);
    }

    private void assertReadsAndStreams(BareRelay relay) throws Exception {
        assertThat(trial.sentBy(relay, database)).containsExactly("read");
        trial.insert(database, "streamed");
        assertThat(trial.sentBy(relay, database)).containsExactly("read", "streamed");
    }
}
