package io.highwater.saga.engine;

import io.highwater.saga.engine.SagaState.Awaiting;
import io.highwater.saga.engine.TimelineEntry.What;
import io.highwater.saga.engine.internal.ElementName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// Applies an event to a saga that has not ended. [StepSequencer] determines the next steps.
///
/// Lives for one call; not thread-safe.
final class SagaEventHandler<D> {
    static final String STARTED_BEFORE = "this saga runs already";

    private final SagaDefinition<D> definition;
    private final DecisionBuilder<D> decision;
    private final StepSequencer<D> sequencer;

    SagaEventHandler(DecisionBuilder<D> decision) {
        this.definition = decision.definition();
        this.decision = decision;
        this.sequencer = new StepSequencer<>(decision);
    }

    void begin() {
        sequencer.listAboveLimit(definition.elementTypes().keySet()).ifPresent(why -> {
            throw new IllegalArgumentException("%s cannot start: %s".formatted(definition, why));
        });
        decision.note(
                What.STARTED, "", definition.type() + " " + decision.saga().businessKey());
        sequencer.enter(definition.stages().getFirst());
    }

    void startedAgain() {
        decision.note(What.START_IGNORED, "", STARTED_BEFORE);
    }

    void replied(SagaEvent.Replied reply) {
        var named = awaitedWith(reply.causedBy());
        if (definition.isSignal(reply.message())) {
            new WaitStepHandler<>(decision).signalled(reply);
        } else if (named.isPresent()) {
            take(reply, named.get());
        } else if (definition.hasCommand(decision.saga().id(), reply.causedBy())) {
            decision.ignore(reply, "it answers another command than the awaited one");
        } else {
            takeByType(reply);
        }
    }

    /// Finds the awaited command with this id. For a `ForEach` step, the index in the id selects the element.
    private Optional<Awaiting> awaitedWith(UUID commandId) {
        return definition.namesInStageOf(decision.first().step()).stream()
                .map(step -> definition.elementStep(step).isPresent()
                        ? new ElementName(step, CommandIds.indexIn(commandId)).toString()
                        : step)
                .flatMap(name -> decision.awaited(name).stream())
                .filter(it ->
                        commandId.equals(definition.commandId(decision.saga().id(), it.leg(), it.step())))
                .findFirst();
    }

    /// Matches a reply by its type. The stage's finished steps are candidates too, since it may be a duplicate.
    private void takeByType(SagaEvent.Replied reply) {
        var leg = decision.first().leg();
        var fitting = definition.namesInStageOf(decision.first().step()).stream()
                .filter(step -> takes(leg, step, reply))
                .toList();
        if (fitting.size() > 1) {
            throw new AmbiguousReplyException(reply, String.join(" and ", fitting));
        } else if (fitting.stream()
                .anyMatch(step -> definition.elementStep(step).isPresent())) {
            throw new AmbiguousReplyException(reply, "every element of " + fitting.getFirst());
        } else {
            take(
                    reply,
                    fitting.isEmpty()
                            ? decision.first()
                            : decision.awaited(fitting.getFirst()).orElse(decision.first()));
        }
    }

    private void take(SagaEvent.Replied reply, Awaiting awaited) {
        if (awaited.isHeld() || decision.failedToBegin(awaited)) {
            decision.ignore(reply, "the command is still held");
        } else if (takes(awaited.leg(), awaited.step(), reply)) {
            sequencer.answered(awaited, reply.message());
        } else {
            decision.ignore(reply, "no answer to %s of %s".formatted(awaited.leg(), awaited.step()));
        }
    }

    private boolean takes(Leg leg, String step, SagaEvent.Replied reply) {
        return definition.replies(leg, step).takes(reply.message())
                && (leg == Leg.REJECTION || decision.status(step) != StepStatus.OMITTED);
    }

    void deadlinesPassed(Instant upTo) {
        var due = decision.awaited().stream()
                .filter(awaited -> awaited.isDue(upTo))
                .toList();
        if (due.isEmpty() || decision.isSuspended()) {
            return;
        }
        var step = due.getFirst().step();
        var notBegun = due.stream().filter(decision::failedToBegin).toList();
        if (!notBegun.isEmpty()) { // The other steps stay due.
            beginAgain(notBegun);
        } else if (definition.waitOf(step).isPresent()) {
            new WaitStepHandler<>(decision).timeIsOver(due);
        } else if (decision.isExpiredAt(definition.sendsCommand(step) ? upTo : decision.now())) {
            sequencer.expireIn(step);
        } else if (definition.sendsCommand(step)) {
            repliesAreOverdue(due);
        }
    }

    private void beginAgain(List<Awaiting> failed) {
        var hopeless = failed.stream().filter(decision::isLastAttempt).findFirst();
        if (hopeless.isPresent()) {
            sequencer.failedAtEachAttempt(hopeless.get());
        } else if (decision.isExpiredAt(decision.now())) {
            sequencer.expireIn(failed.getFirst().step());
        } else {
            sequencer.reachAgain(failed, attempt -> attempt + 1);
        }
    }

    private void repliesAreOverdue(List<Awaiting> due) {
        for (var awaited : due) {
            decision.markUnanswered(awaited);
            decision.note(What.ANSWER_OVERDUE, awaited.step(), decision.attemptOf(awaited));
        }
        var hopeless =
                due.stream().filter(decision::isLastAttempt).map(Awaiting::step).findFirst();
        if (hopeless.isPresent() && decision.canCompensate()) {
            sequencer.abort(hopeless.get(), new Failure(Failure.TIMED_OUT, "no answer to " + hopeless.get()));
        } else {
            due.forEach(this::retryOrCallOperator);
        }
    }

    private void retryOrCallOperator(Awaiting awaited) {
        if (decision.isLastAttempt(awaited)) {
            sequencer.callOperator(awaited, "no answer to the " + awaited.leg());
        } else {
            new StepDispatcher<>(decision).repeat(awaited);
        }
    }

    void cancelRequested(SagaEvent.CancelRequested request) {
        var step = decision.first().step();
        var actor = request.isByOperator() ? request.operator() : TimelineEntry.SAGA;
        if (decision.first().leg() != Leg.ACTION) {
            decision.note(What.CANCEL_IGNORED, "", actor, "the saga has turned back already");
        } else if (!decision.canCompensate()) {
            decision.note(What.CANCEL_IGNORED, step, actor, "too late: from here on the saga only goes forward");
        } else if (request.isByOperator()) {
            decision.note(What.OPERATOR_COMPENSATED, step, actor, request.reason());
            sequencer.abort(step, Failure.BY_OPERATOR);
        } else {
            decision.note(What.CANCEL_ACCEPTED, step, request.reason());
            sequencer.abort(step, new Failure(Failure.CANCELLED, request.reason()));
        }
    }
}
