package io.highwater.saga.testing;

import io.highwater.outbox.MessageTypes;
import io.highwater.saga.engine.Decision;
import io.highwater.saga.engine.Decision.Command;
import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.Input;
import io.highwater.saga.engine.Leg;
import io.highwater.saga.engine.Operation;
import io.highwater.saga.engine.Saga;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.SagaEvent;
import io.highwater.saga.engine.SagaMachine;
import io.highwater.saga.engine.SagaState;
import io.highwater.saga.engine.StepKind;
import io.highwater.saga.engine.TimelineEntry;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.util.ReflectionUtils;

/// Simulates one saga from start to end under the given faults. Time advances only when no message is in flight.
final class SimulatedRun<D> {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    /// Bounds a run, because the retry policy may resend a command to an unavailable participant almost forever.
    private static final int MAX_EVENTS = 100_000;

    private final SagaDefinition<D> definition;
    private final SagaMachine<D> machine;
    private final SimulatedStorage<D> storage;
    private final SimulatedParticipants participants;
    private final List<Fault> faults;

    private final List<Fault> faultsAhead;
    private final List<Object> unsent;
    private final Set<Task> begun = new LinkedHashSet<>();
    private final Queue<Task> underWay = new ArrayDeque<>();
    private final Set<Task> unread = new LinkedHashSet<>();
    private final Set<Task> blocked = new HashSet<>();
    private final Map<Task, Command> sent = new LinkedHashMap<>();
    private final List<TimelineEntry> timeline = new ArrayList<>();
    private Instant now = START;
    private Saga<D> saga;
    private SagaState state;

    SimulatedRun(
            SagaDefinition<D> definition,
            SimulatedStorage<D> storage,
            Saga<D> saga,
            SimulatedParticipants participants,
            List<Fault> faults) {
        this.definition = definition;
        this.machine = new SagaMachine<>(definition, storage);
        this.storage = storage;
        this.saga = saga;
        this.participants = participants;
        this.faults = faults;
        this.faultsAhead = new ArrayList<>(faults);
        this.unsent = new ArrayList<>(participants.examples());
        var started = machine.start(saga, now);
        this.state = started.state();
        apply(started);
    }

    /// Returns the tasks that the saga has begun, in order.
    Set<Task> tasks() {
        return begun;
    }

    Outcome outcome() {
        return new Outcome(faults, state.status(), state.failure(), List.copyOf(sent.values()), timeline, saga.data());
    }

    SimulatedRun<D> toTheEnd() {
        faults.stream().filter(Fault.Early.class::isInstance).map(Task::of).forEach(early -> {
            if (early.kindIn(definition) != StepKind.WAIT) {
                throw new IllegalStateException(early.step() + " is no wait");
            }
            begun.add(early);
            move(early);
            answer(early);
        });
        for (int events = 0; events < MAX_EVENTS; events++) {
            if (!underWay.isEmpty()) {
                deliver(underWay.remove());
            } else if (state.wakeUp().isPresent()) {
                now = state.wakeUp().get();
                machine.dueCode(saga, state, now).ifPresentOrElse(this::run, () -> on(new SagaEvent.DeadlinePassed()));
            } else if (!unread.isEmpty()) {
                participantsComeBack();
            } else if (!state.ranAfterSkip().isEmpty()) {
                operate(Operation.Action.RESOLVE, "");
            } else if (!state.hasEnded()) {
                retry();
            } else {
                return this;
            }
        }
        throw new IllegalStateException("it is still %s after %s events".formatted(state.status(), MAX_EVENTS));
    }

    /// Simulates an operator who retries the saga, and has the missing signals sent again.
    private void retry() {
        operate(Operation.Action.RETRY, "");
        awaited().filter(task -> task.kindIn(definition) == StepKind.WAIT).forEach(underWay::add);
    }

    private void deliver(Task task) {
        if (happensOnce(Fault.Cancelled.class, task)) {
            on(new SagaEvent.CancelRequested("cancelled by the test"));
        }
        if (happensOnce(Fault.Skipped.class, task) && skip(task)) {
            blocked.add(task);
            blocked.add(new Task(Leg.ACTION, task.step()));
        } else if (happensOnce(Fault.SkippedTooLate.class, task)) {
            skip(task);
        }
        move(task);
        answer(task);
    }

    /// Skips a task, and returns false if the saga has already left it.
    private boolean skip(Task task) {
        var isAwaited = awaited().anyMatch(task::equals);
        if (isAwaited) {
            operate(Operation.Action.SKIP_STEP, task.step());
        }
        return isAwaited;
    }

    private void operate(Operation.Action action, String step) {
        switch (machine.operate(saga, state, new Operation(action, step, "test", "by the test"), now)) {
            case Moved moved -> apply(moved);
            case Decision.Refused(var why) -> throw new IllegalStateException(why);
        }
    }

    /// Delivers the registered messages that move this wait. Each is sent once, even if several waits accept it.
    private void move(Task task) {
        var due = unsent.stream().filter(it -> task.isMovedBy(it, definition)).toList();
        unsent.removeAll(due);
        due.forEach(message -> on(checked(message, SagaEvent.Replied.UNSTATED)));
    }

    private void answer(Task task) {
        if (blocked.contains(task)) {
            return;
        }
        if (ahead(Fault.Down.class, task).isPresent()) {
            unread.add(task);
            return;
        }
        answerTo(task)
                .filter(reply -> !happensOnce(Fault.ReplyLost.class, task))
                .ifPresent(reply -> {
                    on(reply);
                    if (happensOnce(Fault.ReplyRepeated.class, task)) {
                        on(reply);
                    }
                });
    }

    /// Runs a local step. Code that would be rolled back is not called, because a test's fakes cannot roll back.
    private void run(Supplier<D> code) {
        var task = awaited().findFirst().orElseThrow();
        var refusal = refusalOf(task).map(participants::exampleOf);
        if (ahead(Fault.Down.class, task).isPresent() || happensOnce(Fault.ReplyLost.class, task)) {
            apply(machine.failed(saga, state, new Exception("failed by the test"), now));
        } else if (refusal.isPresent()) {
            apply(machine.failed(saga, state, (Throwable) refusal.get(), now));
        } else {
            apply(call(code, task));
        }
    }

    private Moved call(Supplier<D> code, Task task) {
        try {
            return machine.ran(saga, state, code.get(), now);
        } catch (RuntimeException e) {
            if (task.leg() == Leg.ACTION
                    && definition.refusalsOf(task.step()).stream().anyMatch(type -> type.isInstance(e))) {
                return machine.failed(saga, state, e, now);
            }
            throw e;
        }
    }

    private void participantsComeBack() {
        unread.forEach(task -> ahead(Fault.Down.class, task).ifPresent(faultsAhead::remove));
        underWay.addAll(unread);
        unread.clear();
    }

    private Optional<SagaEvent.Replied> answerTo(Task task) {
        if (task.kindIn(definition) == StepKind.WAIT) {
            return refusalOf(task)
                    .or(() -> task.signalIn(definition))
                    .map(type -> checked(participants.exampleOf(type), SagaEvent.Replied.UNSTATED));
        }
        return Optional.ofNullable(sent.get(task)).map(command -> {
            var type = refusalOf(task)
                    .orElse(definition.exchange(task.leg(), task.step()).success());
            return checked(participants.replyTo(command.message(), type), command.id());
        });
    }

    private Optional<Class<?>> refusalOf(Task task) {
        return ahead(Fault.Refused.class, task).map(fault -> {
            if (!definition.refusalsOf(task.step()).contains(fault.reply())) {
                throw new IllegalStateException(
                        "%s is no refusal of %s".formatted(fault.reply().getSimpleName(), task.step()));
            }
            return fault.reply();
        });
    }

    private SagaEvent.Replied checked(Object reply, UUID causedBy) {
        requireMessageType(reply);
        requireRouteToTheSaga(reply);
        return new SagaEvent.Replied(reply, causedBy);
    }

    private void requireRouteToTheSaga(Object reply) {
        var expected = List.of(new Input.ReplyTo(saga.id()), new Input.ReplyAbout(saga.businessKey()));
        var found = definition.messageTypes().keySet().stream()
                .flatMap(topic -> definition.inputs(topic, saga.id().toString(), reply).stream())
                .toList();
        var comesByCode = found.isEmpty() && definition.isSignal(reply);
        if (!comesByCode && found.stream().noneMatch(expected::contains)) {
            throw new IllegalStateException(
                    "%s does not find its saga: it is read as %s, not as one of %s".formatted(reply, found, expected));
        }
    }

    private boolean happensOnce(Class<? extends Fault> kind, Task task) {
        var fault = ahead(kind, task);
        fault.ifPresent(faultsAhead::remove);
        return fault.isPresent();
    }

    private <F extends Fault> Optional<F> ahead(Class<F> kind, Task task) {
        return faultsAhead.stream()
                .filter(fault -> kind.isInstance(fault) && Task.of(fault).equals(task))
                .map(kind::cast)
                .findFirst();
    }

    private void on(SagaEvent event) {
        apply(machine.on(saga, state, event, now));
    }

    private void apply(Moved moved) {
        if (!moved.thrown().isEmpty()) {
            ReflectionUtils.rethrowRuntimeException(moved.thrown().getFirst());
        }
        saga = moved.sagaAfter(saga);
        state = moved.state();
        timeline.addAll(moved.timeline());
        moved.commands().forEach(this::send);
        awaited().forEach(task -> {
            if (begun.add(task) && !sent.containsKey(task)) {
                underWay.add(task);
            }
        });
    }

    private Stream<Task> awaited() {
        return state.awaiting().stream().map(it -> new Task(it.leg(), it.step()));
    }

    private void send(Command command) {
        requireMessageType(command.message());
        var task = new Task(command.leg(), command.step());
        var before = sent.putIfAbsent(task, command);
        if (before != null && !storage.isSame(before.message(), command.message())) {
            throw new IllegalStateException("a command must be equal each time, but %s is sent again as %s"
                    .formatted(before.message(), command.message()));
        }
        underWay.add(task);
    }

    private static void requireMessageType(Object message) {
        if (MessageTypes.of(message.getClass()).isEmpty()) {
            throw new IllegalStateException(message.getClass().getName() + " lacks @MessageType");
        }
    }
}
