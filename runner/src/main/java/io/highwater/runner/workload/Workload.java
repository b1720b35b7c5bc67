package io.highwater.runner.workload;

import io.highwater.runner.directory.Retry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
/// Work for a platform, with the check of its books.

public interface Workload {
    /// How long a unit is repeated.
    Duration PATIENCE = Duration.ofMinutes(10);

    Wording wording();

    /// Prepares the work and notes the opening balances. Called once, on a platform at rest.
    void open() throws InterruptedException;

    /// Does one unit of work. Called by several threads at once.
    ///
    /// @param number counts the units from 0
    /// @param key stays the same when a unit is repeated, which must not double its effect
    /// @throws PlatformException if the unit shall be repeated
    void perform(int number, UUID key) throws InterruptedException;

    /// Repeats a unit with one key until it is accepted, and returns when that was.
    default Instant performUntilDone(int number, Retry retry) throws InterruptedException {
        var key = UUID.randomUUID();
        return retry.ask(() -> {
            perform(number, key);
            return Instant.now();
        });
    }

    /// Checks the books against all units so far. Called when the platform has come to rest.
    List<Verdict> check() throws InterruptedException;

    /// Returns what else the check has found out, for the report.
    default List<String> remarks() {
        return List.of();
    }
}
