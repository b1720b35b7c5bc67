package io.highwater.console.shop;

import com.fasterxml.jackson.annotation.JsonAlias;
import io.highwater.catalog.ServiceCatalog;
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
        @JsonAlias("orderId") String businessKey,
        String state,
        String detail,
        Instant startedAt,
        @Nullable Instant wakeAt,
        String traceId,
        @Nullable Awaiting awaiting,
        List<Step> steps,
        List<Entry> timeline,
        @Nullable List<String> signals)
        implements SagaIdentity {
    public static final List<String> STATES =
            List.of("RUNNING", "WAITING", "COMPENSATING", "SUSPENDED", "NEEDS_OPERATOR", "COMPLETED", "REJECTED");

    /// The step that it is at, and how often that was tried.
    public record Awaiting(
            String step, int attempt, @Nullable String topic) {}

    /// One step and its progress.
    ///
    /// @param kind absent when the orchestrator lacks the saga's version
    public record Step(
            String name,
            @Nullable String kind,
            String state,
            @Nullable String topic) {
        public String service() {
            return isOwn() ? "saga-orchestrator" : serviceOf(topic);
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
        return awaiting == null || awaiting.topic == null ? null : serviceOf(awaiting.topic);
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

    /// The service that reads the topic of a command. Unless `services.yml` names exactly one, the topic stands for it.
    private static String serviceOf(@Nullable String topic) {
        if (topic == null) {
            return "";
        }
        List<String> readers = ServiceCatalog.current().readersOf(topic);
        return readers.size() == 1 ? readers.getFirst() : topic;
    }
}
