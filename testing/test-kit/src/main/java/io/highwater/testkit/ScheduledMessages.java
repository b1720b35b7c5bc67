package io.highwater.testkit;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// The scheduled messages of one test in a database. Time is simulated by moving their due times, because the
/// database's clock cannot be set. The application's own poller then sends them.
///
/// Thread-safety: any thread.
final class ScheduledMessages {
    /// Finds the tables of scheduled messages by their columns, because their names are configurable.
    private static final String TABLES = """
        SELECT format('%s.%I', relnamespace::regnamespace, relname) FROM pg_class t
        WHERE relkind = 'r' AND has_table_privilege(oid, 'UPDATE') AND has_schema_privilege(relnamespace, 'USAGE')
            AND ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = t.oid) @> '{row_id,previous_state,due_at}'\
        """;

    /// Identifies the database independently of its URL.
    private static final String DATABASE = "SELECT pg_postmaster_start_time() || ' ' || current_database() || ' '";

    /// Upper limit of an advance. No message is due later, and more could overflow PostgreSQL's timestamps.
    private static final Duration LONGEST = Duration.ofDays(36_500);

    /// How long a declared schedule is awaited. If no running instance has its bean, it is never sent.
    private static final Duration WHILE_DECLARED = Duration.ofSeconds(5);

    private static final String OF_THIS_TEST = "ended_at IS NULL AND (appended_at >= ? OR declared)";

    private final Connections connections;
    private final List<String> rewinds = new ArrayList<>();
    private long testBeganNs = System.nanoTime() - LONGEST.toNanos();

    /// Opens a connection of a user who may update the table.
    interface Connections {
        Connection open() throws SQLException;
    }

    /// Creates an instance that includes the messages that are already scheduled.
    ScheduledMessages(Connections connections) {
        this.connections = connections;
    }

    /// Puts the recurring schedules back to their real times.
    synchronized void rewind() {
        rewinds.forEach(rewind -> query(Long.class, rewind));
        rewinds.clear();
    }

    /// Begins a test, which covers only the declared schedules and what is appended after this call.
    synchronized void reset() {
        rewind();
        testBeganNs = System.nanoTime();
    }

    /// Brings the due times forward, and returns when the due messages are in the outbox table.
    ///
    /// @param advanced the tables that were already advanced, for example through another relay of the same
    ///     database. This database's tables are added
    synchronized void advance(Duration time, Set<String> advanced) {
        var since = testBegan();
        var micros = TimeUnit.MICROSECONDS.convert(time.compareTo(LONGEST) < 0 ? time : LONGEST);
        var database = query(String.class, DATABASE).getFirst();
        var tables = query(String.class, TABLES);
        for (var table : tables) {
            if (advanced.add(database + table)) {
                rewinds.addAll(query(String.class, rewindsOf(table), since));
                query(Long.class, advanceOf(table), micros, since);
            }
        }
        var until = query(OffsetDateTime.class, "SELECT clock_timestamp()").getFirst();
        tables.forEach(table -> awaitMoved(table, since, until));
    }

    /// A recurring schedule also notes the advance, because its occurrences depend on the calendar.
    private static String advanceOf(String table) {
        return """
            UPDATE %s SET due_at = due_at - micros * interval '1 microsecond',
                advanced_micros = advanced_micros + CASE WHEN recurrence IS NULL THEN 0 ELSE micros END
            FROM (SELECT ?::bigint AS micros) AS advance WHERE %s RETURNING row_id\
            """.formatted(table, OF_THIS_TEST);
    }

    /// Selects the statements that put the recurring schedules back. They get new ids, because consumers would
    /// otherwise take the next test's occurrences for duplicates.
    private static String rewindsOf(String table) {
        return """
            SELECT format('UPDATE %%s SET due_at = %%L, advanced_micros = 0, id = gen_random_uuid()'
                ' WHERE id = %%L AND recurrence IS NOT NULL RETURNING row_id', tableoid::regclass, due_at, id)
            FROM %s WHERE recurrence IS NOT NULL AND advanced_micros = 0 AND %s\
            """.formatted(table, OF_THIS_TEST);
    }

    /// Returns the test's start by the database's clock. Latency makes each estimate early, so the latest is used.
    private OffsetDateTime testBegan() {
        return Stream.generate(() -> query(OffsetDateTime.class, "SELECT clock_timestamp()")
                        .getFirst()
                        .minusNanos(System.nanoTime() - testBeganNs))
                .limit(5)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private void awaitMoved(String table, OffsetDateTime since, OffsetDateTime until) {
        var anyDue = "SELECT concat_ws(': ', type, error) FROM %s WHERE state <> 'PAUSED' AND due_at <= ? AND %s"
                .formatted(table, OF_THIS_TEST);
        if (ConditionPoller.until(
                WHILE_DECLARED,
                () -> query(String.class, anyDue + " LIMIT 1", until, since).isEmpty())) {
            return;
        }
        var due = anyDue + " AND (NOT declared OR error IS NOT NULL) LIMIT 3";
        if (!ConditionPoller.until(
                ConditionPoller.DEFAULT,
                () -> query(String.class, due, until, since).isEmpty())) {
            throw new AssertionError("The application did not send the due messages of %s within %s, such as %s"
                    .formatted(
                            table,
                            ConditionPoller.text(ConditionPoller.DEFAULT),
                            query(String.class, due, until, since)));
        }
    }

    /// Runs a query with a timeout, because an open transaction of the test may have locked a row. The connection is
    /// returned at once, because the application's poller may need it.
    private <T> List<T> query(Class<T> type, String sql, Object... parameters) {
        try (var connection = connections.open();
                var statement = connection.prepareStatement(sql)) {
            statement.setQueryTimeout((int) ConditionPoller.DEFAULT.toSeconds());
            for (var i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            try (var rows = statement.executeQuery()) {
                var values = new ArrayList<T>();
                while (rows.next()) {
                    values.add(rows.getObject(1, type));
                }
                if (!connection.getAutoCommit()) {
                    connection.commit();
                }
                return values;
            }
        } catch (SQLException failed) {
            throw failure(failed);
        }
    }

    private static IllegalStateException failure(SQLException cause) {
        return new IllegalStateException(
                "The test kit cannot advance the due times of scheduled messages: " + cause.getMessage(), cause);
    }
}
