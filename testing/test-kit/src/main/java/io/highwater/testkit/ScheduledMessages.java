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

/// The scheduled messages of one test in a database. Time passes for them by moving their due times, because the
/// database's clock cannot be set. The application's own poller then sends them.
///
/// Thread-safety: immutable.
final class ScheduledMessages {
    /// The tables may have any name, so the columns tell.
    private static final String TABLES = """
        SELECT format('%s.%I', relnamespace::regnamespace, relname) FROM pg_class t
        WHERE relkind = 'r' AND has_table_privilege(oid, 'UPDATE') AND has_schema_privilege(relnamespace, 'USAGE')
            AND ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = t.oid) @> '{row_id,previous_state,due_at}'\
        """;

    /// Names the database, whatever its URL.
    private static final String DATABASE = "SELECT pg_postmaster_start_time() || ' ' || current_database() || ' '";

    /// No message waits longer, and PostgreSQL's timestamps have an end.
    private static final Duration LONGEST = Duration.ofDays(36_500);

    private final DatabaseLogin login;
    private final long testBeganNs;

    /// Includes the messages that wait already.
    ScheduledMessages(DatabaseLogin login) {
        this(login, System.nanoTime() - LONGEST.toNanos());
    }

    private ScheduledMessages(DatabaseLogin login, long testBeganNs) {
        this.login = login;
        this.testBeganNs = testBeganNs;
    }

    /// Only the messages that are appended from now on.
    ScheduledMessages fromNowOn() {
        return new ScheduledMessages(login, System.nanoTime());
    }

    /// Returns when the due messages are in the outbox table.
    ///
    /// @param advanced the tables for which this time has passed already, as through another relay of the same
    ///                 database. Those of this database are added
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

    /// By the database's clock. Each estimate is early by the delay of its answer, so the latest is the best.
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

    /// The timeout is for a row that an open transaction of the test has locked.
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
        return new IllegalStateException("The test kit cannot let time pass: " + cause.getMessage(), cause);
    }
}
