package io.highwater.saga.engine;

import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.SagaState.StepState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The state machine that moves sagas along their [SagaDefinition]. Pure: the same saga, state, event and time give the
/// same decision. The next call takes its [Moved#state] and [Moved#sagaAfter].
///
/// Thread-safety: stateless.
public final class SagaMachine<D> {
    private final SagaDefinition<D> definition;
    private final Copier<D> copier;

    /// For data and replies that no function changes.
    public SagaMachine(SagaDefinition<D> definition) {
        this(definition, new Copier<>() {});
    }

    public SagaMachine(SagaDefinition<D> definition, Copier<D> copier) {
        this.definition = definition;
        this.copier = copier;
    }

    public SagaDefinition<D> definition() {
        return definition;
    }

    /// Begins a saga: the commands of its first stage go out. Throws what a function of that stage throws.
    ///
    /// @throws IllegalArgumentException when the list of a [ForEach] is too long
    public Moved start(Saga<D> saga, Instant now) {
        var decision = new DecisionBuilder<>(definition, copier, saga, initial(now, now), now);
        new SagaEventHandler<>(decision).begin();
        return decision.moved();
    }

    /// Takes one event. Events that do not fit the state are noted and change nothing else. If the function that takes
    /// a reply into the data throws, so does this, and the reply does not count.
    public Moved on(Saga<D> saga, SagaState state, SagaEvent event, Instant now) {
        if (state.status().isFinal()) {
            return EndedSaga.on(state, event, now);
        }
        var decision = new DecisionBuilder<>(definition, copier, saga, state, now);
        var handler = new SagaEventHandler<>(decision);
        switch (event) {
            case SagaEvent.Replied reply -> handler.replied(reply);
            case SagaEvent.DeadlinePassed ignored -> handler.deadlinesPassed(now);
            case SagaEvent.CancelRequested request -> handler.cancelRequested(request);
            case SagaEvent.StartedAgain ignored -> handler.startedAgain();
        }
        return decision.moved();
    }

    /// As a [SagaEvent.DeadlinePassed], for a caller that has read the messages only up to some time. Later deadlines
    /// do not count yet.
    public Moved passDeadlines(Saga<D> saga, SagaState state, Instant upTo, Instant now) {
        var decision = new DecisionBuilder<>(definition, copier, saga, state, now);
        new SagaEventHandler<>(decision).deadlinesPassed(upTo);
        return decision.moved();
    }

    /// The code of the [Local] step that is due, if one is. The caller runs it in place of a
    /// [SagaEvent.DeadlinePassed], and reports by [#ran] or [#failed] with the same arguments.
    public Optional<Supplier<D>> dueCode(Saga<D> saga, SagaState state, Instant now) {
        return new LocalStepHandler<>(new DecisionBuilder<>(definition, copier, saga, state, now)).dueCode();
    }

    /// The due code has returned this data.
    ///
    /// @throws IllegalStateException when none is due
    public Moved ran(Saga<D> saga, SagaState state, D data, Instant now) {
        var decision = new DecisionBuilder<>(definition, copier, saga, state, now);
        new LocalStepHandler<>(decision).ran(data);
        return decision.moved();
    }

    /// The due code has thrown, and nothing of its work remains.
    ///
    /// @throws IllegalStateException when none is due
    public Moved failed(Saga<D> saga, SagaState state, Throwable thrown, Instant now) {
        var decision = new DecisionBuilder<>(definition, copier, saga, state, now);
        new LocalStepHandler<>(decision).failed(thrown);
        return decision.moved();
    }

    /// Does what an operator asks for, if the state allows it.
    public Decision operate(Saga<D> saga, SagaState state, Operation operation, Instant now) {
        return state.status().isFinal()
                ? EndedSaga.REFUSAL
                : new OperationHandler<>(new DecisionBuilder<>(definition, copier, saga, state, now))
                        .operated(operation);
    }

    /// Takes the message of a [Wait] from an operator, unless it would be ignored or its function throws.
    public Decision signal(Saga<D> saga, SagaState state, Object message, String operator, String reason, Instant now) {
        return state.status().isFinal()
                ? EndedSaga.REFUSAL
                : new OperationHandler<>(new DecisionBuilder<>(definition, copier, saga, state, now))
                        .signalled(message, operator, reason);
    }

    /// Stops the timers that are due and calls an operator, for a saga whose transaction keeps failing. Runs no
    /// function of the definition.
    public Moved callOperator(Saga<D> saga, SagaState state, String why, Instant now) {
        var decision = new DecisionBuilder<>(definition, copier, saga, state, now);
        var sequencer = new StepSequencer<>(decision);
        decision.awaited().stream()
                .filter(awaited -> awaited.isDue(now))
                .forEach(awaited -> sequencer.callOperator(awaited, why));
        return decision.moved();
    }

    /// Makes the state of a saga anew from its history. Commands without a reply go out again, with all their attempts
    /// and a whole deadline. Refused if the definition has local steps or waits, which no topic knows of, or a
    /// [ForEach].
    ///
    /// @param saga as it was at its start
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
        return new SagaState(steps, List.of(), false, Failure.NONE, startedAt, expiresAt);
    }
}
