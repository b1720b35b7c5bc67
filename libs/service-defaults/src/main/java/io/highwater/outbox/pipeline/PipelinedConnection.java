package io.highwater.outbox.pipeline;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// A connection with a [Pipeline]: sends or drops what is held where a transaction or a savepoint begins or ends.
///
/// Thread-safety: none.
final class PipelinedConnection implements Call.Handler {
    private final Connection target;
    private final Pipeline pipeline;
    private final Connection proxy = Call.proxy(Connection.class, this);

    private PipelinedConnection(Connection target, LongAdder transactions) {
        this.target = target;
        this.pipeline = new Pipeline(target, transactions);
    }

    static Connection of(Connection target, LongAdder transactions) {
        return new PipelinedConnection(target, transactions).proxy;
    }

    @Override
    public @Nullable Object answer(Call call) throws SQLException {
        switch (call.name()) {
            case "createStatement", "prepareStatement", "prepareCall" -> {
                return statement(call);
            }
            case "commit" -> {
                pipeline.commit();
                return null;
            }
            case "rollback" -> rollBack(call);
            case "setAutoCommit" -> changeMode(call);
            case "close", "abort" -> pipeline.end();
            // Code with the driver's connection can reach the server past the pipeline.
            case "setSavepoint", "releaseSavepoint", "setSchema", "unwrap" -> pipeline.send();
            default -> {}
        }
        return call.on(target);
    }

    private Object statement(Call call) throws SQLException {
        var statement = (Statement) Objects.requireNonNull(call.on(target));
        var sql = call.name().equals("prepareStatement") && hasNoOptions(call) ? (String) call.argument(0) : null;
        return Call.proxy(call.method().getReturnType(), new PipelinedStatement(statement, sql, pipeline, proxy));
    }

    /// Such as generated keys or a scrollable cursor. Hibernate spells out the usual kind of cursor.
    private static boolean hasNoOptions(Call prepare) {
        return prepare.argumentCount() == 1
                || (prepare.argumentCount() == 3
                        && Objects.equals(prepare.argument(1), ResultSet.TYPE_FORWARD_ONLY)
                        && Objects.equals(prepare.argument(2), ResultSet.CONCUR_READ_ONLY));
    }

    private void rollBack(Call call) {
        if (call.argumentCount() == 0) {
            pipeline.end();
        } else {
            pipeline.discard(); // All of it came after the latest savepoint.
        }
    }

    /// In JDBC, turning auto-commit on commits.
    private void changeMode(Call call) throws SQLException {
        if (Boolean.TRUE.equals(call.argument(0))) {
            pipeline.send();
            pipeline.end();
        }
    }
}
