package io.highwater.saga.engine;

import io.highwater.saga.engine.internal.ElementName;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The state of a saga, which either awaits the steps of one stage or has ended.
///
/// ```
///              all actions done
///   RUNNING ───────────────────────▶ COMPLETED
///      │ refused; or timed out or cancelled before the pivot is sent
///      ▼
///   COMPENSATING ──────────────────▶ REJECTED
///              all compensated, rejection confirmed
///
///   RUNNING ⇄ WAITING                        waits for a time or a signal; can end in the same ways as RUNNING
///   RUNNING, COMPENSATING ⇄ NEEDS_OPERATOR   out of attempts and cannot compensate; a reply or a retry continues
///   any ⇄ NEEDS_OPERATOR                     a skipped step has run after all; the other steps go on
///   RUNNING, COMPENSATING ⇄ SUSPENDED        by an operator: replies are applied, but nothing is sent
/// ```
///
/// @param steps each step's progress, in the definition's order. A [ForEach] that has begun is followed by ranges of
///     its elements, such as `book-hotel[0..41]`
/// @param awaiting the commands whose replies are awaited, all of one leg; empty if the saga has ended
/// @param suspended whether an operator has suspended the saga
/// @param failure why the saga compensates, or [Failure#NONE]
/// @param expiresAt the saga's deadline, at which it compensates unless the pivot is sent
/// @param withdrawn the commands that were under way when an operator skipped their step
/// @param unanswered the commands that were sent and have no reply yet, whether or not they are still awaited
public record SagaState(
        List<StepState> steps,
        List<Awaiting> awaiting,
        boolean suspended,
        Failure failure,
        Instant startedAt,
        Instant expiresAt,
        List<Withdrawn> withdrawn,
        List<Sent> unanswered) {
    public SagaState {
        unanswered = List.copyOf(unanswered);
        withdrawn = List.copyOf(withdrawn);
        steps = List.copyOf(steps);
        awaiting = List.copyOf(awaiting);
    }

    /// An unanswered command, a local step that has yet to run, or a wait. An action with `attempt > 0` whose step
    /// is `PENDING` failed to begin, because a function of the definition threw.
    ///
    /// @param step the step's name, an element's name such as `book-hotel[3]`, or [SagaDefinition#REJECTION]
    /// @param attempt the number of the current attempt, which an operator's retry resets; 0 while it is held back
    /// @param dueAt when the reply times out, the code runs or the wait ends. Null if an operator is needed and,
    ///     except for a wait, while the saga is suspended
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

    public record StepState(String name, StepStatus status) {}

    /// A command that its participant was told to block.
    ///
    /// @param hasRun whether the participant has reported success nevertheless, which an operator must resolve
    public record Withdrawn(Leg leg, String step, boolean hasRun) {}

    /// A command's place in the queue of its participant.
    ///
    /// @param at when it was first sent
    /// @param resentAt when it was last resent; null if it never was
    /// @param ahead the answer to an earlier command from which its present attempt is timed; null if there is none
    public record Sent(
            Leg leg,
            String step,
            String topic,
            Instant at,
            @Nullable Instant resentAt,
            ParticipantProgress.@Nullable Answer ahead) {
        public boolean isFor(Awaiting awaited) {
            return leg == awaited.leg() && step.equals(awaited.step());
        }

        Sent behind(ParticipantProgress.Answer answer) {
            return new Sent(leg, step, topic, at, resentAt, answer);
        }

        Sent resent(Instant now) {
            return new Sent(leg, step, topic, at, now, null);
        }

        String name() {
            return nameOf(leg, step);
        }

        static String nameOf(Leg leg, String step) {
            return leg + " " + step;
        }
    }

    /// Whether no step is left. The [#status] is still `NEEDS_OPERATOR` while a skipped step [has run][#ranAfterSkip].
    public boolean hasEnded() {
        return awaiting.isEmpty();
    }

    /// Returns how the saga ends if nothing more fails: `COMPLETED` or `REJECTED`.
    public SagaStatus outcome() {
        return failure.isNone() ? SagaStatus.COMPLETED : SagaStatus.REJECTED;
    }

    /// Returns the commands that took effect although an operator had done their work by hand.
    public List<Withdrawn> ranAfterSkip() {
        return withdrawn.stream().filter(Withdrawn::hasRun).toList();
    }

    /// Returns the status that summarizes this state.
    public SagaStatus status() {
        if (!ranAfterSkip().isEmpty()) {
            return SagaStatus.NEEDS_OPERATOR;
        }
        if (hasEnded()) {
            return outcome();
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

    /// Returns the awaited commands, beginning with those that need an operator.
    public List<Awaiting> awaitingByUrgency() {
        return awaiting.stream()
                .sorted(Comparator.comparing(awaited -> awaited.dueAt() != null))
                .toList();
    }

    /// Returns what an operator should look at, in this order: the steps that [#ranAfterSkip], and the awaited ones.
    public List<Awaiting> openByUrgency() {
        return Stream.concat(
                        ranAfterSkip().stream().map(it -> new Awaiting(it.leg(), it.step(), 1, null)),
                        awaitingByUrgency().stream())
                .toList();
    }

    /// Returns when the next [SagaEvent.DeadlinePassed] is due, or empty if no timer is running.
    public Optional<Instant> wakeUp() {
        Instant earliest = null;
        for (var awaited : awaiting) {
            if (awaited.dueAt() != null && (earliest == null || awaited.dueAt().isBefore(earliest))) {
                earliest = awaited.dueAt();
            }
        }
        return suspended ? Optional.empty() : Optional.ofNullable(earliest);
    }

    /// Returns the command of an awaited step, or empty if none is under way.
    public Optional<Sent> sent(Awaiting awaited) {
        return unanswered.stream().filter(it -> it.isFor(awaited)).findFirst();
    }

    /// Returns the commands that have been answered since an earlier state of this saga.
    public List<Sent> answeredSince(SagaState earlier) {
        var open = unanswered.stream().map(Sent::name).collect(Collectors.toSet());
        return earlier.unanswered.stream()
                .filter(it -> !open.contains(it.name()))
                .toList();
    }

    /// Returns the ids of the awaited commands, which their replies carry as the causation id.
    public Set<UUID> awaitedCommands(UUID sagaId) {
        return awaiting.stream()
                .map(awaited -> commandId(sagaId, awaited.leg(), awaited.step()))
                .collect(Collectors.toUnmodifiableSet());
    }

    /// Checks a command id like [SagaDefinition#hasCommand], but without needing the definition.
    public boolean hasCommand(UUID sagaId, UUID commandId) {
        return CommandIds.contain(commandId, sagaId, steps.stream().map(StepState::name));
    }

    UUID commandId(UUID sagaId, Leg leg, String name) {
        return ElementName.parse(name)
                .filter(_ -> steps.stream().noneMatch(step -> step.name().equals(name)))
                .map(element -> CommandIds.of(sagaId, leg, element))
                .orElseGet(() -> CommandIds.of(sagaId, leg, name));
    }

    SagaState withWithdrawn(List<Withdrawn> commands) {
        return new SagaState(steps, awaiting, suspended, failure, startedAt, expiresAt, commands, unanswered);
    }

    SagaState without(Sent answered) {
        var rest = unanswered.stream().filter(it -> !it.equals(answered)).toList();
        return new SagaState(steps, awaiting, suspended, failure, startedAt, expiresAt, withdrawn, rest);
    }
}
