package io.highwater.relay.source;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Checks a database's prerequisites for relaying its outbox. Reports a missing one as a sentence with its remedy.
public record Prerequisites(Source source, Connection connection) {
    /// Finds a row filter or an incomplete column list. Application-specific columns may be omitted. So may
    /// `binary_topic`, because binary rows are then quarantined, but with it the other binary columns are required,
    /// or rows would be sent incorrectly. Uses JSON because PostgreSQL 14 has no `prqual` or `prattrs`.
    private static final String LEAVES_OUT = """
        SELECT 1 FROM pg_publication_rel r JOIN pg_publication p ON p.oid = prpubid
        WHERE pubname = ? AND prrelid = ?::oid AND (to_jsonb(r) ->> 'prqual' IS NOT NULL OR EXISTS (
            SELECT FROM pg_attribute WHERE attrelid = prrelid
                AND NOT nullif(to_jsonb(r) -> 'prattrs', 'null') @> to_jsonb(attnum)
                AND (attname <> 'headers' OR atttypid IN ('text'::regtype, 'varchar'::regtype))
                AND (attname NOT LIKE 'binary%' OR to_jsonb(r) -> 'prattrs' @> (SELECT to_jsonb(attnum)
                    FROM pg_attribute WHERE attrelid = prrelid AND attname = 'binary_topic'))
                AND attname IN ('id', 'topic', 'message_key', 'type', 'source', 'subject', 'payload', 'created_at',
                    'traceparent', 'tracestate', 'correlation_id', 'causation_id', 'headers', 'binary_key',
                    'binary_content_type')))\
        """;

    /// Matches active row-level security, unless a policy shows this role every row and none is restrictive.
    private static final String MAY_HIDE_ROWS = """
        SELECT 1 FROM pg_class t WHERE oid = ?::oid AND row_security_active(oid) AND (
            SELECT bool_and(polpermissive) AND bool_or(pg_get_expr(polqual, polrelid) = 'true') FROM pg_policy
            WHERE polrelid = t.oid AND polcmd IN ('*', 'r')
                AND EXISTS (SELECT FROM unnest(polroles) AS id WHERE id = 0 OR pg_has_role(id, 'USAGE'))) IS NOT TRUE\
        """;

    /// @param hasSlot whether the relay can resume from the WAL; otherwise it starts by reading the table
    public Optional<String> firstMissing(boolean hasSlot) throws SQLException {
        if (!exists("SELECT 1 WHERE current_setting('wal_level') = 'logical'")) {
            return Optional.of(
                    "PostgreSQL runs without wal_level=logical; set it and restart the server"
                            + " (on RDS and Aurora rds.logical_replication=1, on Cloud SQL cloudsql.logical_decoding=on, on Neon in the project's settings)");
        }
        var table = Table.find(connection, source.table()).orElse(null);
        if (table == null) {
            return Optional.of("table %s does not exist in database %s; the application creates it at its first start"
                    .formatted(source.table(), source.database()));
        }
        if (!table.isReadableByDebezium()) {
            return Optional.of(
                    "Debezium misreads the quotation marks in the name of table %s; rename it".formatted(table.sql()));
        }
        var missing = missingToStream(table);
        return missing.isPresent() || hasSlot ? missing : missingToRead(table);
    }

    private Optional<String> missingToStream(Table table) throws SQLException {
        var publication = source.publication();
        var others = texts(
                "SELECT pubname FROM pg_publication_tables WHERE schemaname = ? AND tablename = ?",
                table.schema(),
                table.name());
        if (!others.isEmpty() && !others.contains(publication)) {
            return Optional.of("table %s is not in publication %s; set highwater.relay.sources.%s.publication to %s"
                    .formatted(table.sql(), publication, source.name(), String.join(" or ", others)));
        }
        if (!exists("SELECT 1 FROM pg_publication WHERE pubname = ?", publication)) {
            return Optional.of(("publication %s does not exist; run CREATE PUBLICATION %s FOR TABLE %s"
                            + " WITH (publish = 'insert', publish_via_partition_root = true)")
                    .formatted(publication, quoted(publication), table.sql()));
        }
        if (others.isEmpty() || !exists("SELECT 1 FROM pg_publication WHERE pubname = ? AND pubinsert", publication)) {
            return Optional.of(("publication %s does not publish the inserts of table %s;"
                            + " it needs that table, publish = 'insert' and publish_via_partition_root = true")
                    .formatted(publication, table.sql()));
        }
        if (exists(LEAVES_OUT, publication, table.oid())) {
            return Optional.of(
                    "publication %s leaves out rows or columns of table %s; remove its row filter and column list"
                            .formatted(publication, table.sql()));
        }
        if (exists(
                "SELECT 1 FROM pg_inherits JOIN pg_class part ON part.oid = inhrelid WHERE part.relpersistence <> 'p'"
                        + " AND inhparent = ?::oid",
                table.oid())) {
            return Optional.of(
                    "a partition of table %s is unlogged; run ALTER TABLE … SET LOGGED on it".formatted(table.sql()));
        }
        return Optional.empty();
    }

    private Optional<String> missingToRead(Table table) throws SQLException {
        var role = quoted(source.user());
        if (!exists("SELECT 1 WHERE has_schema_privilege(?::text, 'USAGE')", table.schema())) {
            return Optional.of("role %s may not use the schema of table %s; run GRANT USAGE ON SCHEMA %s TO %s"
                    .formatted(role, table.sql(), quoted(table.schema()), role));
        }
        if (!exists("SELECT 1 WHERE has_table_privilege(?::oid, 'SELECT')", table.oid())) {
            return Optional.of("role %s may not read table %s; run GRANT SELECT ON %s TO %s"
                    .formatted(role, table.sql(), table.sql(), role));
        }
        if (exists(MAY_HIDE_ROWS, table.oid())) {
            return Optional.of("row-level security may hide rows of table %s from role %s; run ALTER ROLE %s BYPASSRLS"
                    .formatted(table.sql(), role, role));
        }
        return Optional.empty();
    }

    /// Quotes an SQL identifier if necessary.
    String quoted(String name) throws SQLException {
        return texts("SELECT quote_ident(?)", name).getFirst();
    }

    private boolean exists(String query, Object... parameters) throws SQLException {
        return !texts(query, parameters).isEmpty();
    }

    private List<String> texts(String query, Object... parameters) throws SQLException {
        try (var statement = connection.prepareStatement(query)) {
            for (var index = 0; index < parameters.length; index++) {
                statement.setObject(index + 1, parameters[index]);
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
