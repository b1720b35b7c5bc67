package io.highwater.saga.engine;

import io.highwater.saga.engine.SagaState.Awaiting;
import io.highwater.saga.engine.TimelineEntry.What;
import java.time.Instant;
import java.util.List;

/// What an event means to a saga that has not ended. [Course] knows where that leads.
///
/// Lives for one call; not thread-safe.
final class Turn<D> {
    static final String STARTED_BEFORE = "this saga runs already";

    private final SagaDefinition<D> definition;
    private final Draft<D> draft;
    private final Course<D> course;

    Turn(Draft<D> draft) {
        this.definition = draft.definition();
        this.draft = draft;
        this.course = new Course<>(draft);
    }

    void begin() {
        draft.note(What.STARTED, "", definition.type() + " " + draft.saga().businessKey());
        course.enter(definition.stages().getFirst());
    }

    void startedAgain() {
        draft.note(What.START_IGNORED, "", STARTED_BEFORE);
    }

    void replied(SagaEvent.Replied reply) {
        var named = draft.awaited().stream()
                .filter(awaited ->
                        reply.causedBy().equals(CommandIds.of(draft.saga().id(), awaited.leg(), awaited.step())))
                .findFirst();
        if (definition.isSignal(reply.message())) {
            new WaitTurn<>(draft).signalled(reply);
        } else if (named.isPresent()) {
            take(reply, named.get());
        } else if (definition.hasCommand(draft.saga().id(), reply.causedBy())) {
            draft.ignore(reply, "it answers another command than the awaited one");
        } else {
            takeByType(reply);
        }
    }

    /// Also the steps of the stage that are done count: the reply may be a repetition of theirs.
    private void takeByType(SagaEvent.Replied reply) {
        var leg = draft.first().leg();
        var fitting = definition.namesInStageOf(draft.first().step()).stream()
                .filter(step -> takes(leg, step, reply))
                .toList();
        if (fitting.size() > 1) {
            draft.ignore(reply, "it names no command, and fits " + String.join(" and ", fitting));
        } else {
            take(
                    reply,
                    fitting.isEmpty()
                            ? draft.first()
                            : draft.awaited(fitting.getFirst()).orElse(draft.first()));
        }
    }

    private void take(SagaEvent.Replied reply, Awaiting awaited) {
        if (awaited.isHeld() || draft.failedToBegin(awaited)) {
            draft.ignore(reply, "the command is still held");
        } else if (takes(awaited.leg(), awaited.step(), reply)) {
            course.answered(awaited, reply.message());
        } else {
            draft.ignore(reply, "no answer to %s of %s".formatted(awaited.leg(), awaited.step()));
        }
    }

    private boolean takes(Leg leg, String step, SagaEvent.Replied reply) {
        return definition.replies(leg, step).takes(reply.message())
                && (leg == Leg.REJECTION || draft.status(step) != StepStatus.OMITTED);
    }

    void deadlinesPassed(Instant upTo) {
        var due =
                draft.awaited().stream().filter(awaited -> awaited.isDue(upTo)).toList();
        if (due.isEmpty() || draft.isSuspended()) {
            return;
        }
        var step = due.getFirst().step();
        var notBegun = due.stream().filter(draft::failedToBegin).toList();
        if (!notBegun.isEmpty()) { // The others stay due.
            beginAgain(notBegun);
        } else if (definition.waitOf(step).isPresent()) {
            new WaitTurn<>(draft).timeIsOver(due);
        } else if (draft.isExpiredAt(definition.sendsCommand(step) ? upTo : draft.now())) {
            course.expireIn(step);
        } else if (definition.sendsCommand(step)) {
            repliesAreOverdue(due);
        }
    }

    private void beginAgain(List<Awaiting> failed) {
        var hopeless = failed.stream().filter(draft::isLastAttempt).findFirst();
        if (hopeless.isPresent()) {
            course.failedAtEachAttempt(hopeless.get());
        } else if (draft.isExpiredAt(draft.now())) {
            course.expireIn(failed.getFirst().step());
        } else {
            course.reachAgain(failed, attempt -> attempt + 1);
        }
    }

    private void repliesAreOverdue(List<Awaiting> due) {
        for (var awaited : due) {
            draft.markUnanswered(awaited);
            draft.note(What.ANSWER_OVERDUE, awaited.step(), draft.attemptOf(awaited));
        }
        var hopeless =
                due.stream().filter(draft::isLastAttempt).map(Awaiting::step).findFirst();
        if (hopeless.isPresent() && draft.canCompensate()) {
            course.breakOff(hopeless.get(), new Failure(Failure.TIMED_OUT, "no answer to " + hopeless.get()));
        } else {
            due.forEach(this::askAgainOrCallOperator);
        }
    }

    private void askAgainOrCallOperator(Awaiting awaited) {
        if (draft.isLastAttempt(awaited)) {
            course.callOperator(awaited, "no answer to the " + awaited.leg());
        } else {
            new Dispatch<>(draft).repeat(awaited);
        }
    }

    void cancelRequested(SagaEvent.CancelRequested request) {
        if (draft.first().leg() != Leg.ACTION) {
            draft.note(What.CANCEL_IGNORED, "", "the saga has turned back already");
        } else if (!draft.canCompensate()) {
            draft.note(What.CANCEL_IGNORED, draft.first().step(), "too late: from here on the saga only goes forward");
        } else {
            draft.note(What.CANCEL_ACCEPTED, draft.first().step(), request.reason());
            course.breakOff(draft.first().step(), new Failure(Failure.CANCELLED, request.reason()));
        }
    }
}
