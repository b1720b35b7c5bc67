package io.highwater.saga.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.saga.engine.Decision.Command;
import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.TripSaga.Trip;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/// Applies events to one saga under a simulated clock, and records its commands and timeline.
final class SagaDriver {
    final SagaMachine<Trip> machine;
    Saga<Trip> saga = TripSaga.saga();
    final List<Command> sent = new ArrayList<>();
    final List<TimelineEntry> timeline = new ArrayList<>();
    final List<UUID> withdrawn = new ArrayList<>();
    Instant now = Instant.parse("2026-01-01T00:00:00Z");
    SagaState state;

    SagaDriver(Timing timing) {
        this(TripSaga.definition(timing));
    }

    SagaDriver(SagaDefinition<Trip> definition) {
        machine = new SagaMachine<>(definition);
        var started = machine.start(saga, now);
        state = started.state();
        remember(started);
    }

    static SagaDriver started() {
        return new SagaDriver(TripSaga.TIMING);
    }

    /// Applies the replies, each with the most recent command's id as its causation id.
    SagaDriver replied(Object... replies) {
        for (var reply : replies) {
            on(new SagaEvent.Replied(reply, lastCommand().id()));
        }
        return this;
    }

    SagaDriver repliedTo(Leg leg, String step, Object reply) {
        return repliedWithCause(reply, CommandIds.of(saga.id(), leg, step));
    }

    SagaDriver repliedWithCause(Object reply, UUID causedBy) {
        return on(new SagaEvent.Replied(reply, causedBy));
    }

    /// Advances the clock to the next deadline and fires it, `times` times.
    SagaDriver silentFor(int times) {
        for (int i = 0; i < times; i++) {
            now = state.wakeUp().orElseThrow();
            on(new SagaEvent.DeadlinePassed());
        }
        return this;
    }

    SagaDriver signalled(Object message) {
        return repliedWithCause(message, SagaEvent.Replied.UNSTATED);
    }

    SagaDriver codeRan() {
        apply(machine.ran(
                saga, state, machine.dueCode(saga, state, now).orElseThrow().get(), now));
        return this;
    }

    /// Fails the next `times` attempts of the local step.
    SagaDriver codeThrew(int times, RuntimeException thrown) {
        for (int i = 0; i < times; i++) {
            now = state.wakeUp().orElseThrow();
            apply(machine.failed(saga, state, thrown, now));
        }
        return this;
    }

    SagaDriver later(Duration duration) {
        now = now.plus(duration);
        return this;
    }

    SagaDriver on(SagaEvent event) {
        apply(machine.on(saga, state, event, now));
        return this;
    }

    SagaDriver operated(Operation.Action action) {
        return operated(action, "");
    }

    SagaDriver operated(Operation.Action action, String step) {
        var decision = machine.operate(saga, state, new Operation(action, step, "olga", "because"), now);
        assertThat(decision).isInstanceOf(Moved.class);
        apply((Moved) decision);
        return this;
    }

    Decision decide(Operation.Action action) {
        return machine.operate(saga, state, new Operation(action, "olga", "because"), now);
    }

    Command lastCommand() {
        return sent.getLast();
    }

    /// Returns and clears the commands sent so far.
    List<Object> takeSent() {
        var messages = sent.stream().map(Command::message).toList();
        sent.clear();
        return messages;
    }

    List<TimelineEntry.What> history() {
        return timeline.stream().map(TimelineEntry::what).toList();
    }

    StepStatus step(String name) {
        return state.steps().stream()
                .filter(step -> step.name().equals(name))
                .findFirst()
                .orElseThrow()
                .status();
    }

    private void apply(Moved moved) {
        saga = moved.sagaAfter(saga);
        state = moved.state();
        remember(moved);
    }

    private void remember(Moved moved) {
        sent.addAll(moved.commands());
        moved.withdrawals().forEach(it -> withdrawn.add(it.commandId()));
        timeline.addAll(moved.timeline());
    }
}
