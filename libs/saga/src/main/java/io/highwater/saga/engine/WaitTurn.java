package io.highwater.saga.engine;

import io.highwater.saga.engine.SagaState.Awaiting;
import io.highwater.saga.engine.TimelineEntry.What;
import java.util.List;

/// What messages from outside and the passing of time mean to the [waits][Wait] of a saga.
///
/// Lives for one call; not thread-safe.
final class WaitTurn<D> {
    private final SagaDefinition<D> definition;
    private final Draft<D> draft;
    private final Course<D> course;

    WaitTurn(Draft<D> draft) {
        this.definition = draft.definition();
        this.draft = draft;
        this.course = new Course<>(draft);
    }

    void signalled(SagaEvent.Replied signal) {
        var fitting = definition.waits().stream()
                .filter(wait -> wait.messages().takes(signal.message()))
                .map(Wait::name)
                .toList();
        fitting.stream()
                .flatMap(wait -> draft.awaited(wait).stream())
                .filter(awaited -> !draft.failedToBegin(awaited))
                .findFirst()
                .ifPresentOrElse(awaited -> course.answered(awaited, signal.message()), () -> keep(signal, fitting));
    }

    /// For each wait ahead, because any of them may be omitted.
    private void keep(SagaEvent.Replied signal, List<String> waits) {
        var ahead = waits.stream()
                .filter(wait -> draft.failure().isNone() && draft.status(wait) == StepStatus.PENDING)
                .filter(wait -> draft.saga().reply(Leg.ACTION, wait).isEmpty())
                .toList();
        if (ahead.isEmpty()) {
            draft.ignore(signal, "the saga no longer waits for it");
        }
        for (var wait : ahead) {
            draft.change(draft.saga().withReply(Leg.ACTION, wait, signal.message()));
            draft.note(What.MESSAGE_KEPT, wait, signal.name());
        }
    }

    void timeIsOver(List<Awaiting> due) {
        for (var awaited : due) {
            if (draft.failure().isNone()) {
                end(definition.waitOf(awaited.step()).orElseThrow(), awaited);
            }
        }
    }

    private void end(Wait<D> wait, Awaiting awaited) {
        var what = wait.message()
                .map(type -> "no %s in time".formatted(type.getSimpleName()))
                .orElse("its time has come");
        if (wait.continuesOnTimeout()) {
            draft.note(What.WAIT_ENDED, wait.name(), what);
            course.goPast(awaited, wait.message().isPresent() ? StepStatus.ABANDONED : StepStatus.SUCCEEDED);
        } else if (draft.canCompensate()) {
            draft.note(What.ANSWER_OVERDUE, wait.name(), what);
            course.breakOff(wait.name(), new Failure(Failure.TIMED_OUT, what + " for " + wait.name()));
        } else {
            course.callOperator(awaited, what);
        }
    }
}
