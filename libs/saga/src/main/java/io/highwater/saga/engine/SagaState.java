package io.highwater.saga.engine;

import io.highwater.saga.engine.internal.ElementName;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Where a saga stands. It waits for the steps of one stage, or it has ended.
///
/// ```
///              all actions done
///   RUNNING ───────────────────────▶ COMPLETED
///      │ refused; or silent or cancelled before the pivot is sent
///      ▼
///   COMPENSATING ──────────────────▶ REJECTED
///              all compensated, rejection confirmed
///
///   RUNNING ⇄ WAITING                        for a time or a message from outside; it ends as RUNNING does
///   RUNNING, COMPENSATING ⇄ NEEDS_OPERATOR   silent where there is no other way out; a reply or a retry goes on
///   RUNNING, COMPENSATING ⇄ SUSPENDED        by operators: replies count, nothing is sent
/// ```
///
/// @param steps     each step's progress, in the definition's order. A [ForEach] that has begun is followed by ranges
///                  of its elements, such as `book-hotel[0..41]`
/// @param awaiting  the commands whose replies are awaited, all of one leg; empty when the saga has ended
/// @param suspended whether an operator has stopped it from sending
/// @param failure   why the saga compensates, or [Failure#NONE]
/// @param expiresAt when it compensates by itself, unless the pivot is sent
public record SagaState(
        List<StepState> steps,
        List<Awaiting> awaiting,
        boolean suspended,
        Failure failure,
        Instant startedAt,
        Instant expiresAt) {
    public SagaState {
        steps = List.copyOf(steps);
        awaiting = List.copyOf(awaiting);
    }

    /// A command that has no reply yet, code that is to run, or a wait. An action that has an attempt while its step is
    /// `PENDING` could not begin, because a function of the definition threw.
    ///
    /// @param step    the step's name, that of an element such as `book-hotel[3]`, or [SagaDefinition#REJECTION]
    /// @param attempt how often it was sent in this round; 0 while it is held back
    /// @param dueAt   when the reply is overdue, the code runs or the wait ends. Null when an operator is needed,
    ///                and except for a wait when the saga is suspended
    public record Awaiting(
            Leg leg, String step, int attempt, @Nullable Instant dueAt) {
        boolean isHeld() {
            return attempt == 0;
        }

        boolean isDue(Instant now) {
            return dueAt != null && !now.isBefore(dueAt);
        }

        Awaiting withoutTimer() {
            return new Awaiting(leg, step, attempt, null);
        }
    }

    /// One step's progress.
    public record StepState(String name, StepStatus status) {}

    /// The state in one word.
    public SagaStatus status() {
        if (awaiting.isEmpty()) {
            return failure.isNone() ? SagaStatus.COMPLETED : SagaStatus.REJECTED;
        }
        if (suspended) {
            return SagaStatus.SUSPENDED;
        }
        if (awaiting.stream().anyMatch(awaited -> awaited.dueAt() == null)) {
            return SagaStatus.NEEDS_OPERATOR;
        }
        if (steps.stream().anyMatch(step -> step.status() == StepStatus.WAITING)) {
            return SagaStatus.WAITING;
        }
        return failure.isNone() ? SagaStatus.RUNNING : SagaStatus.COMPENSATING;
    }

    /// The awaited commands, those that need an operator first.
    public List<Awaiting> awaitingByUrgency() {
        return awaiting.stream()
                .sorted(Comparator.comparing(awaited -> awaited.dueAt() != null))
                .toList();
    }

    /// When the machine wants a [SagaEvent.DeadlinePassed]; empty when it waits for others only.
    public Optional<Instant> wakeUp() {
        Instant earliest = null;
        for (var awaited : awaiting) {
            if (awaited.dueAt() != null && (earliest == null || awaited.dueAt().isBefore(earliest))) {
                earliest = awaited.dueAt();
            }
        }
        return suspended ? Optional.empty() : Optional.ofNullable(earliest);
    }

    /// The ids of the awaited commands, which their replies name as the cause.
    public Set<UUID> awaitedCommands(UUID sagaId) {
        return awaiting.stream()
                .map(awaited -> ElementName.parse(awaited.step())
                        .filter(element ->
                                steps.stream().noneMatch(step -> step.name().equals(awaited.step())))
                        .map(element -> CommandIds.of(sagaId, awaited.leg(), element))
                        .orElseGet(() -> CommandIds.of(sagaId, awaited.leg(), awaited.step())))
                .collect(Collectors.toUnmodifiableSet());
    }

    /// As [SagaDefinition#hasCommand], for an instance that lacks the definition.
    public boolean hasCommand(UUID sagaId, UUID commandId) {
        return CommandIds.contain(commandId, sagaId, steps.stream().map(StepState::name));
    }
}
