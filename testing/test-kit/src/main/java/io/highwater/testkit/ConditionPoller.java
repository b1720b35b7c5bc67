package io.highwater.testkit;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Waits for a condition.
final class ConditionPoller {
    /// Default timeout, enough for a consumer group to form on a busy build server. Only failing tests reach it.
    static final Duration DEFAULT = Duration.ofSeconds(30);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private ConditionPoller() {}

    /// Polls a condition. Returns false if it did not become true within the timeout.
    static boolean until(Duration timeout, BooleanSupplier condition) {
        long beganNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (Duration.ofNanos(System.nanoTime() - beganNs).compareTo(timeout) >= 0) {
                return false;
            }
            try {
                Thread.sleep(POLL_INTERVAL);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("Interrupted while waiting for the embedded broker", interrupted);
            }
        }
        return true;
    }

    static String text(Duration duration) {
        return duration.toMillisPart() == 0 ? duration.toSeconds() + " s" : duration.toMillis() + " ms";
    }
}
