package io.highwater.saga.internal.store;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.highwater.saga.engine.Failure;
import io.highwater.saga.engine.Leg;
import io.highwater.saga.engine.SagaState;
import io.highwater.saga.engine.SagaState.Awaiting;
import io.highwater.saga.engine.SagaState.StepState;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.StepStatus;
import io.highwater.saga.store.StoredSaga;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// The JSON format of the column `state`. Stored sagas have this format, so fields may only be added.
///
/// @param awaiting the most urgent of the awaited commands; null if the saga has ended
/// @param alongside the other awaited commands
/// @param hold `NONE`, `SUSPENDED` or `NEEDS_OPERATOR`
/// @param wakeAt the earliest time at which a command is due
/// @param replies the stored replies; absent if there are none
/// @param exactData empty if the column `data` holds the data exactly; absent if an earlier release wrote the saga
/// @param withdrawn the commands of skipped steps; absent if there are none
/// @param unanswered absent if there are none
@JsonInclude(JsonInclude.Include.NON_NULL)
record StateJson(
        List<StepState> steps,
        @Nullable Awaited awaiting,
        @Nullable List<Awaited> alongside,
        String hold,
        Failure failure,
        Instant startedAt,
        Instant expiresAt,
        @Nullable Instant wakeAt,
        @Nullable Map<String, StoredSaga.Reply> replies,
        @Nullable Exact exactData,
        @Nullable List<SagaState.Withdrawn> withdrawn,
        @Nullable List<SagaState.Sent> unanswered) {
    /// A separate mapper, because the settings of the application's mapper may change.
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /// @param dueAt the due time; for a single awaited command, `wakeAt` takes precedence if present
    /// @param notBegun the real values of a step that failed to begin. Earlier releases would treat it as begun,
    ///     and end its wait or skip its condition. They see a held step instead, and escalate to an operator
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Awaited(
            Leg leg,
            String step,
            int attempt,
            @Nullable Instant dueAt,
            @Nullable Awaiting notBegun) {
        static Awaited of(Awaiting it, SagaState state) {
            return it.attempt() > 0 && state.steps().contains(new StepState(it.step(), StepStatus.PENDING))
                    ? new Awaited(it.leg(), it.step(), 0, null, it)
                    : new Awaited(it.leg(), it.step(), it.attempt(), it.dueAt(), null);
        }

        Awaiting dueAt(@Nullable Instant time) {
            return notBegun == null ? new Awaiting(leg, step, attempt, time) : notBegun;
        }
    }

    /// The stored form of [ExactData].
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    record Exact(@Nullable String json, @Nullable Map<String, String> types) {
        ExactData toExactData() {
            return json == null
                    ? ExactData.IN_COLUMN
                    : new ExactData(json, Objects.requireNonNullElse(types, Map.of()), false);
        }
    }

    static String write(StoredSaga saga) {
        var state = saga.state();
        var awaited = state.awaitingByUrgency().stream()
                .map(it -> Awaited.of(it, state))
                .toList();
        var needsOperator = state.status() == SagaStatus.NEEDS_OPERATOR;
        var hold = state.suspended() ? "SUSPENDED" : needsOperator ? "NEEDS_OPERATOR" : "NONE";
        return JSON.writeValueAsString(new StateJson(
                state.steps(),
                awaited.isEmpty() ? null : awaited.getFirst(),
                awaited.size() > 1 ? awaited.subList(1, awaited.size()) : null,
                hold,
                new Failure(
                        SagaColumns.text(state.failure().reason()),
                        SagaColumns.text(state.failure().detail())),
                state.startedAt(),
                state.expiresAt(),
                awaited.size() == 1 && awaited.getFirst().notBegun() != null
                        ? null
                        : state.wakeUp().orElse(null),
                saga.replies().isEmpty() ? null : saga.replies(),
                Optional.ofNullable(saga.exactData())
                        .map(it -> new Exact(it.json(), it.types()))
                        .orElse(null),
                state.withdrawn().isEmpty() ? null : state.withdrawn(),
                state.unanswered().isEmpty() ? null : state.unanswered()));
    }

    static StateJson read(String column) {
        return JSON.readValue(column, StateJson.class);
    }

    SagaState toState() {
        var awaited = alongside == null
                ? Stream.ofNullable(awaiting).map(it -> it.dueAt(wakeAt == null ? it.dueAt() : wakeAt))
                : Stream.concat(Stream.ofNullable(awaiting), alongside.stream()).map(it -> it.dueAt(it.dueAt()));
        return new SagaState(
                steps,
                awaited.toList(),
                hold.equals("SUSPENDED"),
                failure,
                startedAt,
                expiresAt,
                Objects.requireNonNullElse(withdrawn, List.of()),
                Objects.requireNonNullElse(unanswered, List.of()));
    }
}
