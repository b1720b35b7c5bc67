package io.highwater.saga.web;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.highwater.saga.engine.Leg;
import io.highwater.saga.engine.Operation;
import io.highwater.saga.engine.ParticipantProgress.Answer;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.SagaState;
import io.highwater.saga.engine.SagaState.StepState;
import io.highwater.saga.engine.SagaState.Withdrawn;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.Step;
import io.highwater.saga.engine.StepKind;
import io.highwater.saga.engine.StepStatus;
import io.highwater.saga.engine.TimelineEntry;
import io.highwater.saga.engine.internal.ElementRange;
import io.highwater.saga.store.StoredSaga;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// One saga with its steps and its timeline.
///
/// @param businessKey a single entry, keyed by the configured name of the business key
/// @param wakeAt when the saga's next timer is due; absent if no timer is running
/// @param traceId the trace in which the saga started; empty if it was not traced
/// @param awaiting the command whose reply is awaited, the most urgent of several; absent if the saga has ended
/// @param alongside the other awaited commands, if steps run in parallel
/// @param ranAfterSkip the skipped steps that have run after all. They come first in `awaiting`, even after the end
/// @param signals the message types that the saga's current and later waits accept
/// @param actions the actions that the saga allows now, such as `skip-step`, each with the steps that it can name
record SagaResource(
        UUID sagaId,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String tenant,
        String type,
        int version,
        @JsonAnyGetter Map<String, String> businessKey,
        SagaStatus state,
        String reason,
        String detail,
        Instant startedAt,
        Instant updatedAt,
        Instant expiresAt,
        @Nullable Instant wakeAt,
        String traceId,
        @Nullable AwaitingResource awaiting,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<AwaitingResource> alongside,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> ranAfterSkip,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> signals,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, List<String>> actions,
        List<StepResource> steps,
        List<TimelineEntry> timeline) {
    /// An awaited command, and how often it was sent.
    ///
    /// @param topic the command's topic; absent for a wait, a local step, or a version that is not defined
    /// @param behind the last answer to an earlier command of that topic; absent unless this one has had to wait
    record AwaitingResource(
            String step,
            String leg,
            int attempt,
            @Nullable String topic,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Answer behind) {}

    /// One step's kind and progress.
    ///
    /// @param kind absent if the saga's version is not defined
    /// @param topic the command's topic; absent if the version is not defined, or the step sends no command
    /// @param elements the element ranges of a `ForEach` step that has begun, in order
    record StepResource(
            String name,
            @Nullable StepKind kind,
            StepStatus state,
            @Nullable String topic,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ElementsResource> elements) {}

    /// Adjacent elements of a step that are in the same state, by zero-based index. `last` is inclusive.
    record ElementsResource(int first, int last, StepStatus state) {}

    static SagaResource of(
            StoredSaga saga,
            @Nullable SagaDefinition<?> definition,
            List<String> signals,
            Map<Operation.Action, List<String>> actions,
            List<TimelineEntry> timeline,
            String tenant,
            String businessKeyName) {
        var state = saga.state();
        var awaited = state.openByUrgency().stream()
                .map(it -> new AwaitingResource(
                        it.step(),
                        it.leg().name(),
                        it.attempt(),
                        topic(definition, it.leg(), it.step()),
                        state.sent(it)
                                .filter(_ -> it.dueAt() != null)
                                .map(SagaState.Sent::ahead)
                                .orElse(null)))
                .toList();
        var steps = state.steps().stream()
                .filter(step -> rangeOf(step, saga).isEmpty())
                .map(step -> new StepResource(
                        step.name(),
                        kind(definition, step.name()),
                        step.status(),
                        topic(definition, Leg.ACTION, step.name()),
                        elementsOf(step.name(), saga)))
                .toList();
        return new SagaResource(
                saga.id(),
                tenant,
                saga.type(),
                saga.version(),
                Map.of(businessKeyName, saga.businessKey()),
                state.status(),
                state.failure().reason(),
                state.failure().detail(),
                state.startedAt(),
                saga.updatedAt(),
                state.expiresAt(),
                state.wakeUp().orElse(null),
                traceId(saga.traceparent()),
                awaited.isEmpty() ? null : awaited.getFirst(),
                awaited.stream().skip(1).toList(),
                state.ranAfterSkip().stream().map(Withdrawn::step).toList(),
                signals,
                byPath(actions),
                steps,
                timeline);
    }

    private static Map<String, List<String>> byPath(Map<Operation.Action, List<String>> actions) {
        var byPath = new LinkedHashMap<String, List<String>>();
        actions.forEach((action, steps) ->
                byPath.put(action.name().toLowerCase(Locale.ROOT).replace('_', '-'), steps));
        return byPath;
    }

    private static List<ElementsResource> elementsOf(String step, StoredSaga saga) {
        return saga.state().steps().stream()
                .flatMap(state -> rangeOf(state, saga)
                        .filter(range -> range.step().equals(step))
                        .map(range -> new ElementsResource(range.first(), range.last(), state.status()))
                        .stream())
                .toList();
    }

    /// Parses an element range. The outline distinguishes it from a step with such a name, without the definition.
    private static Optional<ElementRange> rangeOf(StepState state, StoredSaga saga) {
        return ElementRange.parse(state.name()).filter(range -> saga.outline().contains(range.step() + "[*]"));
    }

    private static @Nullable StepKind kind(@Nullable SagaDefinition<?> definition, String step) {
        return definition == null ? null : definition.step(step).map(Step::kind).orElse(null);
    }

    private static @Nullable String topic(@Nullable SagaDefinition<?> definition, Leg leg, String step) {
        return definition == null ? null : definition.topicOf(leg, step).orElse(null);
    }

    /// Extracts the trace id from `00-<trace id>-<span id>-<flags>`.
    private static String traceId(String traceparent) {
        var parts = traceparent.split("-", -1);
        return parts.length == 4 ? parts[1] : "";
    }
}
