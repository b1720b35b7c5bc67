package io.highwater.saga.internal.local;

import io.highwater.saga.internal.execution.LocalStepKey;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;

/// Enforces the timeouts of local steps, and reports steps that hang.
///
/// Thread-safety: any thread.
public record LocalStepWatchdog(LocalStepExecutor steps, LocalStepQueue queue) {
    public static final Duration INTERVAL = Duration.ofMillis(100);

    /// Aborts the attempts that have timed out. Needs no pooled connection, and runs no application code.
    public void abortOverdue() {
        steps.abortOverdue();
    }

    /// Records failures for hung threads, which Java cannot stop, and fails the queued attempts that they block.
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

    /// Describes the slow attempts for the health indicator.
    public List<String> waitingFor() {
        return steps.attempts().stream()
                .filter(LocalStepAttempt::isSlow)
                .map(LocalStepAttempt::toString)
                .toList();
    }
}
