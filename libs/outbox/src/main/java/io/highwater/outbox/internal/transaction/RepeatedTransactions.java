package io.highwater.outbox.internal.transaction;

import io.highwater.outbox.internal.outage.Failure;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.retry.RetryPolicy;
import org.springframework.core.retry.RetryTemplate;
import org.springframework.transaction.support.TransactionCallback;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Repeats a transaction after a [serialization failure][Failure#isSerializationFailure], so that the libraries work at
/// each default isolation level. They cannot lower the level instead, because the application's code shares their
/// transactions. A transaction that is only joined is left to its owner, and so is one whose rollback has detached the
/// entities that open-in-view keeps for its caller: a repetition would lose their changes.
///
/// Thread-safety: any thread.
public record RepeatedTransactions(TransactionOperations transactions) implements TransactionOperations {
    @Override
    public <T extends @Nullable Object> T execute(TransactionCallback<T> work) {
        if (ThreadConnections.hasEntitiesOutsideTransaction()) {
            return transactions.execute(work);
        }
        var outcome = new Outcome();
        return repeat(
                () -> transactions.execute(status -> {
                    if (status.isNewTransaction() || !TransactionSynchronizationManager.isActualTransactionActive()) {
                        TransactionSynchronizationManager.registerSynchronization(outcome);
                    }
                    return work.doInTransaction(status);
                }),
                () -> outcome.hasFailed);
    }

    /// Repeats a transaction that the caller begins in another way, and that throws nothing once it has committed.
    public static void repeat(Runnable transaction) {
        repeat(
                () -> {
                    transaction.run();
                    return true;
                },
                () -> true);
    }

    /// Gives up after about ten seconds, because work that always conflicts must end too.
    private static <T extends @Nullable Object> T repeat(Supplier<T> transaction, BooleanSupplier isRepeatable) {
        var policy = RetryPolicy.builder()
                .predicate(thrown -> Failure.isSerializationFailure(thrown) && isRepeatable.getAsBoolean())
                .maxRetries(60)
                .delay(Duration.ofMillis(2))
                .jitter(Duration.ofMillis(2))
                .multiplier(2)
                .maxDelay(Duration.ofMillis(200))
                .build();
        return new RetryTemplate(policy).invoke(transaction);
    }

    /// Tells a failed transaction from a committed one whose callback has thrown, which must not run twice.
    private static final class Outcome implements TransactionSynchronization {
        private boolean hasFailed;

        @Override
        public void afterCompletion(int status) {
            hasFailed = status != STATUS_COMMITTED;
        }
    }
}
