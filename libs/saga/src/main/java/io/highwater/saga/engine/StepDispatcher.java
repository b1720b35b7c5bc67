package io.highwater.saga.engine;

import io.highwater.saga.engine.Decision.Command;
import io.highwater.saga.engine.SagaState.Awaiting;
import io.highwater.saga.engine.TimelineEntry.What;
import java.time.Instant;
import java.util.List;

/// Starts a step: sends its command, schedules its local code, or begins its wait.
///
/// Lives for one call; not thread-safe.
final class StepDispatcher<D> {
    private final SagaDefinition<D> definition;
    private final DecisionBuilder<D> decision;

    StepDispatcher(DecisionBuilder<D> decision) {
        this.definition = decision.definition();
        this.decision = decision;
    }

    /// Begins the action of a step or an element, or omits the step. If a function throws, the step is awaited until
    /// its next attempt.
    void reach(String name, int attempt) {
        var step = definition.step(name).orElseThrow();
        var elements = ElementHandler.of(decision, name);
        beginAction(name, attempt, () -> {
            if (definition.element(name).isPresent()) {
                dispatch(Leg.ACTION, name);
            } else if (step instanceof Step.Conditional<D> && !step.appliesTo(decision.data())) {
                omit(name, "its condition is not met");
            } else if (elements.isEmpty()) {
                dispatch(Leg.ACTION, name);
            } else if (elements.get().readList()) {
                decision.stopAwaiting(name);
                beginAll(Leg.ACTION, elements.get().next(Leg.ACTION));
            } else {
                omit(name, "its list is empty");
            }
        });
    }

    void beginAll(Leg leg, List<String> steps) {
        steps.forEach(step -> begin(leg, step));
    }

    /// Begins a leg of a step with its first attempt, without evaluating the step's condition.
    void begin(Leg leg, String step) {
        if (isPending(leg, step)) {
            beginAction(step, 1, () -> dispatch(leg, step));
        } else {
            dispatch(leg, step);
        }
    }

    /// Starts the next attempt: resends a command at once, or schedules local code after the back-off.
    void repeat(Awaiting last) {
        var leg = last.leg();
        var step = last.step();
        if (definition.sendsCommand(step)) {
            send(leg, step, last.attempt() + 1);
        } else {
            decision.await(new Awaiting(leg, step, last.attempt() + 1, attemptDeadline(leg, step, last.attempt())));
        }
    }

    private void omit(String step, String why) {
        decision.stopAwaiting(step);
        decision.mark(step, StepStatus.OMITTED);
        decision.note(What.STEP_OMITTED, step, why);
    }

    private void beginAction(String step, int attempt, Runnable beginning) {
        var untimed = new Awaiting(Leg.ACTION, step, attempt, null);
        if (!decision.succeeds(step, () -> "could not begin, " + decision.attemptOf(untimed), beginning)) {
            decision.await(decision.isSuspended() ? untimed : afterFailure(untimed));
        }
    }

    /// Schedules the retry of a step that failed to begin. A last attempt is due at once, as no reply can arrive.
    private Awaiting afterFailure(Awaiting failed) {
        var due = decision.isLastAttempt(failed)
                ? decision.now()
                : attemptDeadline(failed.leg(), failed.step(), failed.attempt());
        return new Awaiting(failed.leg(), failed.step(), failed.attempt(), due);
    }

    private boolean isPending(Leg leg, String step) {
        return leg == Leg.ACTION && decision.status(step) == StepStatus.PENDING;
    }

    /// Starts the first attempt. While the saga is suspended, commands and local code are held back.
    private void dispatch(Leg leg, String step) {
        var wait = definition.waitOf(step);
        if (wait.isPresent()) {
            beginWait(wait.get(), wait.get().end(decision.data(), decision.now()));
        } else if (decision.isSuspended()) {
            decision.await(new Awaiting(leg, step, 0, null));
            decision.note(What.COMMAND_HELD, step, leg.name());
        } else if (definition.sendsCommand(step)) {
            send(leg, step, 1);
            decision.markBegun(leg, step);
        } else {
            decision.markBegun(leg, step);
            decision.await(new Awaiting(leg, step, 1, decision.now()));
        }
    }

    /// Begins a wait, or changes the end time of a running wait.
    void beginWait(Wait<D> wait, Instant end) {
        decision.mark(wait.name(), StepStatus.WAITING);
        decision.await(new Awaiting(Leg.ACTION, wait.name(), 1, end));
        decision.restartDeadline(end);
        var forWhat = wait.message()
                .map(type -> "for %s ".formatted(type.getSimpleName()))
                .orElse("");
        decision.note(What.WAIT_BEGAN, wait.name(), forWhat + "until " + end);
    }

    /// Sends a command. A failure to build it counts as an unanswered attempt, unless the step has not begun.
    private void send(Leg leg, String step, int attempt) {
        var awaited = new Awaiting(leg, step, attempt, attemptDeadline(leg, step, attempt));
        if (isPending(leg, step)) {
            send(awaited);
        } else if (!decision.succeeds(
                step,
                () -> "could not build the %s, %s".formatted(leg, decision.attemptOf(awaited)),
                () -> send(awaited))) {
            decision.await(awaited);
        }
    }

    private void send(Awaiting awaited) {
        decision.send(command(awaited.leg(), awaited.step()), awaited.attempt() > 1);
        decision.await(awaited);
        decision.note(
                awaited.attempt() == 1 ? What.COMMAND_SENT : What.COMMAND_SENT_AGAIN,
                awaited.step(),
                awaited.leg().name());
    }

    private Instant attemptDeadline(Leg leg, String step, int attempt) {
        return decision.withinDeadline(
                decision.now().plus(definition.retryPolicy(leg, step).wait(attempt)));
    }

    private Command command(Leg leg, String step) {
        var saga = decision.saga();
        var exchange = definition.exchange(leg, step);
        var hasReply = leg != Leg.COMPENSATION || saga.reply(Leg.ACTION, step).isPresent();
        var message = definition
                .element(step)
                .map(element -> ElementHandler.of(decision, step).orElseThrow().command(leg, element.index()))
                .orElseGet(() -> exchange.build(decision.ask(), hasReply));
        return new Command(definition.commandId(saga.id(), leg, step), exchange.topic(), saga.id(), leg, step, message);
    }
}
