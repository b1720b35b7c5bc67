package io.highwater.saga.engine;

import io.highwater.saga.engine.SagaState.Awaiting;
import io.highwater.saga.engine.TimelineEntry.What;
import java.util.List;

/// Applies signals and timeouts to the [waits][Wait] of a saga.
///
/// Lives for one call; not thread-safe.
final class WaitStepHandler<D> {
    private final SagaDefinition<D> definition;
    private final DecisionBuilder<D> decision;
    private final StepSequencer<D> sequencer;

    WaitStepHandler(DecisionBuilder<D> decision) {
        this.definition = decision.definition();
        this.decision = decision;
        this.sequencer = new StepSequencer<>(decision);
    }

    void signalled(SagaEvent.Replied signal) {
        if (definition.waits().stream().anyMatch(wait -> wait.isMovedBy(signal.message()))) {
            new WaitMover<>(decision).signalled(signal);
            return;
        }
        var fitting = definition.waits().stream()
                .filter(wait -> wait.messages().takes(signal.message()))
                .map(Wait::name)
                .toList();
        fitting.stream()
                .flatMap(wait -> decision.awaited(wait).stream())
                .filter(awaited -> !decision.failedToBegin(awaited))
                .findFirst()
                .ifPresentOrElse(awaited -> sequencer.answered(awaited, signal.message()), () -> keep(signal, fitting));
    }

    /// Keeps an early signal for every matching future wait, because any of them may be omitted.
    private void keep(SagaEvent.Replied signal, List<String> waits) {
        var ahead = waits.stream()
                .filter(wait -> decision.failure().isNone() && decision.status(wait) == StepStatus.PENDING)
                .filter(wait -> decision.saga().reply(Leg.ACTION, wait).isEmpty())
                .toList();
        if (ahead.isEmpty()) {
            decision.ignore(signal, "the saga no longer waits for it");
        }
        for (var wait : ahead) {
            decision.change(decision.saga().withReply(Leg.ACTION, wait, signal.message()));
            decision.note(What.MESSAGE_KEPT, wait, signal.name());
        }
    }

    void timeIsOver(List<Awaiting> due) {
        for (var awaited : due) {
            if (decision.failure().isNone()) {
                end(definition.waitOf(awaited.step()).orElseThrow(), awaited);
            }
        }
    }

    private void end(Wait<D> wait, Awaiting awaited) {
        var what = wait.message()
                .map(type -> "no %s in time".formatted(type.getSimpleName()))
                .orElse("its time has come");
        if (wait.continuesOnTimeout()) {
            decision.note(What.WAIT_ENDED, wait.name(), what);
            sequencer.advancePast(awaited, wait.message().isPresent() ? StepStatus.ABANDONED : StepStatus.SUCCEEDED);
        } else if (decision.canCompensate()) {
            decision.note(What.ANSWER_OVERDUE, wait.name(), what);
            sequencer.abort(wait.name(), new Failure(Failure.TIMED_OUT, what + " for " + wait.name()));
        } else {
            sequencer.callOperator(awaited, what);
        }
    }
}
