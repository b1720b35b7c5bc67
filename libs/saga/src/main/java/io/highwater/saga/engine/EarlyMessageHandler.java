package io.highwater.saga.engine;

import io.highwater.saga.engine.SagaState.Awaiting;
import java.util.List;
import java.util.Objects;

/// Gives a [Wait] that has begun the messages that came before it. If a function throws for one, the message is kept
/// and the wait escalates to an operator: its sender was told long ago that it had arrived, and will not repeat it.
///
/// Lives for one call; not thread-safe.
record EarlyMessageHandler<D>(DecisionBuilder<D> decision) {

    /// Ends each of these waits whose message has come, or escalates it.
    void deliverTo(List<String> waits) {
        var sequencer = new StepSequencer<>(decision);
        for (var wait : waits) {
            setAsideIfUnusable(wait);
            decision.awaited(wait)
                    .filter(awaited -> awaited.dueAt() != null && hasUnusable(wait))
                    .ifPresent(
                            awaited -> sequencer.callOperator(awaited, "a message that came early cannot be applied"));
        }
        for (var wait : waits) {
            decision.saga()
                    .reply(Leg.ACTION, wait)
                    .ifPresent(message -> decision.awaited(wait)
                            .filter(_ -> !hasUnusable(wait))
                            .ifPresent(awaited -> sequencer.answered(awaited, message)));
        }
    }

    /// Returns the names of the waits that have escalated for an early message.
    List<String> stuckAmong(List<Awaiting> awaited) {
        return awaited.stream()
                .map(Awaiting::step)
                .filter(step -> hasUnusable(step) && decision.status(step) == StepStatus.WAITING)
                .toList();
    }

    /// Tries the kept messages again, and restarts those of these waits that have not ended meanwhile.
    void beginAgain(List<String> waits) {
        var open = waits.stream()
                .filter(wait -> decision.awaited(wait).isPresent())
                .toList();
        if (!open.isEmpty()) {
            new WaitMover<>(decision).applyEarlyMoves();
            open.forEach(wait -> decision.saga()
                    .unusable(wait)
                    .ifPresent(message -> decision.change(
                            decision.saga().withoutUnusable(wait).withReply(Leg.ACTION, wait, message))));
            new StepDispatcher<>(decision).beginAll(Leg.ACTION, open);
            deliverTo(open);
        }
    }

    void discardUnusable(String wait) {
        decision.change(decision.saga().withoutUnusable(wait));
        failedMovesOf(wait).stream()
                .findFirst()
                .ifPresent(number -> decision.change(decision.saga().withoutEarlyMove(number)));
    }

    /// Whether a function has thrown for an early message of this wait, which has begun.
    boolean hasUnusable(String wait) {
        return decision.saga().unusable(wait).isPresent()
                || !failedMovesOf(wait).isEmpty();
    }

    /// Moves are applied before a stage begins, so the first that is left has failed, and the others wait for it.
    private List<Integer> failedMovesOf(String step) {
        var moves = decision.saga().earlyMoves();
        return decision.definition().waitOf(step).stream()
                .flatMap(wait -> moves.keySet().stream()
                        .filter(number -> wait.isMovedBy(Objects.requireNonNull(moves.get(number)))))
                .toList();
    }

    /// A trial run, so that the message does not fail the event that began its wait.
    private void setAsideIfUnusable(String wait) {
        var replies = decision.definition().replies(Leg.ACTION, wait);
        decision.saga().reply(Leg.ACTION, wait).ifPresent(message -> {
            if (!decision.succeeds(wait, () -> cannotApply(message), () -> decision.dataAfter(replies, message))) {
                decision.change(decision.saga().withoutReply(Leg.ACTION, wait).withUnusable(wait, message));
            }
        });
    }

    static String cannotApply(Object message) {
        return "the early %s cannot be applied".formatted(message.getClass().getSimpleName());
    }
}
