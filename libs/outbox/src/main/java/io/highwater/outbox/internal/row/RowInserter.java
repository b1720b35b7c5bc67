package io.highwater.outbox.internal.row;

import static java.util.stream.Collectors.joining;

import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.internal.tenant.Placement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.SqlParameterValue;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Inserts rows into the outbox. It names the column `headers` only if a row has headers, because an application may
/// have its own column of that name.
///
/// Thread-safety: any thread.
public final class RowInserter {
    private final JdbcClient jdbc;
    private final Tables tables;
    private final String source;
    private final boolean isPostgres;
    private final Map<Shape, Insert> inserts = new ConcurrentHashMap<>();

    private record Shape(boolean hasHeaders, boolean isBinary) {}

    /// @param columns the statement's parameters after the source and the id
    private record Insert(String sql, List<Column> columns) {}

    /// @param source the producer's name in every row
    /// @param isPostgres false for a test's own table in another database, which has no `RETURNING`
    public RowInserter(JdbcClient jdbc, Tables tables, String source, boolean isPostgres) {
        this.isPostgres = isPostgres;
        this.jdbc = jdbc;
        this.tables = tables;
        this.source = source;
    }

    /// Returns the [Placement#PLACE] of the row.
    public Optional<String> insert(Row row) {
        var insert = inserts.computeIfAbsent(new Shape(row.headers() != null, row.isBinary()), this::insertOf);
        var parameters = new ArrayList<Object>(insert.columns().size() + 2);
        parameters.add(source);
        parameters.add(row.id());
        for (var column : insert.columns()) {
            // The value has a type, because Spring queries the driver's metadata for an untyped null.
            parameters.add(new SqlParameterValue(Types.VARCHAR, column.value().apply(row)));
        }
        var statement = jdbc.sql(insert.sql()).params(parameters);
        if (!isPostgres) {
            statement.update();
            return Optional.empty();
        }
        // A trigger of the application's may keep the row out.
        return statement.query((result, _) -> result.getString(1)).optional();
    }

    /// Aborts the transaction like a constraint violation: it can only be rolled back, fully or to a savepoint.
    ///
    /// @param reason the text of PostgreSQL's error, which the driver repeats if the transaction is used again
    public void abortTransaction(String reason) {
        try {
            // A DO block takes no parameters, so the text reaches it through a setting of the transaction.
            jdbc.sql("SELECT set_config('highwater.refusal', ?, true)")
                    .param("the outbox has refused a message: " + reason)
                    .query()
                    .singleValue();
            jdbc.sql("DO $$ BEGIN RAISE check_violation USING MESSAGE = current_setting('highwater.refusal'); END $$")
                    .update();
        } catch (DataAccessException expected) {
            // Any error suffices, including that of an already aborted transaction. The caller reports the reason.
        }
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
        var sql = "INSERT INTO outbox_event (source, id, %s) VALUES (?, ?::uuid, %s)".formatted(names, placeholders)
                + (isPostgres ? " RETURNING " + Placement.PLACE : "");
        return new Insert(tables.in(sql), List.copyOf(columns));
    }
}
