package io.highwater.console.shop;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A saga as the orchestrator shows it.
///
/// @param awaiting absent when it has ended
/// @param wakeAt   when it acts by itself; absent while it only waits for others
/// @param detail   why it compensates, or ""
public record Saga(
        UUID sagaId,
        String type,
        UUID orderId,
        String state,
        String detail,
        Instant startedAt,
        @Nullable Instant wakeAt,
        String traceId,
        @Nullable Awaiting awaiting,
        List<Step> steps,
        List<Entry> timeline) {
    public static final List<String> STATES =
            List.of("RUNNING", "COMPENSATING", "SUSPENDED", "NEEDS_OPERATOR", "COMPLETED", "REJECTED");

    /// The command whose answer is missing, and how often it was sent.
    public record Awaiting(String step, int attempt) {
        public String service() {
            return serviceOf(step);
        }
    }

    /// One step and its progress.
    public record Step(String name, String state) {
        public String service() {
            return serviceOf(name);
        }
    }

    /// One line of its history.
    ///
    /// @param actor `saga`, or an operator
    public record Entry(Instant at, String what, String actor, String step, String detail) {}

    /// A step as the saga's page shows it.
    ///
    /// @param state   `NEVER` for one that will not run
    /// @param attempt 0 unless its answer is awaited
    public record Progress(String name, String service, String state, int attempt) {
        public boolean isNever() {
            return state.equals("NEVER");
        }
    }

    public List<Progress> progress() {
        // A saga that has begun to compensate never goes forward again.
        boolean hasFailed = state.equals("REJECTED")
                || state.equals("COMPENSATING")
                || steps.stream().anyMatch(step -> step.state.startsWith("COMPENSAT"));
        return steps.stream()
                .map(step -> new Progress(
                        step.name,
                        step.service(),
                        hasFailed && step.state.equals("PENDING") ? "NEVER" : step.state,
                        awaiting != null && awaiting.step.equals(step.name) ? awaiting.attempt : 0))
                .toList();
    }

    /// Until it sends the command again or gives it up; absent if it will not by itself.
    public @Nullable Duration untilTimeout() {
        boolean actsByItself = state.equals("RUNNING") || state.equals("COMPENSATING");
        return wakeAt == null || !actsByItself
                ? null
                : Instant.now().until(wakeAt).truncatedTo(ChronoUnit.SECONDS);
    }

    public boolean isSuspended() {
        return state.equals("SUSPENDED");
    }

    /// The orchestrator knows topics and no services. A step is named after what it changes.
    private static String serviceOf(String step) {
        if (step.endsWith("-stock")) {
            return "inventory-service";
        }
        return step.endsWith("-payment") ? "payment-service" : "order-service";
    }
}
