package io.highwater.saga.internal.execution;

import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.LogText;
import io.highwater.saga.engine.TimelineEntry;
import io.highwater.saga.internal.store.ParkedInputs;
import io.highwater.saga.internal.store.SagaStore;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionOperations;

/// Lists and discards the current tenant's parked inputs whose delivery fails.
///
/// Thread-safety: any thread.
public record FailedInputs(
        ParkedInputs parked, SagaStore store, SagaExecutor executor, TransactionOperations transactions) {
    private static final Logger LOG = LoggerFactory.getLogger(FailedInputs.class);

    /// Returns the oldest ones.
    public List<ParkedInputs.Failed> list(int limit) {
        return parked.failed(0, limit);
    }

    /// Gives an input up, and notes that in its saga's timeline. Returns false if no such input has failed.
    public boolean discard(long number, String operator, String reason) {
        return transactions.execute(_ -> parked.failed(number, 1).stream()
                .anyMatch(input -> input.number() == number && discard(input, operator, reason)));
    }

    private boolean discard(ParkedInputs.Failed input, String operator, String reason) {
        var saga = Optional.ofNullable(input.sagaId()).flatMap(store::lock);
        if (parked.take(input.number()).isEmpty()) {
            return false;
        }
        var detail = "discarded the parked %s: %s"
                .formatted(input.messageType().isEmpty() ? "cancellation" : input.messageType(), reason);
        saga.ifPresent(locked -> executor.note(
                locked, new TimelineEntry(executor.now(), TimelineEntry.What.OPERATOR_RESOLVED, operator, "", detail)));
        AfterCommit.run(() -> LOG.warn("{} has discarded the parked input {}", LogText.of(operator), input.number()));
        return true;
    }
}
