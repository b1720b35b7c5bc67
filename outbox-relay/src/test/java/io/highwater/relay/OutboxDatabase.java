package io.highwater.relay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.testing.Postgres;
import io.highwater.testing.TestServer;
import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/// A restartable PostgreSQL server with the outbox table of a service's migration. The table lacks the constraints
/// against invalid rows, because the relay must tolerate them.
final class OutboxDatabase implements AutoCloseable {
    private static final String[] TABLE = {
        """
        CREATE TABLE outbox_event (
            id uuid NOT NULL, topic text, message_key text, type text, source text, subject text, payload text,
            created_at timestamptz NOT NULL DEFAULT clock_timestamp(),
            traceparent text, tracestate text, correlation_id text, causation_id text,
            PRIMARY KEY (created_at, id)) PARTITION BY RANGE (created_at)\
        """,
        "CREATE TABLE outbox_event_default PARTITION OF outbox_event DEFAULT",
        """
        CREATE TABLE outbox_event_20000101 PARTITION OF outbox_event
            FOR VALUES FROM ('2000-01-01 00:00:00+00') TO ('2000-01-02 00:00:00+00')\
        """,
        "GRANT SELECT ON outbox_event TO relay"
    };

    private final TestServer postgres;
    private final String nameInUrl;

    private OutboxDatabase(TestServer postgres, String nameInUrl) {
        this.nameInUrl = nameInUrl;
        this.postgres = postgres;
    }

    static OutboxDatabase start() throws SQLException {
        return start(Postgres::start);
    }

    static OutboxDatabase start(Function<Map<String, String>, TestServer> server) throws SQLException {
        // The relay sees only flushed WAL, and by default the embedded server flushes five times a second.
        var settings = Map.of(
                "wal_level", "logical", "max_replication_slots", "20", "synchronous_commit", "on", "fsync", "off");
        var database = new OutboxDatabase(server.apply(settings), "postgres");
        database.execute("CREATE ROLE relay LOGIN REPLICATION PASSWORD 'relay'");
        database.createTable();
        return database;
    }

    /// Creates another database on this server, with a published outbox.
    OutboxDatabase another(String name) throws SQLException {
        execute("CREATE DATABASE \"%s\"".formatted(name));
        var other = new OutboxDatabase(postgres, URLEncoder.encode(name, UTF_8));
        other.createTable();
        other.publish();
        return other;
    }

    void createTable() throws SQLException {
        execute(String.join(";", TABLE));
    }

    String host() {
        return postgres.host();
    }

    int port() {
        return postgres.port();
    }

    String url() {
        return Postgres.jdbcUrl(postgres, nameInUrl);
    }

    void publish() throws SQLException {
        execute("CREATE PUBLICATION outbox FOR TABLE outbox_event"
                + " WITH (publish = 'insert', publish_via_partition_root = true)");
    }

    void stop() {
        postgres.stop();
    }

    void startAgain() {
        postgres.startAgain();
    }

    /// Writes one row, as a service does.
    void insert(String topic, String key, String payload) throws SQLException {
        try (var connection = connect()) {
            insert(connection, topic, key, payload);
        }
    }

    static void insert(Connection connection, String topic, String key, String payload) throws SQLException {
        var row = "INSERT INTO outbox_event (id, topic, message_key, type, source, subject, payload, traceparent,"
                + " correlation_id) VALUES (?, ?, ?, 'OrderPlaced.v1', '/order-service', 'o-1', ?,"
                + " '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', 'o-1')";
        try (var statement = connection.prepareStatement(row)) {
            statement.setObject(1, UUID.randomUUID());
            statement.setString(2, topic);
            statement.setString(3, key);
            statement.setString(4, payload);
            statement.executeUpdate();
        }
    }

    /// Makes PostgreSQL remove WAL that the slot needs. The slot must be inactive.
    void loseSlot(String slot) throws SQLException {
        execute("ALTER SYSTEM SET max_slot_wal_keep_size = 0");
        execute("SELECT pg_reload_conf()");
        var lost = "SELECT count(*) FROM pg_replication_slots WHERE wal_status = 'lost' AND slot_name = '" + slot + "'";
        while (count(lost) == 0) {
            execute("SELECT pg_logical_emit_message(false, 'fills', 'a segment'), pg_switch_wal()");
            execute("CHECKPOINT");
        }
        execute("ALTER SYSTEM RESET max_slot_wal_keep_size");
        execute("SELECT pg_reload_conf()");
    }

    void execute(String sql) throws SQLException {
        try (var connection = connect();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    String text(String query) throws SQLException {
        try (var connection = connect();
                var statement = connection.createStatement();
                var result = statement.executeQuery(query)) {
            result.next();
            return result.getString(1);
        }
    }

    long count(String query) throws SQLException {
        try (var connection = connect()) {
            return count(connection, query);
        }
    }

    static long count(Connection connection, String query) throws SQLException {
        try (var statement = connection.createStatement();
                var result = statement.executeQuery(query)) {
            result.next();
            return result.getLong(1);
        }
    }

    /// Connects as superuser.
    Connection connect() throws SQLException {
        return DriverManager.getConnection(url(), Postgres.SUPERUSER, Postgres.SUPERUSER);
    }

    @Override
    public void close() {
        postgres.close();
    }
}
