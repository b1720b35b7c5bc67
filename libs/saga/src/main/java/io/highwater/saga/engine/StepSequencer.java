package io.highwater.saga.engine;

import io.highwater.saga.engine.SagaState.Awaiting;
import io.highwater.saga.engine.TimelineEntry.What;
import io.highwater.saga.engine.internal.ElementName;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;

/// Moves a saga through its definition: forward from stage to stage, and back through the compensations.
///
/// Replies change the data only when their stage ends, in the order of its steps. A resent command is therefore built
/// from the same data, and the arrival order of replies does not matter.
///
/// Lives for one call; not thread-safe.
final class StepSequencer<D> {
    private final SagaDefinition<D> definition;
    private final DecisionBuilder<D> decision;
    private final StepDispatcher<D> dispatcher;

    StepSequencer(DecisionBuilder<D> decision) {
        this.definition = decision.definition();
        this.decision = decision;
        this.dispatcher = new StepDispatcher<>(decision);
    }

    void enter(Stage<D> stage) {
        var tooLong = listAboveLimit(stage.names());
        if (tooLong.isPresent() && decision.canCompensate()) {
            startCompensation(new Failure(Failure.FAILED, tooLong.get()));
        } else {
            stage.names().forEach(step -> dispatcher.reach(step, 1));
            afterReaching(stage);
        }
    }

    /// Returns an error message for the first of these steps whose list is too long in the current data, if any.
    Optional<String> listAboveLimit(Collection<String> steps) {
        return steps.stream()
                .flatMap(step -> ElementHandler.of(decision, step).flatMap(ElementHandler::whyTooLong).stream())
                .findFirst();
    }

    /// Retries steps of the current stage that have [failed to begin][DecisionBuilder#failedToBegin].
    ///
    /// @param next maps the number of the last attempt to that of the next one
    void reachAgain(List<Awaiting> failed, IntUnaryOperator next) {
        if (!failed.isEmpty()) {
            failed.forEach(it -> dispatcher.reach(it.step(), next.applyAsInt(it.attempt())));
            afterReaching(definition.stageOf(failed.getFirst().step()));
        }
    }

    private void afterReaching(Stage<D> stage) {
        if (decision.awaited().isEmpty()) {
            applyReplies(Leg.ACTION, stage.names().getLast(), false);
            forward(stage.names().getLast());
        } else if (stage.kind() == StepKind.WAIT) {
            var begun = stage.names().stream()
                    .filter(wait -> decision.status(wait) == StepStatus.WAITING)
                    .toList();
            new EarlyMessageHandler<>(decision).deliverTo(begun);
        }
    }

    /// @param message the success or a refusal of a command or a wait
    void answered(Awaiting awaited, Object message) {
        decision.markAnswered(awaited);
        var replies = definition.replies(awaited.leg(), awaited.step());
        definition
                .element(awaited.step())
                .ifPresent(element -> elementsOf(element).update(awaited.leg(), element.index(), message));
        if (replies.changesData(message)) {
            if (decision.awaited().size() > 1) {
                // Trial run: if the update throws, this message fails, not the one that ends the stage.
                decision.dataAfter(replies, message);
            }
            decision.change(decision.saga().withReply(awaited.leg(), awaited.step(), message));
        }
        if (replies.isRefusal(message)) {
            refused(awaited.step(), message);
        } else {
            noteSuccess(awaited, message.getClass().getSimpleName());
            succeeded(awaited);
        }
    }

    private void noteSuccess(Awaiting awaited, String message) {
        var step = awaited.step();
        switch (awaited.leg()) {
            case ACTION ->
                decision.note(definition.sendsCommand(step) ? What.STEP_SUCCEEDED : What.WAIT_ENDED, step, message);
            case COMPENSATION -> decision.note(What.STEP_COMPENSATED, step, message);
            case REJECTION -> {}
        }
    }

    void succeeded(Awaiting awaited) {
        advancePast(awaited, awaited.leg() == Leg.ACTION ? StepStatus.SUCCEEDED : StepStatus.COMPENSATED);
    }

    /// Applies a refusal, even if the function for its reason throws.
    void refused(String step, Object refusal) {
        var reply = refusal.getClass().getSimpleName();
        var reason = decision.attempt(
                        step,
                        () -> "no reason for " + reply,
                        () -> definition.replies(Leg.ACTION, step).reasonOf(refusal))
                .orElse(new Failure(Failure.REFUSED, reply));
        decision.stopAwaiting(step);
        decision.mark(step, StepStatus.REFUSED);
        decision.mark(definition.stepName(step), StepStatus.REFUSED);
        decision.note(What.STEP_REFUSED, step, reply);
        abort(step, reason);
    }

    /// Ends a step, and its stage unless other steps of it are still awaited.
    void advancePast(Awaiting done, StepStatus status) {
        decision.stopAwaiting(done.step());
        if (done.leg() != Leg.REJECTION) {
            decision.mark(done.step(), status);
        }
        if (definition.waitOf(done.step()).isPresent()) {
            decision.restartDeadline(decision.now());
        }
        var elements = definition.element(done.step()).map(this::elementsOf);
        var next = elements.map(it -> it.next(done.leg())).orElse(List.of());
        if (!next.isEmpty() && hasExpired()) {
            expireIn(done.step());
            return;
        }
        dispatcher.beginAll(done.leg(), next);
        elements.ifPresent(it -> it.markProgress(done.leg()));
        if (decision.awaited().isEmpty()) {
            applyReplies(done.leg(), done.step(), done.leg() != Leg.ACTION);
            switch (done.leg()) {
                case ACTION -> forward(done.step());
                case COMPENSATION -> compensateNextStage();
                case REJECTION -> end(What.REJECTED);
            }
        }
    }

    /// Starts compensation from the stage of this step. Does not wait for actions in flight, because a compensation
    /// blocks an action that it overtakes.
    void abort(String step, Failure reason) {
        decision.awaited().forEach(decision::markUnanswered);
        applyReplies(Leg.ACTION, step, true);
        startCompensation(reason);
    }

    void expireIn(String step) {
        abort(step, noteExpiry(step));
    }

    /// Compensates after the last attempt has failed, or escalates to an operator if that is impossible.
    void failedAtEachAttempt(Awaiting awaited) {
        if (decision.canCompensate()) {
            abort(awaited.step(), new Failure(Failure.FAILED, awaited.step() + " failed at each attempt"));
        } else {
            callOperator(awaited, "the %s failed at each attempt".formatted(awaited.leg()));
        }
    }

    void callOperator(Awaiting awaited, String why) {
        decision.await(awaited.withoutTimer());
        decision.note(What.OPERATOR_NEEDED, awaited.step(), why);
    }

    private void forward(String done) {
        int next = definition.stages().indexOf(definition.stageOf(done)) + 1;
        if (next == definition.stages().size()) {
            end(What.COMPLETED);
        } else if (hasExpired()) {
            startCompensation(noteExpiry(done));
        } else {
            new WaitMover<>(decision).applyEarlyMoves();
            enter(definition.stages().get(next));
        }
    }

    private boolean hasExpired() {
        return decision.isExpiredAt(decision.now()) && !decision.isSuspended();
    }

    private ElementHandler<D, ?> elementsOf(ElementName element) {
        return ElementHandler.of(decision, element.step()).orElseThrow();
    }

    private void applyReplies(Leg leg, String stepOfStage, boolean turnsBack) {
        for (var step : definition.namesInStageOf(stepOfStage)) {
            ElementHandler.of(decision, step).ifPresent(elements -> elements.collect(leg, turnsBack));
            decision.saga()
                    .reply(leg, step)
                    .filter(reply -> leg != Leg.ACTION || hasBegun(step))
                    .ifPresent(reply -> apply(definition.replies(leg, step), step, reply));
        }
    }

    /// Whether the step has begun. The early message of a wait that has not begun must not change the data.
    private boolean hasBegun(String step) {
        return decision.status(step) != StepStatus.OMITTED && decision.status(step) != StepStatus.PENDING;
    }

    private void apply(ReplyTypes<D> replies, String step, Object reply) {
        if (replies.changesData(reply)) {
            decision.change(decision.saga().withData(decision.dataAfter(replies, reply)));
            decision.note(What.DATA_CHANGED, step, reply.getClass().getSimpleName());
        }
    }

    private Failure noteExpiry(String step) {
        decision.note(What.EXPIRED, step, "the saga's time is over");
        return new Failure(Failure.TIMED_OUT, "not decided in time, got to " + step);
    }

    private void startCompensation(Failure reason) {
        decision.fail(reason);
        decision.note(What.TURNED_BACK, "", "%s: %s".formatted(reason.reason(), reason.detail()));
        compensateNextStage();
    }

    /// Compensates the latest stage that may have taken effect. If none is left, the saga is rejected.
    private void compensateNextStage() {
        for (var stage : definition.stages().reversed()) {
            stage.names().stream()
                    .filter(definition::hasCompensation)
                    .forEach(step -> dispatcher.beginAll(Leg.COMPENSATION, toCompensate(step)));
            if (!decision.awaited().isEmpty()) {
                return;
            }
        }
        if (definition.rejection().isPresent()) {
            dispatcher.begin(Leg.REJECTION, SagaDefinition.REJECTION);
        } else {
            end(What.REJECTED);
        }
    }

    /// Returns the names to compensate next: the step itself, its next elements, or none.
    private List<String> toCompensate(String step) {
        return ElementHandler.of(decision, step)
                .map(elements -> elements.next(Leg.COMPENSATION))
                .orElseGet(() -> decision.status(step).leavesTraces() ? List.of(step) : List.of());
    }

    private void end(What how) {
        decision.setSuspended(false);
        decision.note(how, "", decision.failure().reason());
    }
}
