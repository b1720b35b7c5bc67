package io.highwater.outbox.consume.internal.failure;

import java.time.Duration;
import org.springframework.util.backoff.BackOffExecution;

/// The retries of one record for which its key keeps its worker, and which use up no attempt: those
/// in an outage, and those after a
/// conflict with another transaction. Each worker that sleeps is one less to press on the server or on the row.
///
/// Thread-safety: none.
public final class InPlaceRetries {
    private static final RetryPolicy.Delays CONFLICT_DELAYS =
            new RetryPolicy.Delays(Duration.ofMillis(10), 2, Duration.ofMillis(500), Duration.ofMillis(10));

    /// A message can also conflict by itself, as with an outdated version, and must become a dead letter in the end.
    private static final int MAX_CONFLICTS = 50;

    private final RetryPolicy policy;
    private final BackOffExecution outage = RetryPolicy.Delays.DEFAULT.backOff().start();
    private final BackOffExecution conflict = CONFLICT_DELAYS.backOff().start();
    private int conflicts;
    private int failures;

    public InPlaceRetries(RetryPolicy policy) {
        this.policy = policy;
    }

    public int failures() {
        return failures;
    }

    /// Returns milliseconds, or [BackOffExecution#STOP] if the failure counts as an attempt.
    public long nextBackOff(RecordFailure failure) {
        failures++;
        if (failure instanceof RecordFailure.Outage) {
            return outage.nextBackOff();
        }
        return Causes.isContention(failure) && policy.isRetryable(failure) && ++conflicts < MAX_CONFLICTS
                ? conflict.nextBackOff()
                : BackOffExecution.STOP;
    }
}
