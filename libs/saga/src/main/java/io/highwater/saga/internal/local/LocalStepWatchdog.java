package io.highwater.saga.internal.local;

import io.highwater.saga.internal.execution.LocalStepKey;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;

/// Enforces the timeouts of local steps, and names those that hang.
///
/// Thread-safety: any thread.
public record LocalStepWatchdog(LocalStepExecutor steps, LocalStepQueue queue) {
    public static final Duration INTERVAL = Duration.ofMillis(100);

    /// Needs no connection of the pool, and runs no code of the application.
    public void abortOverdue() {
        steps.attempts().forEach(LocalStepAttempt::check);
    }

    /// Java cannot stop a thread. So this notes its failure for it, and fails the attempts that would wait for it.
    public void noteFailures() {
        var attempts = steps.attempts();
        attempts.forEach(steps::noteFailure);
        var stuck = attempts.stream()
                .filter(LocalStepAttempt::isStuck)
                .map(attempt -> LocalStepKey.of(attempt.saga()))
                .toList();
        queue.drainBlockedBy(stuck)
                .forEach((code, sagas) -> sagas.forEach(sagaId -> steps.refuse(
                        sagaId,
                        code,
                        new TimeoutException("has no thread, because earlier attempts ignore their timeout"))));
    }

    /// For health.
    public List<String> waitingFor() {
        return steps.attempts().stream()
                .filter(LocalStepAttempt::isSlow)
                .map(LocalStepAttempt::toString)
                .toList();
    }
}
