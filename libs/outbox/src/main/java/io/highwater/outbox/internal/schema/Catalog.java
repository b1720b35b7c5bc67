package io.highwater.outbox.internal.schema;

import io.highwater.outbox.schema.SetupException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Queries PostgreSQL's catalog for the libraries' tables. Tables are specified by their default names.
///
/// Thread-safety: any thread.
public final class Catalog {
    /// Finds a table without `to_regclass`, which reads a cache that acquiring an advisory lock does not refresh.
    private static final String FIND = """
        SELECT nspname, ARRAY(
            SELECT attname::text FROM pg_attribute WHERE attrelid = t.oid
            UNION SELECT i.relname::text FROM pg_index JOIN pg_class i ON i.oid = indexrelid WHERE indrelid = t.oid
            UNION SELECT format('a unique key (%s)', string_agg(attname, ', ' ORDER BY attname))
                FROM pg_index JOIN pg_attribute ON attrelid = indrelid AND attnum = ANY (indkey[0 : indnkeyatts - 1])
                WHERE indrelid = t.oid AND indisunique AND indpred IS NULL GROUP BY indexrelid)
        FROM pg_class t JOIN pg_namespace n ON n.oid = relnamespace
        WHERE relname = :table AND (nspname = :schema OR :schema = '' AND nspname = ANY (current_schemas(false)))
        ORDER BY array_position(current_schemas(false), nspname) LIMIT 1\
        """;

    private final JdbcClient jdbc;
    private final Tables tables;

    public Catalog(JdbcClient jdbc, Tables tables) {
        this.jdbc = jdbc;
        this.tables = tables;
    }

    private record Found(String schema, List<String> parts) {}

    /// Returns the number of the schema's scripts that were applied.
    ///
    /// @throws SetupException as [#requireOwn] does
    public int versionOf(Schema schema) {
        requireOwn(schema);
        if (find(schema.table()).isEmpty()) {
            return 0;
        }
        return schema.marks().stream()
                .filter(mark -> find(mark.table())
                        .filter(table -> lacking(table, mark).isEmpty())
                        .isEmpty())
                .mapToInt(mark -> mark.version() - 1)
                .min()
                .orElse(schema.scripts().size());
    }

    /// @throws SetupException if an unrelated table has the name of one of the schema's tables
    public void requireOwn(Schema schema) {
        schema.marks().stream().filter(mark -> mark.version() == 1).forEach(mark -> {
            var lacking = find(mark.table()).map(table -> lacking(table, mark)).orElse(List.of());
            if (!lacking.isEmpty()) {
                throw new SetupException(
                        ("The table %s is not the one of %s, for it lacks %s: set highwater.schema.name,"
                                        + " highwater.schema.table-prefix or highwater.schema.tables.*. If the table"
                                        + " was made for Highwater, add that instead.")
                                .formatted(
                                        tables.nameOf(mark.table()),
                                        schema.scripts().getFirst(),
                                        String.join(", ", lacking)));
            }
        });
    }

    /// @throws SetupException if the table does not exist
    public String schemaOf(String table) {
        return find(table)
                .map(Found::schema)
                .orElseThrow(() -> new SetupException("The table %s does not exist.".formatted(tables.in(table))));
    }

    /// Checks that the pollers will find all open rows of a table under a tenant.
    ///
    /// @param isOpen the SQL condition for a row that has work left
    /// @throws SetupException if row-level security hides rows, or open ones have no tenant
    public void requireTenantRows(String table, String isOpen) {
        if (isTrue("SELECT row_security_active('%s')".formatted(table))) {
            throw new SetupException(tables.in(
                    "Row-level security hides tenants from the pollers and clean-ups: disable it for %s, which has its own column tenant."
                            .formatted(table)));
        }
        if (isTrue("SELECT EXISTS (SELECT FROM %s WHERE tenant = '' AND %s)".formatted(table, isOpen))) {
            throw new SetupException(tables.in(
                    "Rows of %s are from before the tenants, so no tenant would find them: set their column tenant, which is empty."
                            .formatted(table)));
        }
    }

    private boolean isTrue(String query) {
        return jdbc.sql(tables.in(query)).query(Boolean.class).single();
    }

    /// Returns whether the column has this type, is nullable and has no default.
    ///
    /// @param type the type as PostgreSQL prints it, such as `character varying(256)`
    public boolean hasPlainColumn(String table, String column, String type) {
        return jdbc.sql("""
            SELECT count(*) > 0 FROM pg_attribute WHERE attrelid = :table::regclass AND attname = :column
                AND format_type(atttypid, atttypmod) = :type AND NOT attnotnull AND NOT atthasdef\
            """)
                .param("table", tables.in(table))
                .param("column", column)
                .param("type", type)
                .query(Boolean.class)
                .single();
    }

    /// Returns the mark's missing parts. Default names match too: renaming a table does not rename its indexes.
    private List<String> lacking(Found table, Schema.Mark mark) {
        return mark.parts().stream()
                .filter(part -> Stream.of(part.split(" or "))
                        .noneMatch(name ->
                                table.parts().contains(name) || table.parts().contains(tables.nameOf(name))))
                .toList();
    }

    private Optional<Found> find(String table) {
        return jdbc.sql(FIND)
                .param("table", tables.nameOf(table))
                .param("schema", tables.schema())
                .query((row, number) -> new Found(
                        row.getString(1), List.of((String[]) row.getArray(2).getArray())))
                .optional();
    }
}
