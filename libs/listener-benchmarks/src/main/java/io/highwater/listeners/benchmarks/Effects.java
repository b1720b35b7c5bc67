package io.highwater.listeners.benchmarks;

import java.time.Duration;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The rows that the handler writes.
record Effects(JdbcClient jdbc) {
    private static final Duration PERIOD = Duration.ofMillis(500);

    /// Longer than spring-kafka needs to repeat a whole poll.
    private static final Duration STANDSTILL = Duration.ofMinutes(1);

    void reset() {
        jdbc.sql("""
            DROP TABLE IF EXISTS effect;
            CREATE TABLE effect (place serial, key int, number int, at timestamptz DEFAULT clock_timestamp())\
            """).update();
    }

    /// Returns false if no further task takes effect before there are so many.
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

    /// Rows per second, between these two rows.
    double rate(long first, long last) {
        return jdbc.sql("""
            SELECT (count(*) - 1) / extract(epoch FROM max(at) - min(at)) FROM effect WHERE place BETWEEN ? AND ?\
            """).params(first, last).query(Double.class).single();
    }

    /// Those that have at least one row.
    long tasks() {
        return count("SELECT count(DISTINCT number) FROM effect");
    }

    long doubled() {
        return count("SELECT count(*) - count(DISTINCT number) FROM effect");
    }

    /// Rows, also doubled ones, that follow the row of a later task of their key.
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
