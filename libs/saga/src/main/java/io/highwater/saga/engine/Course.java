package io.highwater.saga.engine;

import io.highwater.saga.engine.SagaState.Awaiting;
import io.highwater.saga.engine.TimelineEntry.What;
import java.util.List;
import java.util.function.IntUnaryOperator;

/// The way through a definition: forward from stage to stage, and back through the compensations.
///
/// Replies change the data when their stage ends, in the order of its steps. So a command that is sent again is built
/// from the same data, and the order in which replies arrive does not matter.
///
/// Lives for one call; not thread-safe.
final class Course<D> {
    private final SagaDefinition<D> definition;
    private final Draft<D> draft;
    private final Dispatch<D> dispatch;

    Course(Draft<D> draft) {
        this.definition = draft.definition();
        this.draft = draft;
        this.dispatch = new Dispatch<>(draft);
    }

    void enter(Stage<D> stage) {
        stage.steps().forEach(step -> dispatch.reach(step, 1));
        afterReaching(stage);
    }

    /// Another attempt for steps of the current stage that have [failed to begin][Draft#failedToBegin].
    ///
    /// @param next the number of that attempt, from that of the last one
    void reachAgain(List<Awaiting> failed, IntUnaryOperator next) {
        if (!failed.isEmpty()) {
            failed.forEach(
                    it -> dispatch.reach(definition.step(it.step()).orElseThrow(), next.applyAsInt(it.attempt())));
            afterReaching(definition.stageOf(failed.getFirst().step()));
        }
    }

    private void afterReaching(Stage<D> stage) {
        if (draft.awaited().isEmpty()) {
            applyReplies(Leg.ACTION, stage.names().getLast());
            forward(stage.names().getLast());
        } else if (stage.kind() == StepKind.WAIT) {
            var begun = stage.names().stream()
                    .filter(wait -> draft.status(wait) == StepStatus.WAITING)
                    .toList();
            begun.forEach(this::dropUnusableMessage);
            begun.forEach(this::takeEarlyMessage);
        }
    }

    /// An early message must not fail the event that has led to its wait. Its sender can send a better one.
    private void dropUnusableMessage(String wait) {
        var replies = definition.replies(Leg.ACTION, wait);
        draft.saga().reply(Leg.ACTION, wait).ifPresent(message -> {
            try {
                draft.dataAfter(replies, message);
            } catch (RuntimeException e) {
                draft.change(draft.saga().withoutReply(Leg.ACTION, wait));
                draft.note(
                        What.CODE_FAILED,
                        wait,
                        "the early %s is dropped: %s"
                                .formatted(message.getClass().getSimpleName(), e));
            }
        });
    }

    private void takeEarlyMessage(String wait) {
        draft.saga()
                .reply(Leg.ACTION, wait)
                .ifPresent(message -> draft.awaited(wait).ifPresent(awaited -> answered(awaited, message)));
    }

    /// @param message the success or a refusal of a command or a wait
    void answered(Awaiting awaited, Object message) {
        var replies = definition.replies(awaited.leg(), awaited.step());
        if (replies.changesData(message)) {
            if (draft.awaited().size() > 1) {
                // If the update throws, this message is to fail, not the one that ends the stage.
                draft.dataAfter(replies, message);
            }
            draft.change(draft.saga().withReply(awaited.leg(), awaited.step(), message));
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
                draft.note(definition.sendsCommand(step) ? What.STEP_SUCCEEDED : What.WAIT_ENDED, step, message);
            case COMPENSATION -> draft.note(What.STEP_COMPENSATED, step, message);
            case REJECTION -> {}
        }
    }

    void succeeded(Awaiting awaited) {
        goPast(awaited, awaited.leg() == Leg.ACTION ? StepStatus.SUCCEEDED : StepStatus.COMPENSATED);
    }

    /// A refusal counts even if the function for its reason throws.
    void refused(String step, Object refusal) {
        var reply = refusal.getClass().getSimpleName();
        var reason = draft.attempt(
                        step,
                        () -> "no reason for " + reply,
                        () -> definition.replies(Leg.ACTION, step).reasonOf(refusal))
                .orElse(new Failure(Failure.REFUSED, reply));
        draft.stopAwaiting(step);
        draft.mark(step, StepStatus.REFUSED);
        draft.note(What.STEP_REFUSED, step, reply);
        breakOff(step, reason);
    }

    /// Ends a step, and its stage unless other steps of it are still awaited.
    void goPast(Awaiting done, StepStatus status) {
        draft.stopAwaiting(done.step());
        if (done.leg() != Leg.REJECTION) {
            draft.mark(done.step(), status);
        }
        if (definition.waitOf(done.step()).isPresent()) {
            draft.restartDeadline(draft.now());
        }
        if (draft.awaited().isEmpty()) {
            applyReplies(done.leg(), done.step());
            switch (done.leg()) {
                case ACTION -> forward(done.step());
                case COMPENSATION -> compensateNextStage();
                case REJECTION -> end(What.REJECTED);
            }
        }
    }

    /// Compensates from within the stage of this step. Does not wait for the actions in flight: a compensation blocks
    /// an action that it overtakes.
    void breakOff(String step, Failure reason) {
        draft.awaited().forEach(draft::markUnanswered);
        applyReplies(Leg.ACTION, step);
        turnBack(reason);
    }

    void expireIn(String step) {
        breakOff(step, noteExpiry(step));
    }

    /// Compensates, or else calls an operator.
    void failedAtEachAttempt(Awaiting awaited) {
        if (draft.canCompensate()) {
            breakOff(awaited.step(), new Failure(Failure.FAILED, awaited.step() + " failed at each attempt"));
        } else {
            callOperator(awaited, "the %s failed at each attempt".formatted(awaited.leg()));
        }
    }

    void callOperator(Awaiting awaited, String why) {
        draft.await(awaited.withoutTimer());
        draft.note(What.OPERATOR_NEEDED, awaited.step(), why);
    }

    private void forward(String done) {
        int next = definition.stages().indexOf(definition.stageOf(done)) + 1;
        if (next == definition.stages().size()) {
            end(What.COMPLETED);
        } else if (draft.isExpiredAt(draft.now()) && !draft.isSuspended()) {
            turnBack(noteExpiry(done));
        } else {
            enter(definition.stages().get(next));
        }
    }

    private void applyReplies(Leg leg, String stepOfStage) {
        for (var step : definition.namesInStageOf(stepOfStage)) {
            draft.saga()
                    .reply(leg, step)
                    .filter(reply -> leg != Leg.ACTION || hasBegun(step))
                    .ifPresent(reply -> apply(definition.replies(leg, step), step, reply));
        }
    }

    /// The early message of a wait that has not begun must not change the data.
    private boolean hasBegun(String step) {
        return draft.status(step) != StepStatus.OMITTED && draft.status(step) != StepStatus.PENDING;
    }

    private void apply(Replies<D> replies, String step, Object reply) {
        if (replies.changesData(reply)) {
            draft.change(draft.saga().withData(draft.dataAfter(replies, reply)));
            draft.note(What.DATA_CHANGED, step, reply.getClass().getSimpleName());
        }
    }

    private Failure noteExpiry(String step) {
        draft.note(What.EXPIRED, step, "the saga's time is over");
        return new Failure(Failure.TIMED_OUT, "not decided in time, got to " + step);
    }

    private void turnBack(Failure reason) {
        draft.fail(reason);
        draft.note(What.TURNED_BACK, "", "%s: %s".formatted(reason.reason(), reason.detail()));
        compensateNextStage();
    }

    /// Compensates the latest stage that may have left traces. When none is left, the saga is rejected.
    private void compensateNextStage() {
        for (var stage : definition.stages().reversed()) {
            stage.names().stream()
                    .filter(step -> draft.status(step).leavesTraces() && definition.hasCompensation(step))
                    .forEach(step -> dispatch.begin(Leg.COMPENSATION, step));
            if (!draft.awaited().isEmpty()) {
                return;
            }
        }
        if (definition.rejection().isPresent()) {
            dispatch.begin(Leg.REJECTION, SagaDefinition.REJECTION);
        } else {
            end(What.REJECTED);
        }
    }

    private void end(What how) {
        draft.setSuspended(false);
        draft.note(how, "", draft.failure().reason());
    }
}
