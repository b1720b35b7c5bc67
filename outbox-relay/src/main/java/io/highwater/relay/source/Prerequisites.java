package io.highwater.relay.source;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What a database must have before the relay can read its outbox. Each missing thing is one sentence with its remedy.
public record Prerequisites(Source source, Connection connection) {
    /// Debezium also ignores the case.
    private static final String TABLE = " FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace"
            + " WHERE lower(n.nspname || '.' || c.relname) = lower(?)";

    /// @param hasSlot whether the relay can continue in the write-ahead log; otherwise it starts by reading the table
    public Optional<String> firstMissing(boolean hasSlot) throws SQLException {
        var table = source.table();
        var publication = source.publication();
        if (!exists("SELECT 1 WHERE current_setting('wal_level') = 'logical'")) {
            return Optional.of("PostgreSQL runs without wal_level=logical; set it and restart the server");
        }
        if (!exists("SELECT 1" + TABLE, table)) {
            return Optional.of("table %s does not exist in database %s; the application creates it at its first start"
                    .formatted(table, source.database()));
        }
        var others = texts(
                "SELECT pubname FROM pg_publication_tables WHERE lower(schemaname || '.' || tablename) = lower(?)",
                table);
        if (!others.isEmpty() && !others.contains(publication)) {
            return Optional.of("table %s is not in publication %s; set highwater.relay.sources.%s.publication to %s"
                    .formatted(table, publication, source.name(), String.join(" or ", others)));
        }
        if (!exists("SELECT 1 FROM pg_publication WHERE pubname = ?", publication)) {
            return Optional.of(("publication %s does not exist; run CREATE PUBLICATION %s FOR TABLE %s"
                            + " WITH (publish = 'insert', publish_via_partition_root = true)")
                    .formatted(publication, publication, table));
        }
        if (!exists(
                "SELECT 1 FROM pg_publication_tables JOIN pg_publication USING (pubname)"
                        + " WHERE pubname = ? AND pubinsert AND lower(schemaname || '.' || tablename) = lower(?)",
                publication,
                table)) {
            return Optional.of(("publication %s does not publish the inserts of table %s;"
                            + " it needs that table, publish = 'insert' and publish_via_partition_root = true")
                    .formatted(publication, table));
        }
        if (exists(
                "SELECT 1 FROM pg_publication_rel r JOIN pg_publication p ON p.oid = prpubid WHERE pubname = ?"
                        + " AND coalesce(to_jsonb(r) ->> 'prqual', to_jsonb(r) ->> 'prattrs') IS NOT NULL"
                        + " AND prrelid IN (SELECT c.oid" + TABLE + ")",
                publication,
                table)) {
            return Optional.of(
                    "publication %s leaves out rows or columns of table %s; remove its row filter and column list"
                            .formatted(publication, table));
        }
        if (exists(
                "SELECT 1 FROM pg_inherits JOIN pg_class part ON part.oid = inhrelid WHERE part.relpersistence <> 'p'"
                        + " AND inhparent IN (SELECT c.oid" + TABLE + ")",
                table)) {
            return Optional.of(
                    "a partition of table %s is unlogged; run ALTER TABLE … SET LOGGED on it".formatted(table));
        }
        if (hasSlot) {
            return Optional.empty();
        }
        if (!exists("SELECT 1" + TABLE + " AND has_schema_privilege(n.oid, 'USAGE')", table)) {
            return Optional.of("role %s may not use the schema of table %s; run GRANT USAGE ON SCHEMA %s TO %s"
                    .formatted(source.user(), table, table.substring(0, table.indexOf('.')), source.user()));
        }
        if (!exists("SELECT 1" + TABLE + " AND has_table_privilege(c.oid, 'SELECT')", table)) {
            return Optional.of("role %s may not read table %s; run GRANT SELECT ON %s TO %s"
                    .formatted(source.user(), table, table, source.user()));
        }
        if (exists("SELECT 1" + TABLE + " AND row_security_active(c.oid)", table)) {
            return Optional.of("row-level security may hide rows of table %s from role %s; run ALTER ROLE %s BYPASSRLS"
                    .formatted(table, source.user(), source.user()));
        }
        return Optional.empty();
    }

    private boolean exists(String query, String... parameters) throws SQLException {
        return !texts(query, parameters).isEmpty();
    }

    private List<String> texts(String query, String... parameters) throws SQLException {
        try (var statement = connection.prepareStatement(query)) {
            for (var index = 0; index < parameters.length; index++) {
                statement.setString(index + 1, parameters[index]);
            }
            try (var rows = statement.executeQuery()) {
                var texts = new ArrayList<String>();
                while (rows.next()) {
                    texts.add(rows.getString(1));
                }
                return texts;
            }
        }
    }
}
