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
/// A run throws an [AssertionError] that names its faults when
///
/// - a part of the data is lost: it is stored as JSON and loaded for each function;
/// - a function of the definition throws, or a command differs when it is sent again;
/// - a command or a reply has no `@MessageType`;
/// - a reply would not find its saga by the definition's routes;
/// - the code of a local step throws anything but a refusal;
/// - the saga does not end.
///
/// The clock starts at 2026-01-01T00:00Z. Local code really runs, so give the definition fakes. Conditions see this
/// test's data: make a tester for each case.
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

    /// For a saga that starts with this key and data.
    public static <D> SagaTester<D> of(SagaDefinition<D> definition, String businessKey, D data) {
        return new SagaTester<>(definition, businessKey, storage -> data);
    }

    /// For data that an earlier release has stored as this JSON. It is migrated and checked as a running saga's is.
    public static <D> SagaTester<D> ofStored(SagaDefinition<D> definition, String businessKey, String json) {
        return new SagaTester<>(definition, businessKey, storage -> storage.load(json));
    }

    /// The application's mapper. Without it, data that Jackson's defaults cannot read at all only gets a warning.
    public SagaTester<D> jsonMapper(JsonMapper mapper) {
        storage = new SimulatedStorage<>(definition, mapper);
        return this;
    }

    /// One possible reply to commands of this type. Give each command its success and each of its refusals; the
    /// definition tells which is which. `reply` may be called at any time, so it must have no effects.
    public <C> SagaTester<D> replies(Class<C> commandType, Function<C, Object> reply) {
        participants.add(commandType, reply);
        return this;
    }

    /// A message from outside. Give each wait its message and each of its refusals. A message that moves a wait is
    /// optional: it comes right after the wait has begun, or under [Fault.Early] after the saga's start.
    public SagaTester<D> signals(Object message) {
        participants.addExample(message);
        return this;
    }

    /// What a local step throws when it is refused. Give one for each of its refusals.
    public SagaTester<D> refusesWith(RuntimeException exception) {
        participants.addExample(exception);
        return this;
    }

    /// Runs the saga to its end. Without faults, every step succeeds.
    ///
    /// @throws AssertionError also when the saga never gets to the step of a fault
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

    /// Runs the saga without a fault, with each [Fault] of each step, and with each pair of them. So each
    /// compensation fails in each way, after each failure that leads to it.
    ///
    /// Only the first five elements of a step fail, because the pairs grow with the square of their number.
    /// [#run] takes a fault for any element.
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
            storage.copyData(saga.data()); // A start checks it, even if no function reads it.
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
