package io.highwater.saga.internal.local;

import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.saga.internal.execution.LocalStepKey;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;

/// Enforces the timeouts of local steps, and reports steps that hang.
///
/// Thread-safety: any thread.
public record LocalStepWatchdog(LocalStepExecutor steps, LocalStepQueue queue, Tenancy tenancy) {
    public static final Duration INTERVAL = Duration.ofMillis(100);

    /// Aborts the attempts that have timed out. Needs no pooled connection, and runs no application code.
    public void abortOverdue() {
        steps.abortOverdue();
    }

    /// Records failures for hung threads, which Java cannot stop, and fails the queued attempts that they block.
    public void noteFailures() {
        var attempts = steps.attempts();
        attempts.stream()
                .filter(attempt -> attempt.unnotedFailure().isPresent())
                .forEach(attempt -> ifReachable(attempt.tenant(), () -> steps.noteFailure(attempt)));
        var stuck = attempts.stream()
                .filter(LocalStepAttempt::isStuck)
                .map(attempt -> new LocalStepQueue.Lane(attempt.tenant(), LocalStepKey.of(attempt.saga())))
                .toList();
        queue.drainBlockedBy(stuck)
                .forEach((lane, sagas) -> sagas.forEach(sagaId -> ifReachable(
                        lane.tenant(),
                        () -> steps.refuse(
                                sagaId,
                                lane.code(),
                                new TimeoutException(
                                        "has no thread, because earlier attempts ignore their timeout")))));
    }

    private void ifReachable(String tenant, Runnable work) {
        if (tenancy.isReachable(tenant)) {
            tenancy.current().run(tenant, work);
        }
    }

    /// Describes the slow attempts for the health indicator.
    public List<String> waitingFor() {
        return steps.attempts().stream()
                .filter(LocalStepAttempt::isSlow)
                .map(LocalStepAttempt::toString)
                .toList();
    }
}
