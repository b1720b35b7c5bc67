package io.highwater.relay.source;

import io.debezium.relational.TableId;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/// An outbox table, with its names as in PostgreSQL's catalog.
///
/// @param sql the qualified name, quoted where necessary
/// @param hasBinaryRows whether the table has the columns for binary rows
public record Table(long oid, String schema, String name, String sql, boolean hasBinaryRows) {
    private static final String FIND = """
        SELECT c.oid::bigint, nspname, relname, format('%I.%I', nspname, relname),
            ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = c.oid) @> '{binary_topic,binary_key}'
        FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace, (SELECT ?::text) AS given (setting),
            unnest(ARRAY[nspname || '.', '"' || replace(nspname, '"', '""') || '".',
                CASE nspname WHEN 'public' THEN '' END]) AS prefix,
            unnest(ARRAY[relname::text, '"' || replace(relname, '"', '""') || '"']) AS rest
        WHERE relkind IN ('r', 'p')
            AND (prefix || rest = setting OR strpos(setting, '"') = 0 AND lower(prefix || rest) = lower(setting))
        ORDER BY prefix || rest <> setting, prefix = '', c.oid LIMIT 1\
        """;

    /// @param setting `schema.table`, or a table in `public`. Each part may be double-quoted. Without quotes, a
    ///     case-insensitive match is the fallback
    public static Optional<Table> find(Connection connection, String setting) throws SQLException {
        try (var statement = connection.prepareStatement(FIND)) {
            statement.setString(1, setting);
            try (var row = statement.executeQuery()) {
                return row.next()
                        ? Optional.of(new Table(
                                row.getLong(1),
                                row.getString(2),
                                row.getString(3),
                                row.getString(4),
                                row.getBoolean(5)))
                        : Optional.empty();
            }
        }
    }

    /// Whether the name survives Debezium's formatting and parsing. If it does not, Debezium drops each streamed
    /// row.
    boolean isReadableByDebezium() {
        var id = new TableId(null, schema, name);
        try {
            return id.equals(TableId.parse(id.toDoubleQuotedString(), false));
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
