package io.highwater.saga.engine;

import io.highwater.saga.engine.Decision.Refused;
import io.highwater.saga.engine.SagaState.Awaiting;
import io.highwater.saga.engine.TimelineEntry.What;
import java.util.List;
import java.util.function.Predicate;

/// Applies an operator's action to a saga that has not ended.
///
/// Lives for one call; not thread-safe.
final class OperationHandler<D> {
    private final SagaDefinition<D> definition;
    private final DecisionBuilder<D> decision;
    private final StepSequencer<D> sequencer;
    private final EarlyMessageHandler<D> early;
    private final OperationRules<D> rules;

    OperationHandler(DecisionBuilder<D> decision) {
        this.definition = decision.definition();
        this.decision = decision;
        this.sequencer = new StepSequencer<>(decision);
        this.early = new EarlyMessageHandler<>(decision);
        this.rules = new OperationRules<>(decision);
    }

    Decision operated(Operation operation) {
        var refusal = rules.whyNot(operation.action(), operation.step());
        if (refusal.isPresent()) {
            return new Refused(refusal.get());
        }
        var meant = rules.meantBy(operation.step());
        return switch (operation.action()) {
            case RETRY -> retry(meant, operation);
            case COMPENSATE -> cancel(meant.getFirst(), operation);
            case SKIP_STEP -> skip(meant.getFirst(), operation);
            case SUSPEND -> suspend(operation);
            case RESUME -> resume(operation);
            case RESOLVE -> discardEarlyMessages(meant, operation);
        };
    }

    Decision signalled(Object message, String operator, String reason) {
        var signal = new SagaEvent.Replied(message, SagaEvent.Replied.UNSTATED);
        decision.note(What.OPERATOR_SIGNALLED, decision.first().step(), operator, signal.name() + ": " + reason);
        try {
            new WaitStepHandler<>(decision).signalled(signal);
        } catch (RuntimeException e) {
            return new Refused("it cannot take this %s: %s".formatted(signal.name(), e));
        }
        var moved = decision.moved();
        return moved.timeline().getLast().what() == What.ANSWER_IGNORED
                ? new Refused("it does not wait for another " + signal.name())
                : moved;
    }

    private Decision retry(List<Awaiting> meant, Operation operation) {
        meant.forEach(awaited -> decision.note(What.OPERATOR_RETRIED, awaited.step(), operation));
        // In a saga that is not suspended, a held step is one that failed to begin, stored by an earlier release.
        proceed(meant, awaited -> awaited.isHeld() || decision.failedToBegin(awaited));
        return decision.moved();
    }

    private Decision cancel(Awaiting awaited, Operation operation) {
        decision.setSuspended(false);
        decision.note(What.OPERATOR_COMPENSATED, awaited.step(), operation);
        sequencer.abort(awaited.step(), Failure.BY_OPERATOR);
        return decision.moved();
    }

    private Decision skip(Awaiting awaited, Operation operation) {
        decision.note(What.OPERATOR_SKIPPED, awaited.step(), operation);
        decision.restartDeadline(decision.now());
        var hasBegun = !awaited.isHeld() && !decision.failedToBegin(awaited);
        if (definition.sendsCommand(awaited.step())) {
            withdraw(awaited, hasBegun);
        }
        sequencer.advancePast(
                awaited, awaited.leg() == Leg.ACTION && hasBegun ? StepStatus.SKIPPED : StepStatus.SETTLED);
        return decision.moved();
    }

    /// A skipped compensation takes its action with it: that may be under way too, and nothing would undo it.
    private void withdraw(Awaiting skipped, boolean wasSent) {
        if (skipped.leg() == Leg.COMPENSATION) {
            decision.withdraw(Leg.ACTION, skipped.step());
        }
        if (wasSent) {
            decision.withdraw(skipped.leg(), skipped.step());
        }
    }

    private Decision discardEarlyMessages(List<Awaiting> meant, Operation operation) {
        var stuck = early.stuckAmong(meant);
        stuck.forEach(wait -> decision.note(What.OPERATOR_RESOLVED, wait, operation));
        stuck.forEach(early::discardUnusable);
        early.beginAgain(stuck);
        return decision.moved();
    }

    private Decision suspend(Operation operation) {
        decision.setSuspended(true);
        decision.awaited().stream()
                .filter(awaited -> !rules.isWaiting(awaited))
                .forEach(awaited -> decision.await(awaited.withoutTimer()));
        decision.note(What.SUSPENDED, "", operation);
        return decision.moved();
    }

    private Decision resume(Operation operation) {
        decision.setSuspended(false);
        decision.note(What.RESUMED, "", operation);
        proceed(decision.awaited(), decision::failedToBegin);
        return decision.moved();
    }

    /// Restarts the steps with their first attempt, and restarts the saga's deadline. Running waits are unchanged.
    private void proceed(List<Awaiting> meant, Predicate<Awaiting> failedToBegin) {
        var notBegun = meant.stream().filter(failedToBegin).toList();
        var stuck = early.stuckAmong(meant);
        meant.stream().filter(awaited -> !rules.isWaiting(awaited)).forEach(awaited -> {
            decision.restartDeadline(decision.now());
            if (!notBegun.contains(awaited) && !stuck.contains(awaited.step())) {
                beginAgain(awaited);
            }
        });
        sequencer.reachAgain(notBegun, _ -> 1);
        early.beginAgain(stuck);
    }

    /// Restarts a step. A wait that continues on timeout is due at once: its time has already elapsed, and the
    /// escalation came from the work that follows it.
    private void beginAgain(Awaiting awaited) {
        if (definition.waitOf(awaited.step()).filter(Wait::continuesOnTimeout).isPresent()) {
            decision.await(new Awaiting(awaited.leg(), awaited.step(), 1, decision.now()));
        } else {
            new StepDispatcher<>(decision).begin(awaited.leg(), awaited.step());
        }
    }
}
