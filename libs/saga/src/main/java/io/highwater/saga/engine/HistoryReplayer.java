package io.highwater.saga.engine;

import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.SagaState.Awaiting;
import io.highwater.saga.engine.SagaState.Withdrawn;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/// Replays a [SagaHistory] from the saga's start. Deadlines and operator actions leave no message, so their effect is
/// inferred from the next command.
///
/// Lives for one call; not thread-safe.
final class HistoryReplayer<D> {
    private final SagaDefinition<D> definition;
    private final DecisionBuilder<D> decision;
    private final StepSequencer<D> sequencer;
    private final SagaHistory history;

    HistoryReplayer(DecisionBuilder<D> decision, SagaHistory history) {
        this.definition = decision.definition();
        this.decision = decision;
        this.sequencer = new StepSequencer<>(decision);
        this.history = history;
    }

    /// Replays the history, and sends only unanswered commands. The timeline gets `note`, and the end if reached.
    Moved run(TimelineEntry note) {
        new SagaEventHandler<>(decision).begin();
        var hasAdvanced = true;
        while (hasAdvanced && !decision.awaited().isEmpty()) {
            hasAdvanced = advance();
        }
        var moved = decision.moved();
        var open = moved.state().awaitedCommands(decision.saga().id());
        return new Moved(
                moved.state().withWithdrawn(withdrawn()),
                moved.commands().stream()
                        .filter(command -> open.contains(command.id()))
                        .toList(),
                open.isEmpty() ? List.of(note, moved.timeline().getLast()) : List.of(note),
                decision.saga());
    }

    /// No message says that an operator has resolved a step that ran after all, so they are asked again.
    private List<Withdrawn> withdrawn() {
        return definition.steps().stream()
                .map(Step::name)
                .flatMap(step -> Stream.of(Leg.ACTION, Leg.COMPENSATION)
                        .filter(leg -> history.withdrawn().contains(idOf(leg, step)))
                        .map(leg -> new Withdrawn(leg, step, ranAfterSkip(leg, step))))
                .toList();
    }

    /// An action that was withdrawn only with its compensation may have succeeded long before.
    private boolean ranAfterSkip(Leg leg, String step) {
        var reply = history.replies().get(idOf(leg, step));
        return reply != null
                && !definition.replies(leg, step).isRefusal(reply)
                && !(leg == Leg.ACTION && history.withdrawn().contains(idOf(Leg.COMPENSATION, step)));
    }

    /// Replays one transition, and returns false at the end of the history.
    private boolean advance() {
        var first = decision.first();
        var turnsBackHere = first.leg() == Leg.ACTION && !history.failure().isNone() && !hasGonePast(first);
        for (var awaited : decision.awaited()) {
            var reply = history.replies().get(idOf(awaited.leg(), awaited.step()));
            if (reply != null && counts(reply, awaited, turnsBackHere)) {
                sequencer.answered(awaited, reply);
                return true;
            }
        }
        if (turnsBackHere) {
            sequencer.abort(first.step(), history.failure());
        } else if (hasGonePast(first)) {
            sequencer.advancePast(first, first.leg() == Leg.ACTION ? StepStatus.SKIPPED : StepStatus.SETTLED);
        } else {
            return false;
        }
        return true;
    }

    /// Whether a reply is applied. It arrived too late if the saga's subsequent commands contradict it.
    private boolean counts(Object reply, Awaiting awaited, boolean turnsBackHere) {
        var replies = definition.replies(awaited.leg(), awaited.step());
        return replies.isRefusal(reply)
                ? !hasGonePast(awaited) && !wasSent(Leg.COMPENSATION, awaited.step())
                : replies.takes(reply) && !(turnsBackHere && decision.awaited().size() == 1);
    }

    private boolean hasGonePast(Awaiting awaited) {
        if (awaited.leg() == Leg.REJECTION) {
            return false;
        }
        var isForward = awaited.leg() == Leg.ACTION;
        var stages = isForward ? definition.stages() : definition.stages().reversed();
        return (!isForward && wasSent(Leg.REJECTION, SagaDefinition.REJECTION))
                || stages.stream()
                        .dropWhile(stage -> !stage.names().contains(awaited.step()))
                        .skip(1)
                        .flatMap(stage -> stage.names().stream())
                        .anyMatch(step -> wasSent(awaited.leg(), step));
    }

    private boolean wasSent(Leg leg, String step) {
        var id = idOf(leg, step);
        return history.commands().contains(id) || history.replies().containsKey(id);
    }

    private UUID idOf(Leg leg, String step) {
        return CommandIds.of(decision.saga().id(), leg, step);
    }
}
