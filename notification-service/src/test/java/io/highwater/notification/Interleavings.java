package io.highwater.notification;

import static io.highwater.notification.Customer.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.springframework.transaction.support.TransactionTemplate;

/// Forces the order of concurrent steps with database locks.
final class Interleavings {
    private Interleavings() {}

    /// Runs and commits the transaction, and then waits for the future that it returns.
    static void inTransactionBeside(Supplier<CompletableFuture<Void>> transaction) {
        assertThat(Processes.RUNNING
                        .ofWorker(TransactionTemplate.class)
                        .<CompletableFuture<Void>>execute(_ -> transaction.get()))
                .succeedsWithin(Duration.ofSeconds(30));
    }

    /// Runs `work` on another thread, and returns once a session is blocked by a lock of the current transaction.
    static CompletableFuture<Void> blocked(Runnable work) {
        var jdbc = Processes.RUNNING.jdbc();
        int holder = jdbc.sql("SELECT pg_backend_pid()").query(Integer.class).single();
        var waiting = jdbc.sql("SELECT count(*) FROM pg_locks WHERE NOT granted AND ? = ANY (pg_blocking_pids(pid))")
                .param(holder)
                .query(Integer.class);
        var running = CompletableFuture.runAsync(work, Thread::startVirtualThread);
        SOON.until(() -> waiting.single() > 0);
        return running;
    }
}
