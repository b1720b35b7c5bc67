package io.highwater.outbox.consume.internal.failure;

import java.time.Duration;
import org.springframework.util.backoff.BackOffExecution;

/// The back-off for retries of one record that keep its worker and use up no attempt: during an outage, and after a
/// conflict with another transaction. A sleeping worker also reduces the load on the server or the row.
///
/// Thread-safety: none.
public final class InPlaceRetries {
    private static final RetryPolicy.Delays CONFLICT_DELAYS =
            new RetryPolicy.Delays(Duration.ofMillis(10), 2, Duration.ofMillis(500), Duration.ofMillis(10));

    /// Conflicts per attempt. A message that always conflicts, as with a stale version, must become a dead letter.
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

    /// Returns the delay in milliseconds, or [BackOffExecution#STOP] if the failure counts as an attempt.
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
