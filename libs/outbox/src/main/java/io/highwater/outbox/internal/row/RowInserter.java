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

/// Inserts any number of rows with one statement. The statement names the columns of later scripts only if a row needs
/// them, so a table without those takes all other rows.
///
/// Thread-safety: any thread.
public final class RowInserter {
    /// What is wrong while the table lacks the columns of binary rows.
    public static final String NOT_MIGRATED =
            "The outbox takes only JSON with a text key: start again when no long transaction uses it,"
                    + " or apply the scripts up to io/highwater/outbox/schema/3-outbox-binary.sql as its owner.";

    private static final String UNDEFINED_COLUMN = "42703";

    private static final String INSERT_ALL = """
        INSERT INTO outbox_event (id, source, %1$s)
        SELECT id::uuid, ?, %1$s FROM unnest(?, %2$s) AS message (id, %1$s)\
        """;

    /// PostgreSQL takes half as long again to unnest arrays of one element.
    private static final String INSERT_ONE = "INSERT INTO outbox_event (source, id, %s) VALUES (?, ?::uuid, %s)";

    private final JdbcClient jdbc;
    private final Tables tables;
    private final String source;
    private final Map<Shape, Insert> inserts = new ConcurrentHashMap<>();

    /// For one row of JSON without headers, which saves the look-up.
    private final Insert usual;

    private record Shape(boolean isSingle, boolean hasHeaders, boolean isBinary) {
        static Shape of(List<Row> rows) {
            return new Shape(
                    rows.size() == 1,
                    rows.stream().anyMatch(row -> row.headers() != null),
                    rows.stream().anyMatch(Row::isBinary));
        }
    }

    /// @param columns its parameters after the source and the id
    private record Insert(String sql, List<Column> columns) {}

    /// @param source the producer's name in every row
    public RowInserter(JdbcClient jdbc, Tables tables, String source) {
        this.jdbc = jdbc;
        this.tables = tables;
        this.source = source;
        this.usual = insertOf(new Shape(true, false, false));
    }

    /// @throws RecoverableDataAccessException if a row is binary, and the table lacks the columns for it. It has no SQL
    ///     error as its cause, so that a listener waits and does not blame its message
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

    /// Leaves the transaction as a violated constraint does: it can only be rolled back, whole or to a savepoint.
    public void abortTransaction() {
        try {
            jdbc.sql("DO $$ BEGIN RAISE check_violation USING MESSAGE = 'the outbox has refused a message'; END $$")
                    .update();
        } catch (DataAccessException expected) {
            // Any error will do, also that of a transaction that had failed before. The caller reports the reason.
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

    /// For a null without a type, Spring would ask the driver for its metadata.
    private static Object parameter(List<Row> rows, Function<Row, @Nullable String> value) {
        return rows.size() == 1
                ? new SqlParameterValue(Types.VARCHAR, value.apply(rows.getFirst()))
                : rows.stream().map(value).toArray(String[]::new);
    }
}
