package io.highwater.saga.engine;

import io.highwater.saga.engine.Decision.Command;
import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.SagaState.Awaiting;
import io.highwater.saga.engine.SagaState.Sent;
import io.highwater.saga.engine.SagaState.Withdrawn;
import io.highwater.saga.engine.TimelineEntry.What;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;

/// Builds a [Moved]: collects state changes, commands and timeline entries.
///
/// Lives for one call; not thread-safe.
final class DecisionBuilder<D> {
    private final SagaDefinition<D> definition;
    private final Copier<D> copier;
    private final Instant now;
    private final List<Command> commands = new ArrayList<>();
    private final List<TimelineEntry> timeline = new ArrayList<>();
    private final List<Throwable> thrown = new ArrayList<>();
    private final List<Decision.Withdrawal> withdrawals = new ArrayList<>();
    private final boolean isStart;

    private Saga<D> saga;
    private boolean sagaChanged;

    // The components of the SagaState in mutable form. Steps and elements are keyed by name.
    private final StepStatuses steps;
    private final SequencedMap<String, Awaiting> awaiting = new LinkedHashMap<>();
    private boolean suspended;
    private Failure failure;
    private final Instant startedAt;
    private Instant expiresAt;
    private final List<Withdrawn> withdrawn;
    private final Map<String, Sent> unanswered = new LinkedHashMap<>();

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
        this.withdrawn = new ArrayList<>(state.withdrawn());
        state.unanswered().forEach(sent -> unanswered.put(sent.name(), sent));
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

    /// Returns a copy of the saga's data, to pass to one function of the definition.
    D data() {
        return copyOf(saga.data());
    }

    /// @throws IllegalArgumentException if the data cannot be stored
    D copyOf(D data) {
        return copier.copyData(data);
    }

    /// Returns a copy of the data with a reply applied. Propagates exceptions from the reply's update function.
    D dataAfter(ReplyTypes<D> replies, Object reply) {
        return copyOf(replies.dataAfter(data(), copier.copyMessage(reply)));
    }

    /// Runs functions of the definition, and records an exception in the timeline. While the saga is starting, it
    /// has no timeline, so the exception is rethrown.
    ///
    /// @param what supplies the prefix of the timeline entry
    /// @return empty if a function threw
    <T> Optional<T> attempt(String step, Supplier<String> what, Supplier<T> functions) {
        // Load the element first, so that a failure to load it is not attributed to a function.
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

    /// Runs functions like [#attempt], and returns whether they completed without an exception.
    boolean succeeds(String step, Supplier<String> what, Runnable functions) {
        return attempt(step, what, () -> {
                    functions.run();
                    return true;
                })
                .isPresent();
    }

    /// Whether the step has not begun because the function for its condition, wait time or command threw.
    boolean failedToBegin(Awaiting awaited) {
        return awaited.leg() == Leg.ACTION && !awaited.isHeld() && status(awaited.step()) == StepStatus.PENDING;
    }

    /// Whether compensation can still start: the saga has not failed, and no pivot or retriable step has begun.
    boolean canCompensate() {
        return failure.isNone()
                && definition.steps().stream()
                        .allMatch(step -> !step.kind().decides() || status(step.name()) == StepStatus.PENDING);
    }

    boolean isExpiredAt(Instant time) {
        return canCompensate() && !time.isBefore(expiresAt);
    }

    /// Returns the given time, or the saga's deadline if that still applies and is earlier.
    Instant withinDeadline(Instant time) {
        return canCompensate() && expiresAt.isBefore(time) ? expiresAt : time;
    }

    boolean isLastAttempt(Awaiting awaited) {
        return awaited.attempt() >= attempts(awaited);
    }

    /// Returns a string such as `attempt 2 of 4`.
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

    /// Returns the first awaited command. All awaited commands belong to the same stage and leg.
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

    /// Marks a step, or an element and its step, as begun. An action that was sent before stays `UNKNOWN`.
    void markBegun(Leg leg, String name) {
        for (var step : List.of(name, definition.stepName(name))) {
            if (leg == Leg.COMPENSATION) {
                steps.set(step, StepStatus.COMPENSATING);
            } else if (leg == Leg.ACTION && steps.get(step) == StepStatus.PENDING) {
                steps.set(step, StepStatus.IN_FLIGHT);
            }
        }
    }

    /// Marks an awaited action that has begun as `UNKNOWN` or `ABANDONED`. Other legs keep their status.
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

    /// Restarts the deadline after a time in a participant's queue, unless the deadline is strict.
    void extendDeadline(Instant queuedUntil) {
        var timing = definition.timing();
        if (!timing.isDeadlineStrict() && queuedUntil.plus(timing.deadline()).isAfter(expiresAt)) {
            restartDeadline(queuedUntil);
        }
    }

    /// @param isResend whether the command keeps its place in the queue, where its first record may still be
    /// @throws RuntimeException if the command cannot be sent, so that only its own step fails
    void send(Command command, boolean isResend) {
        copier.requireSendable(command);
        commands.add(command);
        var sent = new Sent(command.leg(), command.step(), command.topic(), now, null, null);
        track(isResend ? unanswered.getOrDefault(sent.name(), sent).resent(now) : sent);
    }

    Optional<Sent> sent(Awaiting awaited) {
        return Optional.ofNullable(unanswered.get(Sent.nameOf(awaited.leg(), awaited.step())));
    }

    void track(Sent sent) {
        unanswered.put(sent.name(), sent);
    }

    /// Notes the reply to a command. One that was queued has left the queue only now.
    void markAnswered(Awaiting awaited) {
        var sent = unanswered.remove(Sent.nameOf(awaited.leg(), awaited.step()));
        if (sent != null && sent.ahead() != null) {
            extendDeadline(now);
        }
    }

    /// Tells the participant to block a command that may be under way, and watches for its reply.
    void withdraw(Leg leg, String step) {
        if (withdrawn.stream().noneMatch(it -> it.leg() == leg && it.step().equals(step))) {
            withdrawn.add(new Withdrawn(leg, step, false));
            withdrawals.add(new Decision.Withdrawal(
                    definition.commandId(saga.id(), leg, step),
                    definition.exchange(leg, step).topic()));
        }
    }

    boolean ranAfterSkip(String step) {
        return withdrawn.stream().anyMatch(it -> it.hasRun() && it.step().equals(step));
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
                new SagaState(
                        steps.toStates(),
                        awaited(),
                        suspended,
                        failure,
                        startedAt,
                        expiresAt,
                        withdrawn,
                        List.copyOf(unanswered.values())),
                commands,
                timeline,
                sagaChanged ? saga : null,
                thrown,
                withdrawals);
    }
}
