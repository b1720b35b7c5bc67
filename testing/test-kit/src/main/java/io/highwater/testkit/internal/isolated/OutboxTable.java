package io.highwater.testkit.internal.isolated;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import org.postgresql.Driver;

/// The outbox of the database under test. The kit only reads it.
///
/// Thread-safety: none.
final class OutboxTable implements AutoCloseable {
    /// The name prefix of the replication slots that the kit creates.
    static final String SLOT_PREFIX = "highwater_test_kit_";

    private final String jdbcUrl;
    private final String user;
    private final String password;
    private final Connection connection;

    OutboxTable(String jdbcUrl, String user, String password) {
        this.jdbcUrl = jdbcUrl;
        this.user = user;
        this.password = password;
        var login = new Properties();
        login.setProperty("user", user);
        login.setProperty("password", password);
        try {
            var opened = new Driver().connect(jdbcUrl, login);
            if (opened == null) {
                throw new IllegalStateException("The relay needs a URL that starts with jdbc:postgresql:");
            }
            connection = opened;
        } catch (SQLException failed) {
            throw new IllegalStateException(
                    "The relay cannot connect to the database as '%s': %s".formatted(user, failed.getMessage()),
                    failed);
        }
    }

    /// Returns the relay's source settings for this database, without their prefix.
    Map<String, String> sourceSettings() {
        var outbox = published();
        return Map.of(
                "url",
                jdbcUrl,
                "user",
                user,
                "password",
                password,
                "table",
                outbox.getKey(),
                "publication",
                outbox.getValue());
    }

    /// Finds the outbox table by its columns, and returns it with its publication; the default names if none.
    private Map.Entry<String, String> published() {
        var outboxes = query("""
            SELECT format('%I.%I', schemaname, tablename),
                (array_agg(pubname ORDER BY pubname <> 'outbox', pubname))[1]
            FROM pg_publication_tables JOIN pg_namespace n ON nspname = schemaname
                JOIN pg_class t ON relnamespace = n.oid AND relname = tablename
            WHERE NOT relispartition
                AND ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = t.oid) @> '{topic,message_key,source,type}'
                AND EXISTS (SELECT FROM pg_attribute WHERE attrelid = t.oid AND attname = 'created_at')
            GROUP BY schemaname, tablename
            ORDER BY schemaname <> current_schema(), bool_and(pubname <> 'outbox') FETCH FIRST ROW WITH TIES\
            """);
        if (outboxes.size() > 1) {
            throw new IllegalStateException("The database has the outboxes %s: choose one with currentSchema in its URL"
                    .formatted(outboxes.keySet()));
        }
        return outboxes.entrySet().stream().findFirst().orElse(Map.entry("public.outbox_event", "outbox"));
    }

    /// Returns the topic of every committed row by id. Uses JSON, because the table may lack `binary_topic`.
    Map<String, String> topicsById() {
        return query("SELECT id, coalesce(topic, to_jsonb(o) ->> 'binary_topic', '') FROM %s o"
                .formatted(published().getKey()));
    }

    /// Drops the kit's inactive slots in this database. This includes the slots of a killed JVM, which would retain
    /// the write-ahead log forever.
    void dropUnusedSlots() {
        query("SELECT slot_name, pg_drop_replication_slot(slot_name) FROM pg_replication_slots"
                + " WHERE database = current_database() AND NOT active AND starts_with(slot_name, '%s')"
                        .formatted(SLOT_PREFIX));
    }

    /// Terminates the backend that may still hold the slot of a stopped relay.
    void release(String slot) {
        query("SELECT slot_name, pg_terminate_backend(active_pid, 5000) FROM pg_replication_slots"
                + " WHERE active AND slot_name = '%s'".formatted(slot));
    }

    private Map<String, String> query(String twoColumns) {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(twoColumns)) {
            var found = new LinkedHashMap<String, String>();
            while (rows.next()) {
                found.put(rows.getString(1), rows.getString(2));
            }
            return found;
        } catch (SQLException failed) {
            throw new IllegalStateException("The test kit cannot query the database: " + failed.getMessage(), failed);
        }
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException failed) {
            throw new IllegalStateException("The test kit cannot close its connection: " + failed.getMessage(), failed);
        }
    }
}
