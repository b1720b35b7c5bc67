package io.highwater.saga;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;

/// Enforces the timeouts of local steps, and names those that hang.
///
/// Thread-safety: any thread.
record LocalWatchdog(LocalSteps steps, LocalQueue queue) {
    static final Duration INTERVAL = Duration.ofMillis(100);

    /// Needs no connection of the pool, and runs no code of the application.
    void abortOverdue() {
        steps.attempts().forEach(LocalAttempt::check);
    }

    /// Java cannot stop a thread. So this notes its failure for it, and fails the attempts that would wait for it.
    void noteFailures() {
        var attempts = steps.attempts();
        attempts.forEach(steps::noteFailure);
        var stuck = attempts.stream()
                .filter(LocalAttempt::isStuck)
                .map(attempt -> LocalCode.of(attempt.saga()))
                .toList();
        queue.drainBlockedBy(stuck)
                .forEach((code, sagas) -> sagas.forEach(sagaId -> steps.refuse(
                        sagaId,
                        code,
                        new TimeoutException("has no thread, because earlier attempts ignore their timeout"))));
    }

    /// For health.
    List<String> waitingFor() {
        return steps.attempts().stream()
                .filter(LocalAttempt::isSlow)
                .map(LocalAttempt::toString)
                .toList();
    }
}
