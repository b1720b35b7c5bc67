package io.highwater.relay.supervision;

import io.highwater.relay.continuity.SourceOffset;
import io.highwater.relay.offset.OffsetFile;
import io.highwater.relay.offset.OffsetResolver;
import io.highwater.relay.source.Source;
import io.highwater.relay.source.SourceDatabase;
import io.highwater.relay.source.Table;
import io.highwater.relay.supervision.EngineSupervisor.State;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Monitors how much WAL a source's slot retains, and how long its rows have waited while no engine reads them.
/// Keeps its connection open, because connecting costs both sides more than all its queries.
///
/// Thread-safety: none; owned by the source's loop. Every call blocks for a few seconds at most.
final class SlotLagMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SlotLagMonitor.class);

    /// The bytes of WAL that an idle slot may retain before every heartbeat is written.
    private static final long WORTH_A_HEARTBEAT = 256 * 1024;

    /// Skips are limited, because the outbox drops old partitions only after the slot has confirmed a later LSN.
    private static final int MOST_SKIPPED_HEARTBEATS = 12;

    /// Without `pg_read_all_stats`, another role's transaction start is hidden, so our own wait is its minimum age.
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
    private final OffsetFile position;
    private final SourceDatabase database;
    private final SourceStatusReporter report;
    private @Nullable Connection connection;
    private int skippedHeartbeats;

    SlotLagMonitor(Source source, OffsetFile position, SourceStatusReporter report) {
        this.position = position;
        this.source = source;
        this.database = new SourceDatabase(source);
        this.report = report;
    }

    void poll() {
        try {
            report.databaseAnswers(
                    lagBytes(), report.state() instanceof State.Streaming ? Optional.empty() : blocker());
        } catch (SQLException failed) {
            close();
            report.databaseFails(database.explain(failed));
            debug(failed, "the slot's lag is unknown");
            return;
        }
        try {
            report.oldestUnsent(report.state() instanceof State.Streaming ? Optional.empty() : oldestUnsent());
        } catch (SQLException failed) {
            close();
            debug(failed, "the age of the unsent rows is unknown");
        }
    }

    /// Rows created after the last sent commit are unsent. If the slot is active, or ahead of
    /// this relay's position, another relay knows the lag.
    private Optional<Instant> oldestUnsent() throws SQLException {
        var table = Table.find(connection(), source.table());
        if (table.isEmpty()) {
            return Optional.empty();
        }
        var offset = OffsetResolver.of(source, position).filter(stored -> !stored.isInSnapshot());
        var lastCommit = offset.map(SourceOffset::commitTime).orElse(Instant.EPOCH);
        // A file without an offset in the WAL means that all rows are yet to be read.
        long reach = offset.map(SourceOffset::reach).orElse(Files.exists(position.path()) ? Long.MAX_VALUE : 0);
        var query = """
            SELECT min(created_at)::timestamptz FROM %s WHERE created_at > ?
                AND NOT EXISTS (SELECT FROM pg_replication_slots
                    WHERE slot_name = ? AND (active OR confirmed_flush_lsn - '0/0' > ?))\
            """.formatted(table.get().sql());
        try (var statement = connection().prepareStatement(query)) {
            statement.setObject(1, lastCommit.atOffset(ZoneOffset.UTC));
            statement.setString(2, source.slot());
            statement.setLong(3, reach);
            // Giving up only the socket would leave the query behind, waiting for a lock.
            statement.setQueryTimeout(2);
            try (var row = statement.executeQuery()) {
                row.next();
                return Optional.ofNullable(row.getObject(1, OffsetDateTime.class))
                        .map(OffsetDateTime::toInstant);
            }
        }
    }

    /// Writes a heartbeat, because an idle source confirms no LSN and its slot would retain the WAL of all
    /// databases. Each heartbeat adds WAL for every other source, so most are skipped while the lag is small.
    void advanceIdleSlot() {
        var lag = report.status().lagBytes();
        if (!(report.state() instanceof State.Streaming) || lag == null || lag == 0) {
            return;
        }
        if (lag < WORTH_A_HEARTBEAT && ++skippedHeartbeats < MOST_SKIPPED_HEARTBEATS) {
            return;
        }
        skippedHeartbeats = 0;
        try {
            SourceDatabase.heartbeat(connection());
        } catch (SQLException failed) {
            close();
            debug(failed, "the heartbeat cannot be written");
        }
    }

    /// Returns the bytes between the current WAL position and the slot's confirmed LSN, or empty without a slot.
    private OptionalLong lagBytes() throws SQLException {
        var lag = Long.parseLong(ask("SELECT coalesce((SELECT pg_wal_lsn_diff(pg_current_wal_lsn(),"
                + " confirmed_flush_lsn)::bigint FROM pg_replication_slots WHERE slot_name = '%s'), -1)"
                        .formatted(source.slot())));
        return lag < 0 ? OptionalLong.empty() : OptionalLong.of(lag);
    }

    /// Describes the transaction that blocks the slot's creation, which can be in any database.
    private Optional<String> blocker() throws SQLException {
        return Optional.of(ask(BLOCKER.replace(":slot", source.slot())))
                .filter(blocker -> !blocker.isEmpty())
                .map(blocker -> "the creation of slot %s waits for %s".formatted(source.slot(), blocker));
    }

    private String ask(String query) throws SQLException {
        return SourceDatabase.text(connection(), query);
    }

    private Connection connection() throws SQLException {
        if (connection == null) {
            connection = database.connect();
        }
        return connection;
    }

    /// Closes the connection. The next query opens a new one.
    @Override
    public void close() {
        try (var _ = connection) {
            connection = null;
        } catch (SQLException failed) {
            debug(failed, "the connection did not close cleanly");
        }
    }

    private void debug(SQLException failed, String message) {
        LOG.atDebug()
                .addKeyValue("source", source.name())
                .addKeyValue("error", failed.getMessage())
                .log(message);
    }
}
