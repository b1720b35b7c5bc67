package io.highwater.saga.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.saga.engine.Decision.Command;
import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.SimulatedParticipants.Effect;
import io.highwater.saga.engine.TripSaga.Trip;
import io.highwater.saga.engine.TripSaga.TripCommand;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// One saga, its participants and a network that loses, repeats, delays and reorders messages as a [Chooser] wants it,
/// up to a number of faults. Checks the rules at each command and at the end.
final class SimulatedWorld {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final int MAX_EVENTS = 10_000;

    private sealed interface Message {
        record ToParticipant(Command command) implements Message {}

        record ToSaga(SagaEvent.Replied reply) implements Message {}
    }

    private final SagaDefinition<Trip> definition;
    private final SagaMachine<Trip> machine;
    private Saga<Trip> saga = TripSaga.saga();
    private final Chooser chooser;
    private final SimulatedParticipants participants;
    private final List<Message> network = new ArrayList<>();
    private final Map<UUID, Command> sent = new HashMap<>();
    private Instant now = START;
    private SagaState state;
    private int faultsLeft;
    private boolean commandsFail;
    private boolean operatorsActed;
    private boolean messagesWereLost;
    private boolean wasCancelled;
    private boolean compensates;
    private boolean approverHasDecided;
    private boolean wasApproved;

    SimulatedWorld(SagaDefinition<Trip> definition, Chooser chooser, int faults) {
        this.definition = definition;
        this.machine = new SagaMachine<>(definition, new Copier<>() {
            @Override
            public Trip copyData(Trip data) {
                if (commandsFail && faultsLeft > 0 && chooser.choose(3) == 1) {
                    faultsLeft--;
                    messagesWereLost = true;
                    throw new IllegalStateException("the command cannot be built");
                }
                return data;
            }
        });
        this.chooser = chooser;
        this.participants = new SimulatedParticipants(chooser);
        this.faultsLeft = faults;
        var started = machine.start(saga, now);
        state = started.state();
        started.commands().forEach(this::send);
        if (definition.step("approval").isPresent() && chooser.choose(2) == 1) {
            askTheApprover();
        }
    }

    /// Runs until nothing is under way and nothing is due; with `operators`, they meddle as well.
    /// Then commands also fail to be built, where they are the only functions that get the data.
    void run(boolean operators) {
        commandsFail = operators && definition.waits().isEmpty();
        for (int events = 0; !network.isEmpty() || state.wakeUp().isPresent(); events++) {
            check(events < MAX_EVENTS, "it becomes quiet");
            if (operators && chooser.choose(12) == 1) {
                meddle();
            }
            step();
        }
        checkTheEnd();
    }

    /// The network is healed, and operators do their duty: every saga must come to a clean end.
    void heal() {
        faultsLeft = 0;
        if (state.status() == SagaStatus.SUSPENDED) {
            operate(Operation.Action.RESUME, "");
        } else if (state.status() == SagaStatus.NEEDS_OPERATOR) {
            operate(Operation.Action.RETRY, "");
        }
        run(false);
        assertThat(state.status()).matches(SagaStatus::isFinal, "final");
    }

    SagaStatus status() {
        return state.status();
    }

    private void step() {
        if (network.isEmpty()) {
            wakeUp();
            return;
        }
        int options = faultsLeft > 0 ? 6 : 1;
        int choice = chooser.choose(options);
        if (choice > 0) {
            faultsLeft--;
        }
        switch (choice) {
            case 0 -> deliver(network.removeFirst());
            case 1 -> {
                network.removeFirst();
                messagesWereLost = true;
            }
            case 2 -> deliver(network.getFirst());
            case 3 -> deliver(network.removeLast());
            case 4 -> cancel();
            default -> wakeUp();
        }
    }

    private void wakeUp() {
        state.wakeUp().ifPresent(time -> {
            now = time.isAfter(now) ? time : now;
            apply(machine.dueCode(saga, state, now)
                    .map(this::runCode)
                    .orElseGet(() -> machine.on(saga, state, new SagaEvent.DeadlinePassed(), now)));
        });
    }

    private Moved runCode(Supplier<Trip> code) {
        var due = state.awaiting().getFirst();
        checkTheOrder(due.leg(), due.step());
        if (faultsLeft > 0 && chooser.choose(2) == 1) {
            faultsLeft--;
            messagesWereLost = true;
            return machine.failed(saga, state, new IllegalStateException("rolled back"), now);
        }
        return participants.run(
                        due.leg(),
                        due.step(),
                        !definition.refusalsOf(due.step()).isEmpty())
                ? machine.ran(saga, state, code.get(), now)
                : machine.failed(saga, state, new TripSaga.OverBudget(), now);
    }

    private void askTheApprover() {
        approverHasDecided = true;
        var verdict = chooser.choose(2) == 0 ? new TripSaga.Approved("boss") : new TripSaga.Denied();
        network.add(new Message.ToSaga(new SagaEvent.Replied(verdict, SagaEvent.Replied.UNSTATED)));
    }

    /// The service that started the saga wants it to compensate.
    private void cancel() {
        var moved = machine.on(saga, state, new SagaEvent.CancelRequested("changed my mind"), now);
        wasCancelled |= moved.timeline().stream().anyMatch(entry -> entry.what() == TimelineEntry.What.CANCEL_ACCEPTED);
        apply(moved);
    }

    private void deliver(Message message) {
        now = now.plusMillis(1);
        switch (message) {
            case Message.ToParticipant(Command command) -> {
                var reply = participants.handle((TripCommand) command.message());
                network.add(new Message.ToSaga(new SagaEvent.Replied(reply, command.id())));
            }
            case Message.ToSaga(SagaEvent.Replied reply) -> {
                wasApproved |= reply.message() instanceof TripSaga.Approved;
                apply(machine.on(saga, state, reply, now));
            }
        }
    }

    /// With all that is awaited, or with one step. A step is skipped as it should be: after doing it by hand.
    private void meddle() {
        var action = Operation.Action.values()[chooser.choose(Operation.Action.values().length)];
        int which = chooser.choose(state.awaiting().size() + 1);
        if (which == 0) {
            if (action != Operation.Action.SKIP_STEP) {
                operate(action, "");
            }
            return;
        }
        var awaited = state.awaiting().get(which - 1);
        if (action != Operation.Action.SKIP_STEP || doneByHand(awaited)) {
            operate(action, awaited.step());
        }
    }

    /// Whether it has succeeded. Not for a held action: the operator would have to compensate that by hand, too.
    private boolean doneByHand(SagaState.Awaiting awaited) {
        var command = sent.get(CommandIds.of(saga.id(), awaited.leg(), awaited.step()));
        return command != null && !(participants.handle((TripCommand) command.message()) instanceof TripSaga.Sorry);
    }

    private void operate(Operation.Action action, String step) {
        operatorsActed = true;
        var offered = machine.stepsFor(action, saga, state, now);
        for (var each : offered) {
            check(decide(action, each) instanceof Moved, "an action that is offered is allowed");
        }
        if (decide(action, step) instanceof Moved moved) {
            check(!offered.isEmpty(), "an action that is allowed is offered");
            apply(moved);
        }
    }

    private Decision decide(Operation.Action action, String step) {
        return machine.operate(saga, state, new Operation(action, step, "olga", "chaos"), now);
    }

    private void apply(Moved moved) {
        saga = moved.sagaAfter(saga);
        state = moved.state();
        moved.commands().forEach(this::send);
        if (!state.ranAfterSkip().isEmpty()) { // These participants ignore withdrawals.
            check(operatorsActed && state.status() == SagaStatus.NEEDS_OPERATOR, "a skipped step that runs is shown");
            operate(Operation.Action.RESOLVE, "");
        }
        if (state.awaiting().stream().anyMatch(it -> it.step().equals("approval"))) {
            check(!wasApproved, "an approval counts whenever it comes");
            if (!approverHasDecided) {
                askTheApprover();
            }
        }
        var hasTimer = state.wakeUp().isPresent();
        switch (state.status()) {
            case RUNNING, WAITING, COMPENSATING -> check(hasTimer, "a moving saga has a timer");
            case SUSPENDED, COMPLETED, REJECTED -> check(!hasTimer, "a resting saga has no timer");
            case NEEDS_OPERATOR -> check(!hasTimer || state.awaiting().size() > 1, "only the steps beside are asked");
        }
    }

    private void send(Command command) {
        var before = sent.get(command.id());
        if (before == null) {
            checkTheOrder(command.leg(), command.step());
            sent.put(command.id(), command);
        }
        check(before == null || before.equals(command), "same id, same command");
        check(command.leg() != Leg.ACTION || !compensates, "no action after a compensation");
        compensates = command.leg() != Leg.ACTION;
        network.add(new Message.ToParticipant(command));
    }

    private void checkTheOrder(Leg leg, String name) {
        var stages = definition.stages();
        int stage = leg == Leg.REJECTION ? -1 : stages.indexOf(definition.stageOf(name));
        if (leg == Leg.ACTION) {
            check(applies(name), "a step needs its condition");
            check(all(stages.subList(0, stage), this::isDone), "earlier stages are done");
            return;
        }
        check(leg == Leg.REJECTION || wasBegun(name), "a compensation needs its action");
        check(
                !wasSent(Leg.ACTION, "pay") || participants.is("pay", Effect.REFUSED),
                "no compensation once the pivot was sent, unless it was refused");
        check(all(stages.subList(stage + 1, stages.size()), step -> !leftByTheSaga(step)), "in reverse order");
    }

    private boolean applies(String step) {
        return definition.step(step).orElseThrow().appliesTo(saga.data());
    }

    private boolean isDone(String step) {
        return switch (step) {
            case "approval" -> wasApproved;
            case "departure" -> Duration.between(START, now).toDays() >= 1;
            default -> participants.is(step, Effect.DONE) || !applies(step);
        };
    }

    private boolean wasBegun(String step) {
        return wasSent(Leg.ACTION, step) || participants.is(step, Effect.DONE);
    }

    private boolean leftByTheSaga(String step) {
        return wasBegun(step) && !participants.is(step, Effect.REFUSED) && !participants.is(step, Effect.UNDONE);
    }

    private boolean wasSent(Leg leg, String step) {
        for (var command : sent.values()) {
            if (command.leg() == leg && command.step().equals(step)) {
                return true;
            }
        }
        return false;
    }

    private static boolean all(List<Stage<Trip>> stages, Predicate<String> rule) {
        for (var stage : stages) {
            for (var step : stage.steps()) {
                if (!rule.test(step.name())) {
                    return false;
                }
            }
        }
        return true;
    }

    /// Runs millions of times, for which AssertJ is too slow.
    private void check(boolean holds, String rule) {
        if (!holds) {
            throw new AssertionError("broken: %s; at %s".formatted(rule, state));
        }
    }

    private void checkTheEnd() {
        switch (state.status()) {
            case COMPLETED -> {
                check(!wasCancelled, "an accepted cancellation holds");
                check(all(definition.stages(), this::isDone), "every step is done");
                check(!compensates, "a completed saga is not called off");
            }
            case REJECTED -> {
                check(all(definition.stages(), step -> !participants.is(step, Effect.DONE)), "no step is left done");
                check(participants.is("call off", Effect.DONE), "a rejected saga is called off");
            }
            case NEEDS_OPERATOR ->
                assertThat(messagesWereLost || operatorsActed)
                        .as("operators are called only when replies are missing")
                        .isTrue();
            case SUSPENDED -> assertThat(operatorsActed).isTrue();
            case RUNNING, WAITING, COMPENSATING -> throw new AssertionError("quiet, but " + state);
        }
        var news = List.of(saga.data().traveller().split("\\+"));
        check(Set.copyOf(news).size() == news.size(), "each reply changes the data once");
        if (!operatorsActed) {
            assertThat(Duration.between(START, now)).isLessThan(longest());
        }
    }

    /// Up to the deadline forward; then at most the pivot and the ticket, or the pivot and three stages of
    /// compensation. A message takes a millisecond here, and the waits four days.
    private Duration longest() {
        var timing = definition.timing();
        return timing.deadline()
                .plus(timing.mustSucceed().total().multipliedBy(4))
                .plusDays(definition.waits().isEmpty() ? 0 : 5)
                .plusSeconds(10);
    }
}
