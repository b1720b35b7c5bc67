package io.highwater.testkit;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// The scheduled messages of one test in a database. Time passes for them by moving their due times, because the
/// database's clock cannot be set. The application's own poller then sends them.
///
/// Thread-safety: immutable.
final class ScheduledMessages {
    /// The tables may have any name, so the columns tell.
    private static final String TABLES = """
        SELECT oid::regclass::text FROM pg_class t WHERE relkind = 'r' AND has_table_privilege(oid, 'UPDATE')
            AND ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = t.oid) @> '{row_id,previous_state,due_at}'\
        """;

    private static final String ADVANCE = """
        UPDATE %s SET due_at = due_at - ? * interval '1 microsecond' WHERE state = 'WAITING' AND appended_at >= ?
        RETURNING row_id\
        """;

    private static final String DUE = """
        SELECT concat_ws(': ', type, error) FROM %s WHERE state = 'WAITING' AND due_at <= now() AND appended_at >= ?
        LIMIT 3\
        """;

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
    /// @return false if the user may update no table of scheduled messages
    boolean advance(Duration time) {
        try (var connection = DriverManager.getConnection(login.jdbcUrl(), login.user(), login.password())) {
            var since = query(connection, OffsetDateTime.class, "SELECT clock_timestamp()")
                    .getFirst()
                    .minusNanos(System.nanoTime() - testBeganNs);
            var micros = TimeUnit.MICROSECONDS.convert(time.compareTo(LONGEST) < 0 ? time : LONGEST);
            var tables = query(connection, String.class, TABLES);
            tables.forEach(table -> query(connection, Long.class, ADVANCE.formatted(table), micros, since));
            tables.forEach(table -> awaitMoved(connection, table, since));
            return !tables.isEmpty();
        } catch (SQLException failed) {
            throw failure(failed);
        }
    }

    private static void awaitMoved(Connection connection, String table, OffsetDateTime since) {
        var due = DUE.formatted(table);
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
