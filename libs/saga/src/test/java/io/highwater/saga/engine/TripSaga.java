package io.highwater.saga.engine;

import static io.highwater.saga.engine.Exchange.ask;
import static io.highwater.saga.engine.Step.compensatable;
import static io.highwater.saga.engine.Step.pivot;
import static io.highwater.saga.engine.Step.retriable;

import io.highwater.contracts.MessageType;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Function;

/// A small saga for tests: book a seat, book a room, pay, print the ticket.
public final class TripSaga {
    public static final Timing TIMING = new Timing(
            Duration.ofMinutes(5),
            new RetryPolicy(Duration.ofSeconds(10), Duration.ofSeconds(20), 3),
            new RetryPolicy(Duration.ofSeconds(10), Duration.ofSeconds(60), 5));

    private TripSaga() {}

    public record Trip(String traveller) {
        /// Appends to the traveller's name. Each command contains the name, and so reveals its source data.
        public Trip plus(String news) {
            return new Trip(traveller + "+" + news);
        }
    }

    @MessageType("Approved.v1")
    public record Approved(String by) {}

    @MessageType("Denied.v1")
    public record Denied() {}

    public static final class OverBudget extends RuntimeException {}

    public sealed interface TripCommand {
        String traveller();
    }

    @MessageType("BookSeat.v1")
    public record BookSeat(String traveller) implements TripCommand {}

    @MessageType("CancelSeat.v1")
    public record CancelSeat(String traveller) implements TripCommand {}

    @MessageType("BookRoom.v1")
    public record BookRoom(String traveller) implements TripCommand {}

    @MessageType("CancelRoom.v1")
    public record CancelRoom(String traveller) implements TripCommand {}

    @MessageType("BookCar.v1")
    public record BookCar(String traveller) implements TripCommand {}

    @MessageType("CancelCar.v1")
    public record CancelCar(String traveller) implements TripCommand {}

    @MessageType("Pay.v1")
    public record Pay(String traveller) implements TripCommand {}

    @MessageType("PrintTicket.v1")
    public record PrintTicket(String traveller) implements TripCommand {}

    @MessageType("SendMap.v1")
    public record SendMap(String traveller) implements TripCommand {}

    @MessageType("CallOff.v1")
    public record CallOff(String traveller, String reason) implements TripCommand {}

    @MessageType("SeatBooked.v1")
    public record SeatBooked() {}

    @MessageType("SeatCancelled.v1")
    public record SeatCancelled() {}

    @MessageType("RoomBooked.v1")
    public record RoomBooked() {}

    @MessageType("RoomCancelled.v1")
    public record RoomCancelled() {}

    @MessageType("CarBooked.v1")
    public record CarBooked() {}

    @MessageType("CarCancelled.v1")
    public record CarCancelled() {}

    @MessageType("Paid.v1")
    public record Paid() {}

    @MessageType("TicketPrinted.v1")
    public record TicketPrinted() {}

    @MessageType("MapSent.v1")
    public record MapSent() {}

    @MessageType("CalledOff.v1")
    public record CalledOff() {}

    /// The refusal of a seat, a room or the payment. Only the causation id identifies the step.
    @MessageType("Sorry.v1")
    public record Sorry(String reason) {}

    /// Returns version 1, whose steps run sequentially.
    public static SagaDefinition<Trip> definition(Timing timing) {
        return version(1, timing)
                .step(seat())
                .step(room())
                .step(pay())
                .step(ticket())
                .build();
    }

    /// Returns version 2, which adds a car in parallel with the room, and a map in parallel with the ticket.
    public static SagaDefinition<Trip> parallel(Timing timing) {
        return version(2, timing)
                .step(seat())
                .parallel(room(), car())
                .step(pay())
                .parallel(ticket(), retriable("map", tell("maps", SendMap::new, MapSent.class)))
                .build();
    }

    /// Returns version 3, which has every kind of step. Only `bob` needs a seat.
    public static SagaDefinition<Trip> business(Timing timing) {
        return version(3, timing)
                .step(Step.<Trip>local("budget", it -> it.data().plus("budget"))
                        .orRefusal(OverBudget.class, _ -> new Failure("OVER_BUDGET", ""))
                        .compensatedBy(_ -> {}))
                .parallel(
                        remembered(room()),
                        remembered(car()),
                        seat().onlyIf(trip -> trip.traveller().startsWith("bob")))
                .step(approval())
                .step(pay())
                .step(Step.waitFor("departure", Duration.ofDays(1)))
                .step(Step.local("invoice", it -> it.data().plus("invoice")))
                .step(ticket())
                .build();
    }

    public static Wait<Trip> approval() {
        return Step.<Trip>waitFor("approval", Approved.class, Duration.ofDays(3))
                .orRefusal(Denied.class, _ -> new Failure("DENIED", ""))
                .onMessage(Approved.class, (trip, approved) -> trip.plus(approved.by()));
    }

    /// Returns a copy whose success appends its name to the data. Without a reply, it is compensated for `nobody`.
    public static Step<Trip> remembered(Step<Trip> step) {
        var undo = ((Step.Compensatable<Trip>) step).compensation();
        return compensatable(
                step.name(),
                step.action().onReply(step.action().success(), (trip, _) -> trip.plus(step.name())),
                undo.orWithoutReply(it -> undo.command()
                        .apply(new Exchange.Ask<>(it.saga().withData(new Trip("nobody")), it.failure()))));
    }

    /// Returns a builder that lacks only the steps.
    public static SagaDefinition.Builder<Trip> version(int version, Timing timing) {
        return SagaDefinition.of("trip", version, Trip.class)
                .rejection(ask(
                        "trips",
                        it -> new CallOff(it.data().traveller(), it.failure().reason()),
                        CalledOff.class))
                .repliesOn("trip_replies")
                .timing(timing);
    }

    public static Step<Trip> seat() {
        return compensatable(
                "seat",
                tell("seats", BookSeat::new, SeatBooked.class).orRefusal(Sorry.class, TripSaga::why),
                tell("seats", CancelSeat::new, SeatCancelled.class));
    }

    public static Step<Trip> room() {
        return compensatable(
                "room",
                tell("rooms", BookRoom::new, RoomBooked.class).orRefusal(Sorry.class, TripSaga::why),
                tell("rooms", CancelRoom::new, RoomCancelled.class));
    }

    public static Step<Trip> pay() {
        return pivot("pay", tell("payments", Pay::new, Paid.class).orRefusal(Sorry.class, TripSaga::why));
    }

    public static Step<Trip> ticket() {
        return retriable("ticket", tell("tickets", PrintTicket::new, TicketPrinted.class));
    }

    private static Step<Trip> car() {
        return compensatable(
                "car",
                tell("cars", BookCar::new, CarBooked.class).orRefusal(Sorry.class, TripSaga::why),
                tell("cars", CancelCar::new, CarCancelled.class));
    }

    static Saga<Trip> saga() {
        return new Saga<>(UUID.fromString("00000000-0000-7000-8000-000000000001"), "trip-1", new Trip("ada"));
    }

    private static Exchange<Trip> tell(String topic, Function<String, Object> command, Class<?> success) {
        return Exchange.<Trip>ask(topic, it -> command.apply(it.data().traveller()), success)
                .skippable();
    }

    private static Failure why(Sorry sorry) {
        return new Failure(sorry.reason(), "sorry");
    }
}
