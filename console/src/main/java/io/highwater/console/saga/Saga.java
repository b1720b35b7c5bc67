package io.highwater.console.saga;

import io.highwater.catalog.ServiceCatalog;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A saga as its service reports it.
///
/// @param service the service that runs the saga
/// @param sagaPage the path of the saga's page
/// @param awaiting null if the saga has ended
/// @param wakeAt when the saga's next timer fires; null if it only waits for input
/// @param detail why the saga compensates, or empty
/// @param signals the message types that its wait steps accept; null if there are none
/// @param ranAfterSkip the skipped steps that have run after all; null if there are none
/// @param actions the steps for which each action is allowed, by its path; null if none is
public record Saga(
        UUID sagaId,
        String service,
        String sagaPage,
        String type,
        String businessKey,
        @Nullable String tenant,
        String state,
        String detail,
        Instant startedAt,
        @Nullable Instant wakeAt,
        String traceId,
        @Nullable Awaiting awaiting,
        List<Step> steps,
        List<Entry> timeline,
        @Nullable List<String> signals,
        @Nullable List<String> ranAfterSkip,
        @Nullable Map<String, List<String>> actions) {
    public static final List<String> STATES =
            List.of("RUNNING", "WAITING", "COMPENSATING", "SUSPENDED", "NEEDS_OPERATOR", "COMPLETED", "REJECTED");

    /// The age until which a saga that moves is probably about to end.
    private static final Duration YOUTH = Duration.ofSeconds(2);

    /// The current step and its attempt count.
    ///
    /// @param leg `ACTION`, or `COMPENSATION` while the step is undone
    /// @param behind null unless the command has had to wait behind others
    public record Awaiting(
            String step,
            @Nullable String leg,
            int attempt,
            @Nullable String topic,
            @Nullable Behind behind) {}

    /// The earlier command of the same topic that was answered last.
    public record Behind(Instant sentAt, Instant answeredAt) {}

    /// One step and its progress.
    ///
    /// @param kind null if the service lacks the saga's version
    /// @param elements null unless the step runs for each element of a list and has begun
    public record Step(
            String name,
            @Nullable String kind,
            String state,
            @Nullable String topic,
            @Nullable List<Elements> elements) {
        private boolean isAwaitedAs(String awaited) {
            return name.equals(awaited) || (elements != null && awaited.startsWith(name + "["));
        }

        /// @param pending the state to show for elements that have not begun
        private List<ElementCount> elementCounts(String pending) {
            var counts = new LinkedHashMap<String, Integer>();
            for (var range : Objects.requireNonNullElse(elements, List.<Elements>of())) {
                counts.merge(
                        range.state.equals("PENDING") ? pending : range.state,
                        range.last - range.first + 1,
                        Integer::sum);
            }
            return counts.entrySet().stream()
                    .map(count -> new ElementCount(count.getValue(), count.getKey()))
                    .toList();
        }

        private boolean isOwn() {
            return Objects.equals(kind, "LOCAL") || Objects.equals(kind, "WAIT");
        }
    }

    /// Adjacent elements of a step that are in the same state.
    ///
    /// @param last inclusive
    public record Elements(int first, int last, String state) {}

    /// The number of a step's elements in one state.
    public record ElementCount(int count, String state) {}

    /// An entry of the saga's timeline.
    ///
    /// @param actor `saga`, or an operator's name
    public record Entry(Instant at, String what, String actor, String step, String detail) {}

    /// A step as the saga's page shows it.
    ///
    /// @param state `NEVER` for a step that will not run
    /// @param attempt 0 unless the step's reply is pending
    public record Progress(String name, String service, String state, int attempt, List<ElementCount> elements) {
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
                        step.isOwn() ? service : serviceOf(step.topic),
                        hasFailed && step.state.equals("PENDING") ? "NEVER" : step.state,
                        awaiting != null && step.isAwaitedAs(awaiting.step) ? awaiting.attempt : 0,
                        step.elementCounts(hasFailed ? "NOT_BEGUN" : "PENDING")))
                .toList();
    }

    /// Returns the actions that the saga allows now, apart from a signal.
    public List<SagaAction> allowed() {
        return SagaAction.allOf(this);
    }

    /// Whether the saga has only just begun, so that a page need not explain its actions yet.
    public boolean isYoung() {
        return (state.equals("RUNNING") || state.equals("COMPENSATING"))
                && startedAt.plus(YOUTH).isAfter(Instant.now());
    }

    SagaAction.Work workOf(String awaited) {
        if (ranAfterSkip != null && ranAfterSkip.contains(awaited)) {
            return SagaAction.Work.RAN_AFTER_SKIP;
        }
        Step step = steps.stream()
                .filter(each -> each.isAwaitedAs(awaited))
                .findFirst()
                .orElse(null);
        if (step == null) {
            return SagaAction.Work.COMMAND;
        }
        // The leg of a step that ran after its skip says nothing about the others.
        if (step.state.equals("COMPENSATING")
                || (awaiting != null && !hasRunAfterSkip() && "COMPENSATION".equals(awaiting.leg))) {
            return SagaAction.Work.COMPENSATION;
        }
        return switch (step.kind) {
            case "WAIT" -> SagaAction.Work.WAIT;
            case "LOCAL" -> SagaAction.Work.CODE;
            case null, default -> SagaAction.Work.COMMAND;
        };
    }

    /// Returns the service whose reply is pending, or null if the saga has ended or is at a wait or local step.
    public @Nullable String awaitedService() {
        return awaiting == null || awaiting.topic == null || hasRunAfterSkip() ? null : serviceOf(awaiting.topic);
    }

    /// Returns the time until the saga resends or abandons its command or ends its wait, or null if no timer runs.
    public @Nullable Duration untilTimeout() {
        boolean actsByItself = state.equals("RUNNING") || state.equals("WAITING") || state.equals("COMPENSATING");
        return wakeAt == null || !actsByItself
                ? null
                : Instant.now().until(wakeAt).truncatedTo(ChronoUnit.SECONDS);
    }

    public boolean takesSignals() {
        return signals != null && !signals.isEmpty();
    }

    public boolean hasRunAfterSkip() {
        return ranAfterSkip != null && !ranAfterSkip.isEmpty();
    }

    /// Returns the service that reads a command topic, or the topic's name unless `services.yml` lists exactly one.
    private static String serviceOf(@Nullable String topic) {
        if (topic == null) {
            return "";
        }
        List<String> readers = ServiceCatalog.current().readersOf(topic);
        return readers.size() == 1 ? readers.getFirst() : topic;
    }
}
