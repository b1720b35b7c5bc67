package io.highwater.saga;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/// Enforces the timeouts of local steps, and names those that hang.
///
/// Thread-safety: any thread.
record LocalWatchdog(LocalSteps steps, LocalQueue queue) {
    static final Duration INTERVAL = Duration.ofMillis(100);

    /// Uses the database only after a failure.
    void check() {
        var attempts = steps.attempts();
        attempts.forEach(LocalAttempt::check);
        attempts.forEach(steps::noteFailure);
        attempts.stream()
                .filter(LocalAttempt::isStuck)
                .collect(Collectors.groupingBy(attempt -> LocalCode.of(attempt.saga()), Collectors.counting()))
                .forEach(this::refuseIfNoThreadIsLeft);
    }

    /// For health.
    List<String> waitingFor() {
        return steps.attempts().stream()
                .filter(LocalAttempt::isSlow)
                .map(LocalAttempt::toString)
                .toList();
    }

    /// Java cannot stop a thread. Without this, a step with a timeout could wait for one without end.
    private void refuseIfNoThreadIsLeft(LocalCode code, long stuck) {
        if (stuck >= queue.threadsPerCode()) {
            var reason = new TimeoutException("has no thread, because earlier attempts ignore their timeout");
            queue.drain(code).forEach(sagaId -> steps.refuse(sagaId, code, reason));
        }
    }
}
