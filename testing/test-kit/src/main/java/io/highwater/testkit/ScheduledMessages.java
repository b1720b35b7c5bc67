package io.highwater.testkit;

import java.sql.Connection;
import java.sql.DriverManager;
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
/// Thread-safety: immutable.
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

    private final DatabaseLogin login;
    private final long testBeganNs;

    /// Creates an instance that includes the messages that are already scheduled.
    ScheduledMessages(DatabaseLogin login) {
        this(login, System.nanoTime() - LONGEST.toNanos());
    }

    private ScheduledMessages(DatabaseLogin login, long testBeganNs) {
        this.login = login;
        this.testBeganNs = testBeganNs;
    }

    /// Returns an instance that covers only the messages appended after this call.
    ScheduledMessages fromNowOn() {
        return new ScheduledMessages(login, System.nanoTime());
    }

    /// Brings the due times forward, and returns when the due messages are in the outbox table.
    ///
    /// @param advanced the tables that were already advanced, for example through another relay of the same
    ///     database. This database's tables are added
    void advance(Duration time, Set<String> advanced) {
        try (var connection = DriverManager.getConnection(login.jdbcUrl(), login.user(), login.password())) {
            var since = testBegan(connection);
            var micros = TimeUnit.MICROSECONDS.convert(time.compareTo(LONGEST) < 0 ? time : LONGEST);
            var database = query(connection, String.class, DATABASE).getFirst();
            var tables = query(connection, String.class, TABLES);
            for (var table : tables) {
                if (advanced.add(database + table)) {
                    query(connection, Long.class, """
                        UPDATE %s SET due_at = due_at - ? * interval '1 microsecond'
                        WHERE state = 'WAITING' AND appended_at >= ? RETURNING row_id\
                        """.formatted(table), micros, since);
                }
            }
            tables.forEach(table -> awaitMoved(connection, table, since));
        } catch (SQLException failed) {
            throw failure(failed);
        }
    }

    /// Returns the test's start by the database's clock. Latency makes each estimate early, so the latest is used.
    private OffsetDateTime testBegan(Connection connection) {
        return Stream.generate(() -> query(connection, OffsetDateTime.class, "SELECT clock_timestamp()")
                        .getFirst()
                        .minusNanos(System.nanoTime() - testBeganNs))
                .limit(5)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private static void awaitMoved(Connection connection, String table, OffsetDateTime since) {
        var due = """
            SELECT concat_ws(': ', type, error) FROM %s
            WHERE state = 'WAITING' AND due_at <= now() AND appended_at >= ? LIMIT 3\
            """.formatted(table);
        if (!ConditionPoller.until(
                ConditionPoller.DEFAULT,
                () -> query(connection, String.class, due, since).isEmpty())) {
            throw new AssertionError("The application did not send the due messages of %s within %s, such as %s"
                    .formatted(
                            table,
                            ConditionPoller.text(ConditionPoller.DEFAULT),
                            query(connection, String.class, due, since)));
        }
    }

    /// Runs a query with a timeout, because an open transaction of the test may have locked a row.
    private static <T> List<T> query(Connection connection, Class<T> type, String sql, Object... parameters) {
        try (var statement = connection.prepareStatement(sql)) {
            statement.setQueryTimeout((int) ConditionPoller.DEFAULT.toSeconds());
            for (var i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            try (var rows = statement.executeQuery()) {
                var values = new ArrayList<T>();
                while (rows.next()) {
                    values.add(rows.getObject(1, type));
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
