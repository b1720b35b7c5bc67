package io.highwater.notification;

import static io.highwater.notification.Customer.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.springframework.transaction.support.TransactionTemplate;

/// Puts steps into an order by the locks of the database.
final class Interleavings {
    private Interleavings() {}

    /// Commits, and then waits for what the transaction has started.
    static void inTransactionBeside(Supplier<CompletableFuture<Void>> transaction) {
        assertThat(Processes.RUNNING
                        .ofWorker(TransactionTemplate.class)
                        .<CompletableFuture<Void>>execute(_ -> transaction.get()))
                .succeedsWithin(Duration.ofSeconds(30));
    }

    /// Runs `work` beside the current transaction, and returns when something waits for a lock of that.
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
