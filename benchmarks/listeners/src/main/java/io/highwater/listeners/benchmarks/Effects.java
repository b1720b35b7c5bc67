package io.highwater.listeners.benchmarks;

import java.time.Duration;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Queries the table `effect`, into which the handler inserts a row for each task.
record Effects(JdbcClient jdbc) {
    private static final Duration PERIOD = Duration.ofMillis(500);

    /// Timeout without progress. It is longer than spring-kafka needs to repeat a whole poll.
    private static final Duration STANDSTILL = Duration.ofMinutes(1);

    void reset() {
        jdbc.sql("""
            DROP TABLE IF EXISTS effect;
            CREATE TABLE effect (place serial, key int, number int, at timestamptz DEFAULT clock_timestamp())\
            """).update();
    }

    /// Waits until `count` tasks have a row. Returns false if progress stops before that.
    boolean awaitTasks(long count) throws InterruptedException {
        var unchanged = Duration.ZERO;
        for (var done = tasks(); done < count; ) {
            if (unchanged.compareTo(STANDSTILL) >= 0) {
                return false;
            }
            Thread.sleep(PERIOD);
            var before = done;
            done = tasks();
            unchanged = done == before ? unchanged.plus(PERIOD) : Duration.ZERO;
        }
        return true;
    }

    /// Returns the rows per second between the two row numbers.
    double rate(long first, long last) {
        return jdbc.sql("""
            SELECT (count(*) - 1) / extract(epoch FROM max(at) - min(at)) FROM effect WHERE place BETWEEN ? AND ?\
            """).params(first, last).query(Double.class).single();
    }

    /// Counts the tasks that have at least one row.
    long tasks() {
        return count("SELECT count(DISTINCT number) FROM effect");
    }

    long doubled() {
        return count("SELECT count(*) - count(DISTINCT number) FROM effect");
    }

    /// Counts the rows, including duplicates, that follow the row of a later task with the same key.
    long reordered() {
        return count("""
            SELECT count(*) FROM (SELECT number, max(number) OVER (PARTITION BY key ORDER BY place) AS latest FROM effect)
            WHERE number < latest\
            """);
    }

    private long count(String sql) {
        return jdbc.sql(sql).query(Long.class).single();
    }
}
