package io.highwater.saga.engine;

import io.highwater.saga.engine.Decision.Command;
import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.Decision.Refused;
import io.highwater.saga.engine.SagaState.Awaiting;
import io.highwater.saga.engine.SagaState.StepState;
import io.highwater.saga.engine.TimelineEntry.What;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;

/// One event's turn: the rules for a saga that has not ended. Map: what happens (replies, deadlines, operators), then
/// where it leads (forward, compensation), then how a command is sent and how the state changes.
///
/// Lives for one call; not thread-safe.
final class Turn<D> {
    static final String STARTED_BEFORE = "this saga runs already";

    private final SagaDefinition<D> definition;
    private final Saga<D> saga;
    private final Instant now;
    private final List<Command> commands = new ArrayList<>();
    private final List<TimelineEntry> timeline = new ArrayList<>();

    // The state, taken apart; the maps are by the name of the step.
    private final Map<String, StepStatus> steps = new LinkedHashMap<>();
    private final SequencedMap<String, Awaiting> awaiting = new LinkedHashMap<>();
    private boolean suspended;
    private Failure failure;
    private final Instant startedAt;
    private Instant expiresAt;

    Turn(SagaDefinition<D> definition, Saga<D> saga, SagaState state, Instant now) {
        this.definition = definition;
        this.saga = saga;
        this.now = now;
        state.steps().forEach(step -> steps.put(step.name(), step.status()));
        state.awaiting().forEach(awaited -> awaiting.put(awaited.step(), awaited));
        this.suspended = state.suspended();
        this.failure = state.failure();
        this.startedAt = state.startedAt();
        this.expiresAt = state.expiresAt();
    }

    // ---- what happens

    void begin() {
        note(What.STARTED, "", definition.type() + " " + saga.businessKey());
        enter(definition.stages().getFirst());
    }

    void startedAgain() {
        note(What.START_IGNORED, "", STARTED_BEFORE);
    }

    void replied(SagaEvent.Replied reply) {
        var named = awaited().stream()
                .filter(awaited -> reply.causedBy().equals(CommandIds.of(saga.id(), awaited.leg(), awaited.step())))
                .findFirst();
        if (first().isHeld()) {
            ignore(reply, "the command is still held");
        } else if (named.isPresent()) {
            take(reply, named.get());
        } else if (definition.hasCommand(saga.id(), reply.causedBy())) {
            ignore(reply, "it answers another command than the awaited one");
        } else {
            takeByType(reply);
        }
    }

    /// Also the steps of the stage that are done count: the reply may be a repetition of theirs.
    private void takeByType(SagaEvent.Replied reply) {
        var leg = first().leg();
        var stage =
                leg == Leg.REJECTION ? List.of(SagaDefinition.REJECTION) : names(definition.stageOf(first().step()));
        var fitting = stage.stream()
                .filter(step -> definition.exchange(leg, step).takes(reply.message()))
                .toList();
        if (fitting.size() > 1) {
            ignore(reply, "it names no command, and fits " + String.join(" and ", fitting));
        } else {
            take(reply, fitting.isEmpty() ? first() : awaiting.getOrDefault(fitting.getFirst(), first()));
        }
    }

    private void take(SagaEvent.Replied reply, Awaiting awaited) {
        var exchange = definition.exchange(awaited.leg(), awaited.step());
        if (exchange.takes(reply.message())) {
            awaiting.remove(awaited.step());
            exchange.refusal(reply.message())
                    .ifPresentOrElse(
                            reason -> refused(awaited.step(), reply.name(), reason),
                            () -> succeeded(awaited, reply.name()));
        } else {
            ignore(reply, "no answer to %s of %s".formatted(awaited.leg(), awaited.step()));
        }
    }

    void deadlinePassed() {
        var due = awaited().stream().filter(awaited -> awaited.isDue(now)).toList();
        if (due.isEmpty()) {
            return;
        }
        due.forEach(this::markUnknown);
        if (canCompensate() && isExpired()) {
            expire(due.getFirst().step());
            return;
        }
        for (var awaited : due) {
            note(
                    What.ANSWER_OVERDUE,
                    awaited.step(),
                    "attempt %s of %s".formatted(awaited.attempt(), attempts(awaited)));
        }
        var hopeless = due.stream().filter(this::isLastAttempt).findFirst();
        if (hopeless.isPresent() && canCompensate()) {
            compensate(new Failure(
                    Failure.TIMED_OUT, "no answer to " + hopeless.get().step()));
        } else {
            due.forEach(this::askAgainOrCallOperator);
        }
    }

    void cancelRequested(SagaEvent.CancelRequested request) {
        if (first().leg() != Leg.ACTION) {
            note(What.CANCEL_IGNORED, "", "the saga has turned back already");
        } else if (!canCompensate()) {
            note(What.CANCEL_IGNORED, first().step(), "too late: from here on the saga only goes forward");
        } else {
            note(What.CANCEL_ACCEPTED, first().step(), request.reason());
            compensate(new Failure(Failure.CANCELLED, request.reason()));
        }
    }

    Decision operated(Operation operation) {
        var meant = awaited().stream()
                .filter(awaited ->
                        operation.step().isEmpty() || operation.step().equals(awaited.step()))
                .toList();
        if (meant.isEmpty()) {
            return new Refused("the saga waits for %s, not for %s".formatted(awaitedSteps(), operation.step()));
        }
        return switch (operation.action()) {
            case RETRY -> retry(meant, operation);
            case COMPENSATE -> cancel(meant.getFirst(), operation);
            case SKIP_STEP -> skip(meant, operation);
            case SUSPEND -> suspend(operation);
            case RESUME -> resume(operation);
        };
    }

    private Decision retry(List<Awaiting> meant, Operation operation) {
        if (suspended) {
            return new Refused("the saga is suspended: resume it");
        }
        meant.forEach(awaited -> note(What.OPERATOR_RETRIED, awaited.step(), operation));
        goOn(meant);
        return moved();
    }

    private Decision cancel(Awaiting awaited, Operation operation) {
        if (awaited.leg() != Leg.ACTION) {
            return new Refused("the saga is compensating already");
        }
        if (!canCompensate()) {
            return new Refused("%s was sent: from there on the saga only goes forward".formatted(awaited.step()));
        }
        suspended = false;
        note(What.OPERATOR_COMPENSATED, awaited.step(), operation);
        compensate(new Failure(Failure.CANCELLED, operation.reason()));
        return moved();
    }

    private Decision skip(List<Awaiting> meant, Operation operation) {
        if (meant.size() > 1) {
            return new Refused("the saga waits for %s: name the step to skip".formatted(awaitedSteps()));
        }
        var awaited = meant.getFirst();
        var whyNot = definition.exchange(awaited.leg(), awaited.step()).whyNotSkipped();
        if (!whyNot.isEmpty()) {
            return new Refused("%s %s: retry it".formatted(awaited.step(), whyNot));
        }
        note(What.OPERATOR_SKIPPED, awaited.step(), operation);
        awaiting.remove(awaited.step());
        expiresAt = now.plus(definition.timing().deadline());
        if (awaited.leg() != Leg.REJECTION) {
            var mayStillHappen = awaited.leg() == Leg.ACTION && !awaited.isHeld();
            steps.put(awaited.step(), mayStillHappen ? StepStatus.SKIPPED : StepStatus.SETTLED);
        }
        goPast(awaited);
        return moved();
    }

    private Decision suspend(Operation operation) {
        if (suspended) {
            return new Refused("the saga is suspended already");
        }
        suspended = true;
        awaiting.replaceAll((step, awaited) -> awaited.withoutTimer());
        note(What.SUSPENDED, "", operation);
        return moved();
    }

    private Decision resume(Operation operation) {
        if (!suspended) {
            return new Refused("the saga is not suspended");
        }
        suspended = false;
        note(What.RESUMED, "", operation);
        goOn(awaited());
        return moved();
    }

    /// A person wants it to go on: it gets all its patience and its whole deadline again.
    private void goOn(List<Awaiting> meant) {
        expiresAt = now.plus(definition.timing().deadline());
        meant.forEach(awaited -> ask(awaited.leg(), awaited.step(), 1));
    }

    // ---- where it leads

    private void succeeded(Awaiting awaited, String reply) {
        switch (awaited.leg()) {
            case ACTION -> {
                steps.put(awaited.step(), StepStatus.SUCCEEDED);
                note(What.STEP_SUCCEEDED, awaited.step(), reply);
            }
            case COMPENSATION -> {
                steps.put(awaited.step(), StepStatus.COMPENSATED);
                note(What.STEP_COMPENSATED, awaited.step(), reply);
            }
            case REJECTION -> {}
        }
        goPast(awaited);
    }

    private void refused(String step, String reply, Failure reason) {
        steps.put(step, StepStatus.REFUSED);
        note(What.STEP_REFUSED, step, reply);
        compensate(reason);
    }

    /// Leaves the stage, unless other commands of it are still awaited.
    private void goPast(Awaiting done) {
        if (awaiting.isEmpty()) {
            switch (done.leg()) {
                case ACTION -> forward(done.step());
                case COMPENSATION -> compensateNextStage();
                case REJECTION -> end(What.REJECTED);
            }
        }
    }

    private void forward(String done) {
        int next = definition.stages().indexOf(definition.stageOf(done)) + 1;
        if (next == definition.stages().size()) {
            end(What.COMPLETED);
        } else if (canCompensate() && isExpired() && !suspended) {
            expire(done);
        } else {
            enter(definition.stages().get(next));
        }
    }

    private void enter(Stage<D> stage) {
        names(stage).forEach(step -> ask(Leg.ACTION, step, 1));
    }

    private void expire(String step) {
        note(What.EXPIRED, step, "the saga's time is over");
        compensate(new Failure(Failure.TIMED_OUT, "not decided in time, got to " + step));
    }

    /// Does not wait for the actions in flight: a compensation blocks an action that it overtakes.
    private void compensate(Failure reason) {
        awaited().forEach(this::markUnknown);
        awaiting.clear();
        failure = reason;
        note(What.TURNED_BACK, "", "%s: %s".formatted(reason.reason(), reason.detail()));
        compensateNextStage();
    }

    /// Compensates the latest stage that may have left traces. When none is left, the saga is rejected.
    private void compensateNextStage() {
        for (var stage : definition.stages().reversed()) {
            names(stage).stream()
                    .filter(step -> status(step).leavesTraces())
                    .forEach(step -> ask(Leg.COMPENSATION, step, 1));
            if (!awaiting.isEmpty()) {
                return;
            }
        }
        if (definition.rejection().isPresent()) {
            ask(Leg.REJECTION, SagaDefinition.REJECTION, 1);
        } else {
            end(What.REJECTED);
        }
    }

    private void askAgainOrCallOperator(Awaiting awaited) {
        if (isLastAttempt(awaited)) {
            awaiting.put(awaited.step(), awaited.withoutTimer());
            note(What.OPERATOR_NEEDED, awaited.step(), "no answer to the " + awaited.leg());
        } else {
            ask(awaited.leg(), awaited.step(), awaited.attempt() + 1);
        }
    }

    private void end(What how) {
        suspended = false;
        note(how, "", failure.reason());
    }

    // ---- sending

    private void ask(Leg leg, String step, int attempt) {
        if (suspended) {
            awaiting.put(step, new Awaiting(leg, step, 0, null));
            note(What.COMMAND_HELD, step, leg.name());
            return;
        }
        markAsked(leg, step);
        var due = now.plus(patience(leg, step).wait(attempt));
        awaiting.put(
                step, new Awaiting(leg, step, attempt, canCompensate() && expiresAt.isBefore(due) ? expiresAt : due));
        commands.add(command(leg, step));
        note(attempt == 1 ? What.COMMAND_SENT : What.COMMAND_SENT_AGAIN, step, leg.name());
    }

    private Command command(Leg leg, String step) {
        var exchange = definition.exchange(leg, step);
        var message = exchange.command().apply(new Exchange.Ask<>(saga, failure));
        return new Command(CommandIds.of(saga.id(), leg, step), exchange.topic(), saga.id(), leg, step, message);
    }

    private void markAsked(Leg leg, String step) {
        switch (leg) {
            // A step that was asked for before keeps its UNKNOWN.
            case ACTION -> steps.replace(step, StepStatus.PENDING, StepStatus.IN_FLIGHT);
            case COMPENSATION -> steps.put(step, StepStatus.COMPENSATING);
            case REJECTION -> {}
        }
    }

    // ---- questions

    /// Until a step is sent that has no compensation. From then on only the reply to the pivot decides.
    private boolean canCompensate() {
        return failure.isNone()
                && definition.steps().stream()
                        .allMatch(step ->
                                step.kind() == StepKind.COMPENSATABLE || status(step.name()) == StepStatus.PENDING);
    }

    private boolean isExpired() {
        return !now.isBefore(expiresAt);
    }

    private boolean isLastAttempt(Awaiting awaited) {
        return awaited.attempt() >= attempts(awaited);
    }

    private int attempts(Awaiting awaited) {
        return patience(awaited.leg(), awaited.step()).attempts();
    }

    private Patience patience(Leg leg, String step) {
        var timing = definition.timing();
        return leg == Leg.ACTION
                ? timing.ofAction(step, definition.stageOf(step).kind())
                : timing.mustSucceed();
    }

    private StepStatus status(String step) {
        return Objects.requireNonNull(steps.get(step), step);
    }

    private List<Awaiting> awaited() {
        return List.copyOf(awaiting.values());
    }

    /// All awaited commands are of one stage and one leg, and either all are held or none.
    private Awaiting first() {
        return awaiting.sequencedValues().getFirst();
    }

    private String awaitedSteps() {
        return String.join(" and ", awaiting.keySet());
    }

    private List<String> names(Stage<D> stage) {
        return stage.steps().stream().map(Step::name).toList();
    }

    // ---- changes

    /// Marks an awaited action, unless it was never sent; compensations and the rejection keep their status.
    private void markUnknown(Awaiting awaited) {
        if (awaited.leg() == Leg.ACTION && !awaited.isHeld()) {
            steps.put(awaited.step(), StepStatus.UNKNOWN);
        }
    }

    private void ignore(SagaEvent.Replied reply, String why) {
        note(What.ANSWER_IGNORED, first().step(), "%s: %s".formatted(reply.name(), why));
    }

    private void note(What what, String step, String detail) {
        timeline.add(new TimelineEntry(now, what, TimelineEntry.SAGA, step, detail));
    }

    private void note(What what, String step, Operation operation) {
        timeline.add(new TimelineEntry(now, what, operation.operator(), step, operation.reason()));
    }

    Moved moved() {
        var progress = steps.entrySet().stream()
                .map(step -> new StepState(step.getKey(), step.getValue()))
                .toList();
        return new Moved(
                new SagaState(progress, awaited(), suspended, failure, startedAt, expiresAt), commands, timeline);
    }
}
