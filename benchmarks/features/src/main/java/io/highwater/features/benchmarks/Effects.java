package io.highwater.features.benchmarks;

import io.highwater.outbox.AfterCommit;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.util.Assert;

/// The work of every handler, which is a row for each item.
///
/// Thread-safety: any thread, for one feature at a time.
@Component
class Effects {

    private static final int TIMEOUT_MINUTES = 10;

    private final JdbcTemplate jdbc;
    private final Semaphore committed = new Semaphore(0);

    Effects(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    void add(String feature, List<Item> items) {
        jdbc.batchUpdate(
                "INSERT INTO effect VALUES (?, ?)",
                items.stream().map(item -> new Object[] {feature, item.id()}).toList());
        AfterCommit.run(() -> committed.release(items.size()));
    }

    void clear(String feature) {
        jdbc.update("DELETE FROM effect WHERE feature = ?", feature);
    }

    /// Waits until this many further rows are committed.
    void await(int rows) throws InterruptedException {
        Assert.state(
                committed.tryAcquire(rows, TIMEOUT_MINUTES, TimeUnit.MINUTES), "rows are missing; see target/logs");
    }
}
