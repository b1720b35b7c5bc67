package io.highwater.saga.testing;

import io.highwater.saga.engine.Decision.Command;
import io.highwater.saga.engine.Leg;
import io.highwater.saga.engine.Saga;
import io.highwater.saga.engine.SagaDefinition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/// Runs a definition on the real engine, with a simulated clock and simulated participants.
///
/// ```java
/// var tester = SagaTester.of(definition, "trip-1", trip)
///         .replies(BookHotel.class, book -> new HotelBooked(book.tripId()))
///         .replies(BookHotel.class, book -> new HotelFull(book.tripId()))
///         .replies(CancelHotel.class, cancel -> new HotelCancelled(cancel.tripId()));
///
/// for (var outcome : tester.runUnderEveryFailure()) {
///     assertThat(outcome.sent(SendTickets.class)).isEqualTo(outcome.status() == COMPLETED);
/// }
/// ```
///
/// A run throws an [AssertionError] that names its faults when
///
/// - a command cannot be built, or differs when it is sent again;
/// - a command or a reply has no `@MessageType`;
/// - a reply would not find its saga by the definition's routes;
/// - the saga does not end.
///
/// Thread-safety: none. The same calls give the same outcomes.
public final class SagaTester<D> {
    /// The id of the saga in every run.
    public static final UUID SAGA_ID = UUID.fromString("00000000-0000-7000-8000-000000000001");

    private final SagaDefinition<D> definition;
    private final Saga<D> saga;
    private final Participants participants = new Participants();

    private SagaTester(SagaDefinition<D> definition, Saga<D> saga) {
        this.definition = definition;
        this.saga = saga;
    }

    /// For a saga that starts with this key and data.
    public static <D> SagaTester<D> of(SagaDefinition<D> definition, String businessKey, D data) {
        return new SagaTester<>(definition, new Saga<>(SAGA_ID, businessKey, data));
    }

    /// One possible reply to commands of this type. Give each command its success and each of its refusals; the
    /// definition tells which is which. `reply` may be called at any time, so it must have no effects.
    public <C> SagaTester<D> replies(Class<C> commandType, Function<C, Object> reply) {
        participants.add(commandType, reply);
        return this;
    }

    /// Runs the saga to its end. Without faults, every step succeeds.
    ///
    /// @throws AssertionError also when the saga never sends the command of a fault
    public Outcome run(Fault... faults) {
        var outcome = play(List.of(faults));
        for (var fault : faults) {
            if (!happened(fault, outcome)) {
                throw new AssertionError("%s never sent the command of %s: %s".formatted(definition, fault, outcome));
            }
        }
        return outcome;
    }

    /// Runs the saga without a fault, with each [Fault] of each command, and with each pair of them. So each
    /// compensation fails in each way, after each failure that leads to it.
    public List<Outcome> runUnderEveryFailure() {
        var faultless = run();
        var outcomes = new ArrayList<>(List.of(faultless));
        var pairs = new HashSet<Set<Fault>>();
        for (var first : faultsOf(faultless)) {
            var once = run(first);
            outcomes.add(once);
            faultsOf(once).stream()
                    .filter(second -> !second.equals(first) && !areRefusalsOfOneStep(first, second))
                    .filter(second -> pairs.add(Set.of(first, second)))
                    .map(second -> play(List.of(first, second)))
                    .filter(twice -> happened(first, twice))
                    .forEach(outcomes::add);
        }
        return outcomes;
    }

    private Outcome play(List<Fault> faults) {
        try {
            return new Run<>(definition, saga, participants, faults).toTheEnd();
        } catch (RuntimeException e) {
            throw new AssertionError("%s fails under %s: %s".formatted(definition, faults, e.getMessage()), e);
        }
    }

    /// What can go wrong with the commands of this run.
    private List<Fault> faultsOf(Outcome outcome) {
        var faults = new ArrayList<Fault>();
        for (Command command : outcome.commands()) {
            var leg = command.leg();
            var step = command.step();
            definition.exchange(leg, step).refusals().keySet().forEach(no -> faults.add(new Fault.Refused(step, no)));
            faults.add(new Fault.Down(leg, step));
            faults.add(new Fault.ReplyLost(leg, step));
            faults.add(new Fault.ReplyRepeated(leg, step));
            if (leg == Leg.ACTION) {
                faults.add(new Fault.Cancelled(step));
            }
        }
        return faults;
    }

    private static boolean areRefusalsOfOneStep(Fault first, Fault second) {
        return first instanceof Fault.Refused
                && second instanceof Fault.Refused
                && first.step().equals(second.step());
    }

    private static boolean happened(Fault fault, Outcome outcome) {
        return outcome.commands().stream().anyMatch(command -> Run.concerns(fault, command));
    }
}
