package io.highwater.saga.engine;

import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.SagaState.StepState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The state machine that moves sagas through their [SagaDefinition]. It is pure: the same saga, state, event, time and
/// progress of the participants give the same decision. Pass a decision's [Moved#state] and [Moved#sagaAfter] to the
/// next call.
///
/// Thread-safety: stateless.
public final class SagaMachine<D> {
    private final SagaDefinition<D> definition;
    private final Copier<D> copier;
    private final ParticipantProgress progress;

    /// Creates a state machine that makes no copies, so no function may modify the data or a reply.
    public SagaMachine(SagaDefinition<D> definition) {
        this(definition, new Copier<>() {});
    }

    public SagaMachine(SagaDefinition<D> definition, Copier<D> copier) {
        this(definition, copier, ParticipantProgress.NONE);
    }

    private SagaMachine(SagaDefinition<D> definition, Copier<D> copier, ParticipantProgress progress) {
        this.definition = definition;
        this.copier = copier;
        this.progress = progress;
    }

    /// Returns a state machine that tells a queue from a failure. It asks only when a timer is about to fire, or
    /// half of the deadline has passed.
    public SagaMachine<D> with(ParticipantProgress participants) {
        return new SagaMachine<>(definition, copier, participants);
    }

    public SagaDefinition<D> definition() {
        return definition;
    }

    /// Starts a saga by beginning its first stage. Propagates exceptions from the functions of that stage.
    ///
    /// @throws IllegalArgumentException if the list of a [ForEach] is too long
    public Moved start(Saga<D> saga, Instant now) {
        return handle(saga, initial(now, now), now, SagaEventHandler::begin);
    }

    /// Applies one event. An event that does not fit the state is only recorded in the timeline. If a reply's
    /// update function throws, the exception is propagated and the reply is not applied.
    ///
    /// @throws AmbiguousReplyException if a reply fits several commands, and names none
    public Moved on(Saga<D> saga, SagaState state, SagaEvent event, Instant now) {
        if (state.hasEnded()) {
            return EndedSaga.on(definition, saga.id(), state, event, now);
        }
        return switch (event) {
            case SagaEvent.Replied reply -> {
                var answered = QueuedCommands.afterLateReply(definition, saga.id(), state, reply);
                yield new WithdrawnCommands(answered, now)
                        .replied(definition, saga.id(), reply)
                        .orElseGet(() -> replied(saga, answered, reply, now));
            }
            case SagaEvent.DeadlinePassed _ -> passDeadlines(saga, state, now, now);
            case SagaEvent.CancelRequested request -> handle(saga, state, now, it -> it.cancelRequested(request));
            case SagaEvent.StartedAgain _ -> handle(saga, state, now, SagaEventHandler::startedAgain);
        };
    }

    private Moved replied(Saga<D> saga, SagaState state, SagaEvent.Replied reply, Instant now) {
        var decision = new DecisionBuilder<>(definition, copier, saga, state, now);
        new QueuedCommands<>(decision, progress).beforeReply();
        new SagaEventHandler<>(decision).replied(reply);
        return decision.moved();
    }

    private Moved handle(Saga<D> saga, SagaState state, Instant now, Consumer<SagaEventHandler<D>> event) {
        var decision = new DecisionBuilder<>(definition, copier, saga, state, now);
        event.accept(new SagaEventHandler<>(decision));
        return decision.moved();
    }

    /// Applies a [SagaEvent.DeadlinePassed] to the deadlines up to `upTo` only, for a caller that has consumed the
    /// messages only up to that time.
    public Moved passDeadlines(Saga<D> saga, SagaState state, Instant upTo, Instant now) {
        var decision = new DecisionBuilder<>(definition, copier, saga, state, now);
        new QueuedCommands<>(decision, progress).postpone(awaited -> awaited.isDue(upTo));
        new SagaEventHandler<>(decision).deadlinesPassed(upTo);
        return decision.moved();
    }

    /// Returns the state with its timers as the participants' queues have postponed them by now. The stored state
    /// learns of that only when a timer is about to fire.
    public SagaState withQueues(Saga<D> saga, SagaState state, Instant now) {
        var decision = new DecisionBuilder<>(definition, copier, saga, state, now);
        new QueuedCommands<>(decision, progress).postpone(_ -> true);
        return decision.moved().state();
    }

    /// Returns the code of the [Local] step that is due, if any. The caller runs it instead of applying a
    /// [SagaEvent.DeadlinePassed], and then calls [#ran] or [#failed] with the same arguments.
    public Optional<Supplier<D>> dueCode(Saga<D> saga, SagaState state, Instant now) {
        return new LocalStepHandler<>(new DecisionBuilder<>(definition, copier, saga, state, now)).dueCode();
    }

    /// Returns when the saga expires, or empty if it can no longer compensate.
    public Optional<Instant> deadline(Saga<D> saga, SagaState state, Instant now) {
        return new DecisionBuilder<>(definition, copier, saga, state, now).canCompensate()
                ? Optional.of(state.expiresAt())
                : Optional.empty();
    }

    /// Completes the due local step with the data that its code returned.
    ///
    /// @throws IllegalStateException if no local step is due
    public Moved ran(Saga<D> saga, SagaState state, D data, Instant now) {
        var decision = new DecisionBuilder<>(definition, copier, saga, state, now);
        new LocalStepHandler<>(decision).ran(data);
        return decision.moved();
    }

    /// Records that the code of the due local step threw, and that its work was rolled back.
    ///
    /// @throws IllegalStateException if no local step is due
    public Moved failed(Saga<D> saga, SagaState state, Throwable thrown, Instant now) {
        var decision = new DecisionBuilder<>(definition, copier, saga, state, now);
        new LocalStepHandler<>(decision).failed(thrown);
        return decision.moved();
    }

    /// Applies an operator's action, or refuses it if the state does not allow it.
    public Decision operate(Saga<D> saga, SagaState state, Operation operation, Instant now) {
        if (state.hasEnded()) {
            return EndedSaga.operate(state, operation, now);
        }
        var resolved = new WithdrawnCommands(state, now).resolved(operation);
        return resolved.isPresent()
                ? resolved.get()
                : new OperationHandler<>(new DecisionBuilder<>(definition, copier, saga, state, now))
                        .operated(operation);
    }

    /// Returns the steps for which [#operate] allows the action: at most 20 awaited ones, the most urgent first.
    /// Runs no function of the definition.
    public List<String> stepsFor(Operation.Action action, Saga<D> saga, SagaState state, Instant now) {
        var awaited =
                new OperationRules<>(new DecisionBuilder<>(definition, copier, saga, state, now)).stepsFor(action);
        return Stream.concat(EndedSaga.stepsFor(action, state).stream(), awaited.stream())
                .toList();
    }

    /// Applies an operator's message for a [Wait]. Refuses it if it would be ignored, or its function throws.
    public Decision signal(Saga<D> saga, SagaState state, Object message, String operator, String reason, Instant now) {
        return state.hasEnded()
                ? EndedSaga.REFUSAL
                : new OperationHandler<>(new DecisionBuilder<>(definition, copier, saga, state, now))
                        .signalled(message, operator, reason);
    }

    /// Stops the due timers and escalates to an operator, for a saga whose transaction keeps failing. Runs no
    /// function of the definition.
    public Moved callOperator(Saga<D> saga, SagaState state, String why, Instant now) {
        var decision = new DecisionBuilder<>(definition, copier, saga, state, now);
        var sequencer = new StepSequencer<>(decision);
        decision.awaited().stream()
                .filter(awaited -> awaited.isDue(now))
                .forEach(awaited -> sequencer.callOperator(awaited, why));
        return decision.moved();
    }

    /// Rebuilds a saga's state from its history. Unanswered commands are resent, with their attempts and the
    /// deadline reset. Refuses a definition with a [ForEach], or with local steps or waits, which no topic records.
    ///
    /// @param saga the saga with its initial data
    public Decision replay(Saga<D> saga, SagaHistory history, String operator, String reason, Instant now) {
        if (!definition.steps().stream().allMatch(step -> definition.sendsCommand(step.name()))) {
            return new Decision.Refused("%s has local steps or waits, which are not in the log".formatted(definition));
        }
        if (!definition.elementTypes().isEmpty()) {
            return new Decision.Refused("%s has a ForEach step, which cannot be rebuilt".formatted(definition));
        }
        var decision = new DecisionBuilder<>(definition, copier, saga, initial(history.startedAt(), now), now);
        return new HistoryReplayer<>(decision, history)
                .run(new TimelineEntry(now, TimelineEntry.What.REBUILT, operator, "", reason));
    }

    private SagaState initial(Instant startedAt, Instant now) {
        var steps = definition.steps().stream()
                .map(step -> new StepState(step.name(), StepStatus.PENDING))
                .toList();
        var expiresAt = now.plus(definition.timing().deadline());
        return new SagaState(steps, List.of(), false, Failure.NONE, startedAt, expiresAt, List.of(), List.of());
    }
}
