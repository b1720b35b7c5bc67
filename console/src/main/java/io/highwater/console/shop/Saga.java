package io.highwater.console.shop;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A saga as the orchestrator shows it.
///
/// @param awaiting absent when it has ended
/// @param detail   why it compensates, or ""
public record Saga(
        UUID sagaId,
        String type,
        UUID orderId,
        String state,
        String detail,
        Instant startedAt,
        String traceId,
        @Nullable Awaiting awaiting,
        List<Step> steps,
        List<Entry> timeline) {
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
