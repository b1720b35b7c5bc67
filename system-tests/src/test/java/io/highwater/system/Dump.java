package io.highwater.system;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;
import org.postgresql.PGConnection;

/// A snapshot of a database's rows, like `pg_dump --data-only`, which the bundled PostgreSQL lacks. It omits two tables
/// that idle services write; parked saga inputs, which would advance a saga during the test; and the outbox, because
/// the relay has its own restore tests.
record Dump(Platform platform, String database, Map<String, String> tables) {
    static Dump of(Platform platform, String database) throws SQLException, IOException {
        var names = platform.rows(
                database,
                "SELECT tablename FROM pg_tables WHERE schemaname = 'public' AND tablename !~ '^outbox|^inbox_position|^saga_route|^saga_input|^saga_answer|^saga_queued'");
        var tables = new TreeMap<String, String>();
        try (var connection = platform.database(database)) {
            connection.setAutoCommit(false);
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            for (var name : names) {
                var rows = new StringWriter();
                connection.unwrap(PGConnection.class).getCopyAPI().copyOut("COPY %s TO STDOUT".formatted(name), rows);
                tables.put(name, rows.toString());
            }
        }
        return new Dump(platform, database, tables);
    }

    void restore() throws SQLException, IOException {
        try (var connection = platform.database(database);
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("SET session_replication_role = replica");
            for (var table : tables.entrySet()) {
                statement.execute("DELETE FROM " + table.getKey());
                connection
                        .unwrap(PGConnection.class)
                        .getCopyAPI()
                        .copyIn("COPY %s FROM STDIN".formatted(table.getKey()), new StringReader(table.getValue()));
            }
            if (database.equals("sagas")) { // as described in docs/restore.md
                statement.execute("UPDATE saga_instance SET wake_at = now() + '1 hour' WHERE wake_at IS NOT NULL");
            }
            connection.commit();
        }
    }
}
