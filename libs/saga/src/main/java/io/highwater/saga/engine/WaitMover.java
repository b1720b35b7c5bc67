package io.highwater.saga.engine;

import io.highwater.saga.engine.SagaState.Awaiting;
import io.highwater.saga.engine.TimelineEntry.What;
import java.time.Instant;
import java.util.Optional;

/// Applies the messages that [move a wait][Wait#movedBy]. The data must not change while a command may be sent again,
/// so outside of waits such a message is kept until its stage ends.
///
/// Lives for one call; not thread-safe.
final class WaitMover<D> {
    private final SagaDefinition<D> definition;
    private final DecisionBuilder<D> decision;

    WaitMover(DecisionBuilder<D> decision) {
        this.definition = decision.definition();
        this.decision = decision;
    }

    /// Throws what the update or the time of a current wait throws.
    void signalled(SagaEvent.Replied signal) {
        var wait = waitMovedBy(signal.message()).orElse(null);
        if (wait == null) {
            decision.ignore(signal, "no wait is left that it could move");
        } else if (definition.waitOf(decision.first().step()).isPresent()) {
            update(wait, signal.message());
            decision.awaited().stream()
                    .filter(awaited -> !decision.failedToBegin(awaited))
                    .forEach(awaited -> move(awaited, signal.message()));
        } else {
            decision.change(decision.saga().withEarlyMove(signal.message()));
            decision.note(What.MESSAGE_KEPT, wait.name(), signal.name());
        }
    }

    /// Call it between two stages. A message whose update throws is dropped, so that it does not fail the event that
    /// has ended the stage.
    void applyEarlyMoves() {
        var messages = decision.saga().earlyMoves();
        if (!messages.isEmpty()) {
            decision.change(decision.saga().withoutEarlyMoves());
        }
        for (var message : messages) {
            waitMovedBy(message)
                    .ifPresent(wait -> decision.succeeds(
                            wait.name(),
                            () -> "the early %s is dropped"
                                    .formatted(message.getClass().getSimpleName()),
                            () -> update(wait, message)));
        }
    }

    /// The first one that the saga is at, or may still reach.
    private Optional<Wait<D>> waitMovedBy(Object message) {
        return definition.waits().stream()
                .filter(wait -> wait.isMovedBy(message) && decision.failure().isNone())
                .filter(wait -> decision.status(wait.name()) == StepStatus.WAITING
                        || decision.status(wait.name()) == StepStatus.PENDING)
                .findFirst();
    }

    private void update(Wait<D> wait, Object message) {
        decision.change(decision.saga().withData(decision.dataAfter(wait.moves(), message)));
        decision.note(What.DATA_CHANGED, wait.name(), message.getClass().getSimpleName());
    }

    private void move(Awaiting awaited, Object message) {
        var wait = definition.waitOf(awaited.step()).orElseThrow();
        if (wait.isMovedBy(message) || !wait.isDuration()) {
            var end = wait.end(decision.data(), decision.now());
            if (isAnotherEnd(awaited, end)) {
                new StepDispatcher<>(decision).beginWait(wait, end);
            }
        }
    }

    /// A wait whose time is over, or that has called an operator, goes on only if its new end lies ahead.
    private boolean isAnotherEnd(Awaiting awaited, Instant end) {
        var isOver = awaited.dueAt() == null || awaited.isDue(decision.now());
        return isOver ? end.isAfter(decision.now()) : !end.equals(awaited.dueAt());
    }
}
