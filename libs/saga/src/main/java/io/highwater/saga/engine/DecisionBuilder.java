package io.highwater.saga.engine;

import io.highwater.saga.engine.Decision.Command;
import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.SagaState.Awaiting;
import io.highwater.saga.engine.TimelineEntry.What;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;

/// Builds a [Moved]: collects the changes of the state, the commands and the timeline entries.
///
/// Lives for one call; not thread-safe.
final class DecisionBuilder<D> {
    private final SagaDefinition<D> definition;
    private final Copier<D> copier;
    private final Instant now;
    private final List<Command> commands = new ArrayList<>();
    private final List<TimelineEntry> timeline = new ArrayList<>();
    private final List<Throwable> thrown = new ArrayList<>();
    private final boolean isStart;

    private Saga<D> saga;
    private boolean sagaChanged;

    // The state, taken apart; by the name of the step or of the element.
    private final StepStatuses steps;
    private final SequencedMap<String, Awaiting> awaiting = new LinkedHashMap<>();
    private boolean suspended;
    private Failure failure;
    private final Instant startedAt;
    private Instant expiresAt;

    DecisionBuilder(SagaDefinition<D> definition, Copier<D> copier, Saga<D> saga, SagaState state, Instant now) {
        this.definition = definition;
        this.copier = copier;
        this.isStart = state.awaiting().isEmpty();
        this.saga = saga;
        this.now = now;
        this.steps = new StepStatuses(definition, state.steps());
        state.awaiting().forEach(awaited -> awaiting.put(awaited.step(), awaited));
        this.suspended = state.suspended();
        this.failure = state.failure();
        this.startedAt = state.startedAt();
        this.expiresAt = state.expiresAt();
    }

    SagaDefinition<D> definition() {
        return definition;
    }

    Copier<D> copier() {
        return copier;
    }

    Saga<D> saga() {
        return saga;
    }

    Instant now() {
        return now;
    }

    Failure failure() {
        return failure;
    }

    boolean isSuspended() {
        return suspended;
    }

    Exchange.Ask<D> ask() {
        return new Exchange.Ask<>(saga.withData(data()), failure);
    }

    /// A copy, for one function of the definition.
    D data() {
        return copyOf(saga.data());
    }

    /// @throws IllegalArgumentException when it cannot be stored
    D copyOf(D data) {
        return copier.copyData(data);
    }

    /// What a reply would make of the data, as it would be loaded. Throws what its function throws.
    D dataAfter(ReplyTypes<D> replies, Object reply) {
        return copyOf(replies.dataAfter(data(), copier.copyMessage(reply)));
    }

    /// Runs functions of the definition, and notes it if one throws. A start has no timeline yet, so it fails instead.
    ///
    /// @param what begins the note
    /// @return empty when one has thrown
    <T> Optional<T> attempt(String step, Supplier<String> what, Supplier<T> functions) {
        // An element is loaded first, because a failure to load it is not a function's.
        definition.element(step).ifPresent(it -> saga.elements(it.step()).get(it.index()));
        try {
            return Optional.of(functions.get());
        } catch (Throwable e) { // Kotlin and Lombok throw checked exceptions, too.
            if (isStart) {
                throw e;
            }
            thrown.add(e);
            note(What.CODE_FAILED, step, what.get() + ": " + e);
            return Optional.empty();
        }
    }

    /// The same without a result.
    boolean succeeds(String step, Supplier<String> what, Runnable functions) {
        return attempt(step, what, () -> {
                    functions.run();
                    return true;
                })
                .isPresent();
    }

    /// Whether its condition, its time or its command has thrown, so that the step itself has not begun.
    boolean failedToBegin(Awaiting awaited) {
        return awaited.leg() == Leg.ACTION && !awaited.isHeld() && status(awaited.step()) == StepStatus.PENDING;
    }

    /// Until the pivot or a retriable step is sent. From then on only the reply to the pivot decides.
    boolean canCompensate() {
        return failure.isNone()
                && definition.steps().stream()
                        .allMatch(step -> !step.kind().decides() || status(step.name()) == StepStatus.PENDING);
    }

    boolean isExpiredAt(Instant time) {
        return canCompensate() && !time.isBefore(expiresAt);
    }

    /// That time, or the one at which the saga expires if that comes first.
    Instant withinDeadline(Instant time) {
        return canCompensate() && expiresAt.isBefore(time) ? expiresAt : time;
    }

    boolean isLastAttempt(Awaiting awaited) {
        return awaited.attempt() >= attempts(awaited);
    }

    /// `attempt 2 of 4`
    String attemptOf(Awaiting awaited) {
        return "attempt %s of %s".formatted(awaited.attempt(), attempts(awaited));
    }

    private int attempts(Awaiting awaited) {
        return definition.retryPolicy(awaited.leg(), awaited.step()).attempts();
    }

    StepStatus status(String step) {
        return steps.get(step);
    }

    StepStatuses statuses() {
        return steps;
    }

    List<Awaiting> awaited() {
        return List.copyOf(awaiting.values());
    }

    Optional<Awaiting> awaited(String step) {
        return Optional.ofNullable(awaiting.get(step));
    }

    /// All awaited commands are of one stage and one leg.
    Awaiting first() {
        return awaiting.sequencedValues().getFirst();
    }

    void await(Awaiting awaited) {
        awaiting.put(awaited.step(), awaited);
    }

    void stopAwaiting(String step) {
        awaiting.remove(step);
    }

    void mark(String step, StepStatus status) {
        steps.set(step, status);
    }

    /// Also marks the step of an element. An action that was asked for before keeps its `UNKNOWN`.
    void markBegun(Leg leg, String name) {
        for (var step : List.of(name, definition.stepName(name))) {
            if (leg == Leg.COMPENSATION) {
                steps.set(step, StepStatus.COMPENSATING);
            } else if (leg == Leg.ACTION && steps.get(step) == StepStatus.PENDING) {
                steps.set(step, StepStatus.IN_FLIGHT);
            }
        }
    }

    /// Marks an awaited action, unless it was never sent; compensations and the rejection keep their status.
    void markUnanswered(Awaiting awaited) {
        if (awaited.leg() == Leg.ACTION && !awaited.isHeld() && !failedToBegin(awaited)) {
            steps.set(
                    awaited.step(),
                    definition.sendsCommand(awaited.step()) ? StepStatus.UNKNOWN : StepStatus.ABANDONED);
        }
    }

    void change(Saga<D> changed) {
        saga = changed;
        sagaChanged = true;
    }

    void fail(Failure reason) {
        awaiting.clear();
        failure = reason;
    }

    void setSuspended(boolean value) {
        suspended = value;
    }

    void restartDeadline(Instant from) {
        expiresAt = from.plus(definition.timing().deadline());
    }

    void send(Command command) {
        commands.add(command);
    }

    void note(What what, String step, String detail) {
        note(what, step, TimelineEntry.SAGA, detail);
    }

    void note(What what, String step, Operation operation) {
        note(what, step, operation.operator(), operation.reason());
    }

    void note(What what, String step, String actor, String detail) {
        timeline.add(new TimelineEntry(now, what, actor, step, detail));
    }

    void ignore(SagaEvent.Replied reply, String why) {
        note(What.ANSWER_IGNORED, first().step(), "%s: %s".formatted(reply.name(), why));
    }

    Moved moved() {
        return new Moved(
                new SagaState(steps.toStates(), awaited(), suspended, failure, startedAt, expiresAt),
                commands,
                timeline,
                sagaChanged ? saga : null,
                thrown);
    }
}
