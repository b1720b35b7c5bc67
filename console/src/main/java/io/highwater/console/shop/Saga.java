package io.highwater.console.shop;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A saga as the orchestrator shows it.
///
/// @param awaiting absent when it has ended
/// @param wakeAt   when it acts by itself; absent while it only waits for others
/// @param detail   why it compensates, or ""
/// @param signals  the types of the messages that its waits take; absent when there are none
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
        List<Entry> timeline,
        @Nullable List<String> signals) {
    public static final List<String> STATES =
            List.of("RUNNING", "WAITING", "COMPENSATING", "SUSPENDED", "NEEDS_OPERATOR", "COMPLETED", "REJECTED");

    /// The step that it is at, and how often that was tried.
    public record Awaiting(String step, int attempt) {}

    /// One step and its progress.
    ///
    /// @param kind absent when the orchestrator lacks the saga's version
    public record Step(String name, @Nullable String kind, String state) {
        public String service() {
            return isOwn() ? "saga-orchestrator" : serviceOf(name);
        }

        private boolean isOwn() {
            return Objects.equals(kind, "LOCAL") || Objects.equals(kind, "WAIT");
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

        public boolean isWaiting() {
            return state.equals("WAITING");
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

    /// The service that is to reply; absent when it has ended, or is at a wait or a local step.
    public @Nullable String awaitedService() {
        return awaiting == null || steps.stream().anyMatch(step -> step.name.equals(awaiting.step) && step.isOwn())
                ? null
                : serviceOf(awaiting.step);
    }

    /// Until it sends the command again, gives it up or ends its wait; absent if it will not by itself.
    public @Nullable Duration untilTimeout() {
        boolean actsByItself = state.equals("RUNNING") || state.equals("WAITING") || state.equals("COMPENSATING");
        return wakeAt == null || !actsByItself
                ? null
                : Instant.now().until(wakeAt).truncatedTo(ChronoUnit.SECONDS);
    }

    public boolean takesSignals() {
        return signals != null && !signals.isEmpty();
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
