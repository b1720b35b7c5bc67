package io.highwater.saga.testing;

import io.highwater.outbox.MessageTypes;
import io.highwater.saga.engine.Decision.Command;
import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.Input;
import io.highwater.saga.engine.Operation;
import io.highwater.saga.engine.Saga;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.SagaEvent;
import io.highwater.saga.engine.SagaMachine;
import io.highwater.saga.engine.SagaState;
import io.highwater.saga.engine.TimelineEntry;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;

/// One saga from its start to its end, under some faults. Time passes only when no message is under way.
final class Run<D> {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    /// A participant that is down is asked as often as the timing says, which may be without end.
    private static final int MAX_EVENTS = 100_000;

    private final SagaDefinition<D> definition;
    private final SagaMachine<D> machine;
    private final Saga<D> saga;
    private final Participants participants;
    private final List<Fault> faults;

    private final List<Fault> faultsAhead;
    private final Queue<Command> underWay = new ArrayDeque<>();
    private final Map<UUID, Command> unread = new LinkedHashMap<>();
    private final Map<UUID, Command> sent = new LinkedHashMap<>();
    private final List<TimelineEntry> timeline = new ArrayList<>();
    private Instant now = START;
    private SagaState state;

    Run(SagaDefinition<D> definition, Saga<D> saga, Participants participants, List<Fault> faults) {
        this.definition = definition;
        this.machine = new SagaMachine<>(definition);
        this.saga = saga;
        this.participants = participants;
        this.faults = faults;
        this.faultsAhead = new ArrayList<>(faults);
        var started = machine.start(saga, now);
        this.state = started.state();
        apply(started);
    }

    static boolean concerns(Fault fault, Command command) {
        return fault.leg() == command.leg() && fault.step().equals(command.step());
    }

    Outcome toTheEnd() {
        for (int events = 0; events < MAX_EVENTS; events++) {
            if (!underWay.isEmpty()) {
                deliver(underWay.remove());
            } else if (state.wakeUp().isPresent()) {
                now = state.wakeUp().get();
                on(new SagaEvent.DeadlinePassed());
            } else if (!unread.isEmpty()) {
                participantsComeBack();
            } else if (!state.status().isFinal()) {
                apply((Moved)
                        machine.operate(saga, state, new Operation(Operation.Action.RETRY, "test", "stuck"), now));
            } else {
                return new Outcome(faults, state.status(), state.failure(), List.copyOf(sent.values()), timeline);
            }
        }
        throw new IllegalStateException("it is still %s after %s events".formatted(state.status(), MAX_EVENTS));
    }

    private void deliver(Command command) {
        if (happensOnce(Fault.Cancelled.class, command)) {
            on(new SagaEvent.CancelRequested("cancelled by the test"));
        }
        if (ahead(Fault.Down.class, command).isPresent()) {
            unread.put(command.id(), command);
            return;
        }
        var reply = new SagaEvent.Replied(replyTo(command), command.id());
        if (!happensOnce(Fault.ReplyLost.class, command)) {
            on(reply);
            if (happensOnce(Fault.ReplyRepeated.class, command)) {
                on(reply);
            }
        }
    }

    private void participantsComeBack() {
        unread.values().forEach(command -> ahead(Fault.Down.class, command).ifPresent(faultsAhead::remove));
        underWay.addAll(unread.values());
        unread.clear();
    }

    private Object replyTo(Command command) {
        var exchange = definition.exchange(command.leg(), command.step());
        Class<?> type = ahead(Fault.Refused.class, command)
                .<Class<?>>map(Fault.Refused::reply)
                .orElse(exchange.success());
        if (!exchange.replyTypes().contains(type)) {
            throw new IllegalStateException("%s is no refusal of %s".formatted(type.getSimpleName(), command.step()));
        }
        var reply = participants.replyTo(command.message(), type);
        requireMessageType(reply);
        requireRouteToTheSaga(reply);
        return reply;
    }

    private void requireRouteToTheSaga(Object reply) {
        var expected = List.of(new Input.ReplyTo(saga.id()), new Input.ReplyAbout(saga.businessKey()));
        var found = definition.messageTypes().keySet().stream()
                .flatMap(topic -> definition.inputs(topic, saga.id().toString(), reply).stream())
                .toList();
        if (found.stream().noneMatch(expected::contains)) {
            throw new IllegalStateException(
                    "%s does not find its saga: it is read as %s, not as one of %s".formatted(reply, found, expected));
        }
    }

    private boolean happensOnce(Class<? extends Fault> kind, Command command) {
        var fault = ahead(kind, command);
        fault.ifPresent(faultsAhead::remove);
        return fault.isPresent();
    }

    private <F extends Fault> Optional<F> ahead(Class<F> kind, Command command) {
        return faultsAhead.stream()
                .filter(fault -> kind.isInstance(fault) && concerns(fault, command))
                .map(kind::cast)
                .findFirst();
    }

    private void on(SagaEvent event) {
        apply(machine.on(saga, state, event, now));
    }

    private void apply(Moved moved) {
        state = moved.state();
        timeline.addAll(moved.timeline());
        moved.commands().forEach(this::send);
    }

    private void send(Command command) {
        requireMessageType(command.message());
        var before = sent.putIfAbsent(command.id(), command);
        if (before != null && !before.equals(command)) {
            throw new IllegalStateException("a command must be equal each time, but %s is sent again as %s"
                    .formatted(before.message(), command.message()));
        }
        underWay.add(command);
    }

    private static void requireMessageType(Object message) {
        if (MessageTypes.of(message.getClass()).isEmpty()) {
            throw new IllegalStateException(message.getClass().getName() + " lacks @MessageType");
        }
    }
}
