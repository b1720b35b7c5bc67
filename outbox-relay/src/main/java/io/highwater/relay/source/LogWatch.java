package io.highwater.relay.source;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Watches how much write-ahead log a source's slot keeps. It keeps its connection, as opening one costs both sides
/// more than all its questions.
///
/// Thread-safety: none; owned by the source's loop. Every call blocks for a few seconds at most.
final class LogWatch implements AutoCloseable {
    static final String HEARTBEAT = "SELECT CASE WHEN NOT pg_is_in_recovery()"
            + " THEN pg_logical_emit_message(true, 'highwater.heartbeat', '') END";

    /// Without `pg_read_all_stats`, the begin of another role's transaction is hidden. It is older than our own wait.
    private static final String BLOCKER = """
        SELECT (SELECT CASE WHEN blocker.pid = 0 THEN 'a prepared transaction; see pg_prepared_xacts'
                ELSE format('the open transaction of pid %s, user %s, in database %s, which is %s s old',
                    blocker.pid, other.usename, other.datname,
                    coalesce(floor(extract(epoch FROM now() - other.xact_start))::text,
                        'at least ' || floor(extract(epoch FROM now() - own.backend_start)))) END
            FROM pg_replication_slots JOIN pg_stat_activity own ON own.pid = active_pid
                CROSS JOIN unnest(pg_blocking_pids(active_pid)) AS blocker (pid)
                LEFT JOIN pg_stat_activity other ON other.pid = blocker.pid
            WHERE slot_name = ':slot' LIMIT 1)\
        """;

    private final Source source;
    private final SourceDatabase database;
    private @Nullable Connection connection;

    LogWatch(Source source, SourceDatabase database) {
        this.source = source;
        this.database = database;
    }

    /// Bytes of write-ahead log between the server's end and what the slot has confirmed; empty if there is no slot.
    OptionalLong lagBytes() throws SQLException {
        var lag = Long.parseLong(ask("SELECT coalesce((SELECT pg_wal_lsn_diff(pg_current_wal_lsn(),"
                + " confirmed_flush_lsn)::bigint FROM pg_replication_slots WHERE slot_name = '%s'), -1)"
                        .formatted(source.slot())));
        return lag < 0 ? OptionalLong.empty() : OptionalLong.of(lag);
    }

    /// Writes a message to the log. The engine confirms the position behind it, also where the outbox has no new row.
    /// It is transactional, as an engine that resumes waits for the end of a transaction before it confirms again.
    void heartbeat() throws SQLException {
        ask(HEARTBEAT);
    }

    /// The transaction that keeps the slot from being created, in one sentence. It can be in any database.
    Optional<String> blocker() throws SQLException {
        return Optional.of(ask(BLOCKER.replace(":slot", source.slot())))
                .filter(blocker -> !blocker.isEmpty())
                .map(blocker -> "the creation of slot %s waits for %s".formatted(source.slot(), blocker));
    }

    private String ask(String query) throws SQLException {
        var current = connection;
        if (current == null) {
            current = database.connect();
            connection = current;
        }
        try {
            return SourceDatabase.text(current, query);
        } catch (SQLException failed) {
            close();
            throw failed;
        }
    }

    /// The next question opens a new connection.
    @Override
    public void close() throws SQLException {
        var current = connection;
        connection = null;
        if (current != null) {
            current.close();
        }
    }
}
