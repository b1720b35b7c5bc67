package io.highwater.saga.testing;

import io.highwater.saga.engine.Saga;
import io.highwater.saga.engine.SagaDefinition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import tools.jackson.databind.json.JsonMapper;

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
/// A run throws an [AssertionError] that names its faults if
///
/// - a part of the data is lost in the JSON round trip that precedes each function call;
/// - a function of the definition throws, or a command differs when it is resent;
/// - a command or a reply has no `@MessageType`;
/// - the definition's routes would not deliver a reply to its saga;
/// - the code of a local step throws anything but a refusal;
/// - the saga does not end.
///
/// The clock starts at 2026-01-01T00:00Z. Local steps are really executed, so build the definition with fakes.
/// Conditions are evaluated on the tester's data, so create a tester for each case.
///
/// Thread-safety: none. The same calls give the same outcomes.
public final class SagaTester<D> {
    /// The id of the saga in every run.
    public static final UUID SAGA_ID = UUID.fromString("00000000-0000-7000-8000-000000000001");

    private static final int FAILING_ELEMENTS = 5;

    private final SagaDefinition<D> definition;
    private final String businessKey;
    private final Function<SimulatedStorage<D>, D> data;
    private final SimulatedParticipants participants = new SimulatedParticipants();
    private SimulatedStorage<D> storage;

    private SagaTester(SagaDefinition<D> definition, String businessKey, Function<SimulatedStorage<D>, D> data) {
        this.definition = definition;
        this.businessKey = businessKey;
        this.data = data;
        this.storage = new SimulatedStorage<>(definition, null);
    }

    /// Creates a tester for a saga that starts with this business key and data.
    public static <D> SagaTester<D> of(SagaDefinition<D> definition, String businessKey, D data) {
        return new SagaTester<>(definition, businessKey, storage -> data);
    }

    /// Creates a tester from JSON that an earlier release stored. It is migrated and checked as in a running saga.
    public static <D> SagaTester<D> ofStored(SagaDefinition<D> definition, String businessKey, String json) {
        return new SagaTester<>(definition, businessKey, storage -> storage.load(json));
    }

    /// Sets the application's mapper. Without it, data that the default mapper cannot read only causes a warning.
    public SagaTester<D> jsonMapper(JsonMapper mapper) {
        storage = new SimulatedStorage<>(definition, mapper);
        return this;
    }

    /// Registers a possible reply to commands of this type. Register each command's success and all its refusals;
    /// the definition distinguishes them. `reply` may be called at any time, so it must have no side effects.
    public <C> SagaTester<D> replies(Class<C> commandType, Function<C, Object> reply) {
        participants.add(commandType, reply);
        return this;
    }

    /// Registers a signal. Register each wait's message and all its refusals. A message that moves a wait is
    /// optional: it arrives right after the wait begins or, under [Fault.Early], after the saga starts.
    public SagaTester<D> signals(Object message) {
        participants.addExample(message);
        return this;
    }

    /// Registers the exception with which a local step is refused. Register one for each refusal type.
    public SagaTester<D> refusesWith(RuntimeException exception) {
        participants.addExample(exception);
        return this;
    }

    /// Runs the saga to its end. Without faults, every step succeeds.
    ///
    /// @throws AssertionError if a check fails, or the saga never reaches the step of a fault
    public Outcome run(Fault... faults) {
        var run = play(List.of(faults));
        var outcome = run.outcome();
        for (var fault : faults) {
            if (!happened(fault, run)) {
                throw new AssertionError("%s never sent the command of %s: %s".formatted(definition, fault, outcome));
            }
        }
        return outcome;
    }

    /// Runs the saga without a fault, with each [Fault] of each step, and with each pair of faults. Each
    /// compensation thus fails in every way, after every failure that leads to it.
    ///
    /// Only the first five elements of a step get faults, because the number of pairs grows quadratically. [#run]
    /// accepts a fault for any element.
    public List<Outcome> runUnderEveryFailure() {
        var faultless = play(List.of());
        var outcomes = new ArrayList<>(List.of(faultless.outcome()));
        var pairs = new HashSet<Set<Fault>>();
        for (var first : faultsOf(faultless)) {
            var once = play(List.of(first));
            outcomes.add(once.outcome());
            faultsOf(once).stream()
                    .filter(second -> !second.equals(first) && !areRefusalsOfOneStep(first, second))
                    .filter(second -> pairs.add(Set.of(first, second)))
                    .map(second -> play(List.of(first, second)))
                    .filter(twice -> happened(first, twice))
                    .forEach(twice -> outcomes.add(twice.outcome()));
        }
        return outcomes;
    }

    private SimulatedRun<D> play(List<Fault> faults) {
        try {
            var saga = new Saga<>(SAGA_ID, businessKey, data.apply(storage));
            storage.copyData(saga.data()); // A real start checks the data, even if no function reads it.
            return new SimulatedRun<>(definition, storage, saga, participants, faults).toTheEnd();
        } catch (RuntimeException e) {
            throw new AssertionError("%s fails under %s: %s".formatted(definition, faults, e.getMessage()), e);
        }
    }

    private List<Fault> faultsOf(SimulatedRun<D> run) {
        return run.tasks().stream()
                .filter(task -> task.indexIn(definition) < FAILING_ELEMENTS)
                .flatMap(task -> task.faultsIn(definition, participants.examples()).stream())
                .toList();
    }

    private static boolean areRefusalsOfOneStep(Fault first, Fault second) {
        return first instanceof Fault.Refused
                && second instanceof Fault.Refused
                && first.step().equals(second.step());
    }

    private static boolean happened(Fault fault, SimulatedRun<?> run) {
        return run.tasks().contains(Task.of(fault));
    }
}
