package io.highwater.outbox.pipeline;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A statement of a [PipelinedConnection]. Every call also reaches the driver's statement, so that one can always be
/// executed as usual, after what is held.
///
/// Thread-safety: none.
final class PipelinedStatement implements Call.Handler {
    private static final String HINT = "/* pipelined */";
    private static final Pattern FURTHER_CONDITION = Pattern.compile("\\band\\b", Pattern.CASE_INSENSITIVE);

    private final Statement target;
    private final Pipeline pipeline;
    private final Connection connection;
    private final Map<Integer, Call> parameters = new TreeMap<>();
    private final List<BoundStatement> batch = new ArrayList<>();

    /// Null when the statement cannot be joined with others.
    private @Nullable String sql;

    /// Whether its parameters stay as they are until a later call. A stream may not.
    private boolean canWait = true;

    /// Has the result of the latest query, if that was sent with held writes.
    private @Nullable PreparedStatement joined;

    /// @param sql null for anything but a prepared statement without options
    PipelinedStatement(Statement target, @Nullable String sql, Pipeline pipeline, Connection connection) {
        this.target = target;
        this.sql = sql == null || sql.indexOf(';') >= 0 ? null : sql;
        this.pipeline = pipeline;
        this.connection = connection;
    }

    @Override
    public @Nullable Object answer(Call call) throws SQLException {
        if (call.name().startsWith("execute")) {
            return execute(call);
        }
        if (call.name().equals("getConnection")) {
            return connection;
        }
        var result = call.on(target);
        note(call);
        return result;
    }

    private void note(Call call) throws SQLException {
        switch (call.name()) {
            case "addBatch" -> {
                if (sql != null) {
                    batch.add(bound(sql));
                }
            }
            case "clearBatch" -> batch.clear();
            case "clearParameters" -> parameters.clear();
            case "close" -> closeJoined();
            case String name when name.startsWith("set") -> set(call);
            default -> {}
        }
    }

    private void set(Call call) {
        if (call.method().getDeclaringClass() == PreparedStatement.class) {
            parameters.put((Integer) Objects.requireNonNull(call.argument(0)), call.copy());
            canWait &= isValue(call.argument(1));
        } else {
            sql = null; // A time limit or a limit of rows must not apply to other statements.
        }
    }

    /// Immutable, or copied by [Call#copy].
    private static boolean isValue(@Nullable Object parameter) {
        return switch (parameter) {
            case null -> true;
            case String _, Number _, Boolean _, UUID _, Temporal _, Timestamp _, String[] _ -> true;
            default -> false;
        };
    }

    private @Nullable Object execute(Call call) throws SQLException {
        closeJoined();
        var rows = List.copyOf(batch);
        if (call.name().endsWith("Batch")) {
            batch.clear();
        }
        var text = call.argumentCount() == 0 ? sql : null;
        if (text != null && call.name().equals("executeBatch") && holdBatch(text, rows)) {
            return withoutCounts(rows.size());
        }
        if (text != null && call.name().equals("executeUpdate") && holdUpdate(text)) {
            return Statement.SUCCESS_NO_INFO;
        }
        if (text != null && call.name().equals("executeQuery") && !pipeline.isEmpty()) {
            joined = pipeline.sendWith(bound(text));
            return joined.getResultSet();
        }
        pipeline.beforeStatement();
        return call.on(target);
    }

    private boolean holdBatch(String text, List<BoundStatement> rows) throws SQLException {
        var held = canWait && !FURTHER_CONDITION.matcher(text).find() && pipeline.hold(rows);
        if (held) {
            target.clearBatch();
        }
        return held;
    }

    private boolean holdUpdate(String text) throws SQLException {
        return canWait && text.startsWith(HINT) && pipeline.hold(List.of(bound(text)));
    }

    private BoundStatement bound(String text) {
        return new BoundStatement(text, List.copyOf(parameters.values()));
    }

    private static int[] withoutCounts(int rows) {
        var counts = new int[rows];
        Arrays.fill(counts, Statement.SUCCESS_NO_INFO);
        return counts;
    }

    private void closeJoined() throws SQLException {
        if (joined != null) {
            joined.close();
            joined = null;
        }
    }
}
