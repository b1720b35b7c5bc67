package io.highwater.saga.engine;

import io.highwater.saga.engine.Decision.Command;
import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.Operation.Action;
import io.highwater.saga.engine.SagaEvent.Replied;
import io.highwater.saga.engine.TourSaga.CancelStay;
import io.highwater.saga.engine.TourSaga.Done;
import io.highwater.saga.engine.TourSaga.StayBooked;
import io.highwater.saga.engine.TourSaga.Tour;
import io.highwater.saga.engine.TripSaga.Sorry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Simulates one [TourSaga] with two instances that share its stored state, its participants, and a network. A
/// [Chooser] picks the faults. The invariants are checked at each decision and at the end.
final class SimulatedTour {
    enum Fault {
        LOST,
        DOUBLED,
        /// The newest message overtakes the others.
        REORDERED,
        /// Timers fire while messages are in flight, so the messages arrive late.
        LATE,
        /// A reply names a command that was not sent yet.
        EARLY,
        /// An instance crashes before its commit, and the other one gets the reply.
        CRASH,
        CANCELLED,
        OPERATOR
    }

    private enum Effect {
        DONE,
        REFUSED,
        UNDONE,
        BLOCKED
    }

    private static final RetryPolicy TWICE = new RetryPolicy(Duration.ofSeconds(10), Duration.ofSeconds(10), 2);
    private static final Timing SHORT = new Timing(Duration.ofSeconds(45), TWICE, TWICE);
    private static final Duration CLOCK_SKEW = Duration.ofSeconds(3);
    private static final int MAX_EVENTS = 10_000;

    private final List<SagaMachine<Tour>> instances;
    private final int size;
    private final int maxConcurrency;
    private final Chooser chooser;
    private final Set<Fault> faultsSeen = EnumSet.noneOf(Fault.class);

    /// The commands and replies in flight.
    private final List<Object> network = new ArrayList<>();

    private final Map<UUID, Command> sent = new HashMap<>();
    private final Map<String, Effect> effects = new HashMap<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private Saga<Tour> saga;
    private SagaState state;
    private int faultsLeft;
    private int turn;

    SimulatedTour(Tour tour, int maxConcurrency, Chooser chooser, int faults) {
        this.instances = Stream.generate(() -> new SagaMachine<>(TourSaga.definition(SHORT, maxConcurrency)))
                .limit(2)
                .toList();
        this.size = tour.stays().size();
        this.maxConcurrency = maxConcurrency;
        this.chooser = chooser;
        this.faultsLeft = faults;
        this.saga = new Saga<>(UUID.fromString("00000000-0000-7000-8000-000000000001"), "a", tour);
        commit(decide((machine, time) -> machine.start(saga, time)));
    }

    /// Runs until the saga has ended and all messages have arrived. An operator retries stuck steps.
    Failure run() {
        for (int events = 0; !network.isEmpty() || !state.status().isFinal(); events++) {
            check(events < MAX_EVENTS, "the saga ends");
            if (!network.isEmpty()) {
                step();
            } else if (state.wakeUp().isPresent()) {
                wakeUp();
            } else {
                operate(state.suspended() ? Action.RESUME : Action.RETRY, "");
            }
        }
        checkTheEnd();
        return state.failure();
    }

    Set<Fault> faultsSeen() {
        return faultsSeen;
    }

    private void step() {
        int choice = faultsLeft > 0 ? chooser.choose(Fault.values().length + 1) : 0;
        if (choice == 0) {
            deliver(network.removeFirst());
            return;
        }
        var fault = Fault.values()[choice - 1];
        faultsLeft--;
        faultsSeen.add(fault);
        switch (fault) {
            case LOST -> network.removeFirst();
            case DOUBLED -> network.add(network.getFirst());
            case REORDERED -> deliver(network.removeLast());
            case LATE -> wakeUp();
            case EARLY -> replyEarly();
            case CRASH -> {
                if (network.getFirst() instanceof Replied reply) {
                    decide((machine, time) -> machine.on(saga, state, reply, time));
                }
            }
            case CANCELLED -> on(new SagaEvent.CancelRequested("changed my mind"));
            case OPERATOR -> meddle();
        }
    }

    private void deliver(Object message) {
        now = now.plusMillis(1);
        if (message instanceof Command command) {
            network.add(new Replied(execute(command), command.id()));
        } else {
            on((Replied) message);
        }
    }

    /// Executes a command like the participant library: each step once, and never after its compensation.
    private Object execute(Command command) {
        var step = command.step();
        if (command.leg() == Leg.COMPENSATION) {
            if (command.message() instanceof CancelStay cancel) {
                check(cancel.room().isEmpty() || cancel.room().equals(step), "a compensation has its own reply");
            }
            effects.merge(step, Effect.BLOCKED, (effect, _) -> effect == Effect.DONE ? Effect.UNDONE : effect);
            return new Done();
        }
        var mayRefuse = !step.startsWith("voucher");
        var effect = effects.computeIfAbsent(
                step, _ -> mayRefuse && chooser.choose(2) == 1 && refusesOnce() ? Effect.REFUSED : Effect.DONE);
        if (effect != Effect.DONE) {
            return new Sorry("FULL");
        }
        return step.startsWith("stay") ? new StayBooked(step) : new Done();
    }

    private boolean refusesOnce() {
        return !effects.containsValue(Effect.REFUSED);
    }

    private void replyEarly() {
        stays().map(name -> idOf(Leg.ACTION, name))
                .filter(id -> !sent.containsKey(id))
                .findFirst()
                .ifPresent(id -> on(new Replied(new StayBooked("early"), id)));
    }

    /// Fires the next deadline twice, as if both instances found the saga due.
    private void wakeUp() {
        state.wakeUp().ifPresent(time -> {
            now = time.isAfter(now) ? time : now;
            on(new SagaEvent.DeadlinePassed());
            on(new SagaEvent.DeadlinePassed());
        });
    }

    private void meddle() {
        var actions = List.of(Action.RETRY, Action.SUSPEND, Action.RESUME, Action.COMPENSATE);
        var steps = Stream.concat(
                        Stream.of("", "stay"), state.awaiting().stream().map(SagaState.Awaiting::step))
                .toList();
        operate(actions.get(chooser.choose(actions.size())), steps.get(chooser.choose(steps.size())));
    }

    private void operate(Action action, String step) {
        var operation = new Operation(action, step, "olga", "chaos");
        if (decide((machine, time) -> machine.operate(saga, state, operation, time)) instanceof Moved moved) {
            commit(moved);
        }
    }

    private void on(SagaEvent event) {
        commit(decide((machine, time) -> machine.on(saga, state, event, time)));
    }

    private <T> T decide(BiFunction<SagaMachine<Tour>, Instant, T> decision) {
        turn = 1 - turn;
        return decision.apply(instances.get(turn), now.plus(CLOCK_SKEW.multipliedBy(turn)));
    }

    private void commit(Moved moved) {
        saga = moved.sagaAfter(saga);
        state = moved.state();
        check(moved.thrown().isEmpty(), "no function throws");
        for (var command : moved.commands()) {
            var before = sent.putIfAbsent(command.id(), command);
            check(before == null || before.equals(command), "same id, same command");
            if (command.leg() == Leg.ACTION) {
                check(state.failure().isNone(), "no action after a failure");
                check(!command.step().equals("pay") || stays().allMatch(this::isDone), "the pivot follows all stays");
            } else {
                check(wasSent(Leg.ACTION, command.step()), "a compensation needs its action");
            }
            network.add(command);
        }
        check(
                state.awaiting().stream().filter(it -> it.step().endsWith("]")).count() <= maxConcurrency,
                "only so many elements at once");
    }

    private void checkTheEnd() {
        if (state.status() == SagaStatus.COMPLETED) {
            check(effects.size() == 2 * size + 2, "each stay, each voucher, the bus and the payment are there");
            check(effects.keySet().stream().allMatch(this::isDone), "nothing is undone");
            check(saga.data().rooms().equals(stays().toList()), "each reply has changed its own element once");
        } else {
            check(!effects.containsValue(Effect.DONE), "nothing is left done");
        }
        for (var leg : List.of(Leg.ACTION, Leg.COMPENSATION)) {
            var steps = sent.values().stream()
                    .filter(command -> command.leg() == leg)
                    .map(Command::step)
                    .toList();
            check(Set.copyOf(steps).size() == steps.size(), "an element has one command id in each leg");
        }
    }

    private Stream<String> stays() {
        return IntStream.range(0, size).mapToObj(index -> "stay[" + index + "]");
    }

    private boolean isDone(String step) {
        return effects.get(step) == Effect.DONE;
    }

    private boolean wasSent(Leg leg, String step) {
        return sent.containsKey(idOf(leg, step));
    }

    private UUID idOf(Leg leg, String step) {
        return instances.getFirst().definition().commandId(saga.id(), leg, step);
    }

    private void check(boolean holds, String rule) {
        if (!holds) {
            throw new AssertionError("broken: %s; at %s, with %s".formatted(rule, state, effects));
        }
    }
}
