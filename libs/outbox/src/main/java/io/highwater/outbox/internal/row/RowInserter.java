package io.highwater.outbox.internal.row;

import static java.util.stream.Collectors.joining;

import io.highwater.outbox.schema.Tables;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.RecoverableDataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.SqlParameterValue;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Inserts any number of rows with one statement. Columns that later migrations add are used only if a row needs them,
/// so an older table still accepts all other rows.
///
/// Thread-safety: any thread.
public final class RowInserter {
    /// The error message for a table that lacks the binary columns.
    public static final String NOT_MIGRATED =
            "The outbox takes only JSON with a text key: start again when no long transaction uses it,"
                    + " or apply the scripts up to io/highwater/outbox/schema/3-outbox-binary.sql as its owner.";

    private static final String UNDEFINED_COLUMN = "42703";

    private static final String INSERT_ALL = """
        INSERT INTO outbox_event (id, source, %1$s)
        SELECT id::uuid, ?, %1$s FROM unnest(?, %2$s) AS message (id, %1$s)\
        """;

    /// A separate statement for one row, because unnesting single-element arrays takes PostgreSQL 50 % longer.
    private static final String INSERT_ONE = "INSERT INTO outbox_event (source, id, %s) VALUES (?, ?::uuid, %s)";

    private final JdbcClient jdbc;
    private final Tables tables;
    private final String source;
    private final Map<Shape, Insert> inserts = new ConcurrentHashMap<>();

    /// The statement for one JSON row without headers, held here to avoid the map lookup.
    private final Insert usual;

    private record Shape(boolean isSingle, boolean hasHeaders, boolean isBinary) {
        static Shape of(List<Row> rows) {
            return new Shape(
                    rows.size() == 1,
                    rows.stream().anyMatch(row -> row.headers() != null),
                    rows.stream().anyMatch(Row::isBinary));
        }
    }

    /// @param columns the statement's parameters after the source and the id
    private record Insert(String sql, List<Column> columns) {}

    /// @param source the producer's name in every row
    public RowInserter(JdbcClient jdbc, Tables tables, String source) {
        this.jdbc = jdbc;
        this.tables = tables;
        this.source = source;
        this.usual = insertOf(new Shape(true, false, false));
    }

    /// @throws RecoverableDataAccessException if a row is binary and the table lacks the binary columns. It has no
    ///     SQL cause, so that a listener retries instead of treating its message as faulty
    public void insert(List<Row> rows) {
        var isUsual = rows.size() == 1
                && rows.getFirst().headers() == null
                && !rows.getFirst().isBinary();
        var insert = isUsual ? usual : inserts.computeIfAbsent(Shape.of(rows), this::insertOf);
        var parameters = new ArrayList<Object>(insert.columns().size() + 2);
        parameters.add(source);
        parameters.add(parameter(rows, Row::id));
        for (var column : insert.columns()) {
            parameters.add(parameter(rows, column.value()));
        }
        try {
            jdbc.sql(insert.sql()).params(parameters).update();
        } catch (BadSqlGrammarException e) {
            throw lacksBinaryColumns(rows, e) ? new RecoverableDataAccessException(NOT_MIGRATED) : e;
        }
    }

    /// Aborts the transaction like a constraint violation: it can only be rolled back, fully or to a savepoint.
    public void abortTransaction() {
        try {
            jdbc.sql("DO $$ BEGIN RAISE check_violation USING MESSAGE = 'the outbox has refused a message'; END $$")
                    .update();
        } catch (DataAccessException expected) {
            // Any error suffices, including that of an already aborted transaction. The caller reports the reason.
        }
    }

    private static boolean lacksBinaryColumns(List<Row> rows, BadSqlGrammarException refusal) {
        return Shape.of(rows).isBinary()
                && refusal.getCause() instanceof SQLException sql
                && UNDEFINED_COLUMN.equals(sql.getSQLState());
    }

    private Insert insertOf(Shape shape) {
        var columns = new ArrayList<>(Column.USUAL);
        if (shape.hasHeaders()) {
            columns.add(Column.HEADERS);
        }
        if (shape.isBinary()) {
            columns.addAll(Column.BINARY);
        }
        var names = columns.stream().map(Column::name).collect(joining(", "));
        var placeholders = String.join(", ", Collections.nCopies(columns.size(), "?"));
        var sql = shape.isSingle() ? INSERT_ONE : INSERT_ALL;
        return new Insert(tables.in(sql.formatted(names, placeholders)), List.copyOf(columns));
    }

    /// Binds a single value with its type, because Spring queries the driver's metadata for an untyped null.
    private static Object parameter(List<Row> rows, Function<Row, @Nullable String> value) {
        return rows.size() == 1
                ? new SqlParameterValue(Types.VARCHAR, value.apply(rows.getFirst()))
                : rows.stream().map(value).toArray(String[]::new);
    }
}
