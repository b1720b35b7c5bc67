package io.highwater.saga.engine;

import io.highwater.saga.engine.SagaState.Awaiting;
import io.highwater.saga.engine.TimelineEntry.What;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;

/// Applies the messages that [move a wait][Wait#movedBy]. The data must not change while a command may be resent, so
/// outside a wait such a message is kept until the current stage ends.
///
/// Lives for one call; not thread-safe.
final class WaitMover<D> {
    private final SagaDefinition<D> definition;
    private final DecisionBuilder<D> decision;

    WaitMover(DecisionBuilder<D> decision) {
        this.definition = decision.definition();
        this.decision = decision;
    }

    /// Applies or keeps a message. Propagates exceptions from its update and from a current wait's time function.
    void signalled(SagaEvent.Replied signal) {
        var wait = waitMovedBy(signal.message()).orElse(null);
        if (wait == null) {
            decision.ignore(signal, "no wait is left that it could move");
        } else if (definition.waitOf(decision.first().step()).isPresent() && !hasKeptMove(wait)) {
            update(wait, signal.message());
            decision.awaited().stream()
                    .filter(awaited -> !decision.failedToBegin(awaited))
                    .filter(awaited -> !new EarlyMessageHandler<>(decision).hasUnusable(awaited.step()))
                    .forEach(awaited -> move(awaited, signal.message()));
        } else {
            decision.change(decision.saga().withEarlyMove(signal.message()));
            decision.note(What.MESSAGE_KEPT, wait.name(), signal.name());
        }
    }

    /// Applies the kept messages; call it between two stages. A message whose update throws must not fail
    /// the event that ended the stage. It is kept for the next call, and so are the later ones for its
    /// wait, which it would overwrite.
    void applyEarlyMoves() {
        var blocked = new HashSet<String>();
        decision.saga().earlyMoves().forEach((number, message) -> {
            var wait = waitMovedBy(message).orElse(null);
            if (wait == null
                    || (!blocked.contains(wait.name())
                            && decision.succeeds(
                                    wait.name(),
                                    () -> EarlyMessageHandler.cannotApply(message),
                                    () -> update(wait, message)))) {
                decision.change(decision.saga().withoutEarlyMove(number));
            } else {
                blocked.add(wait.name());
            }
        });
    }

    private boolean hasKeptMove(Wait<D> wait) {
        return decision.saga().earlyMoves().values().stream().anyMatch(wait::isMovedBy);
    }

    /// Returns the first current or future wait that this message moves.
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

    /// Whether the wait must be rescheduled. One that has expired or escalated resumes only for a future end time.
    private boolean isAnotherEnd(Awaiting awaited, Instant end) {
        var isOver = awaited.dueAt() == null || awaited.isDue(decision.now());
        return isOver ? end.isAfter(decision.now()) : !end.equals(awaited.dueAt());
    }
}
