package io.highwater.saga.engine;

import static io.highwater.saga.engine.Step.compensatable;

import io.highwater.contracts.MessageType;
import io.highwater.saga.engine.TripSaga.Sorry;
import java.util.List;
import java.util.stream.Stream;

/// A saga for tests of [ForEach]: a stay in each town of a tour, a bus in parallel, the payment, and a voucher for each
/// stay.
public final class TourSaga {
    private TourSaga() {}

    public record Tour(List<Stay> stays) {
        public static Tour through(String... towns) {
            return new Tour(Stream.of(towns).map(town -> new Stay(town, "")).toList());
        }

        public List<String> rooms() {
            return stays.stream().map(Stay::room).toList();
        }
    }

    /// @param room empty until the hotel has replied
    public record Stay(String town, String room) {}

    @MessageType("BookStay.v1")
    public record BookStay(int index, String town) {}

    /// @param room empty if the hotel has not replied
    @MessageType("CancelStay.v1")
    public record CancelStay(int index, String room) {}

    @MessageType("StayBooked.v1")
    public record StayBooked(String room) {}

    @MessageType("Order.v1")
    public record Order(String what) {}

    @MessageType("Done.v1")
    public record Done() {}

    public static SagaDefinition<Tour> definition(Timing timing, int maxConcurrency) {
        return builder(timing)
                .parallel(stays().maxConcurrency(maxConcurrency).step(stay()), bus())
                .step(pay())
                .step(ForEach.of(Tour::rooms, String.class)
                        .maxConcurrency(maxConcurrency)
                        .step(Step.retriable(
                                "voucher",
                                Exchange.<String>ask("post", ask -> new Order("voucher " + ask.data()), Done.class)
                                        .skippable())))
                .build();
    }

    /// Returns a builder that lacks only the steps.
    public static SagaDefinition.Builder<Tour> builder(Timing timing) {
        return SagaDefinition.of("tour", 1, Tour.class)
                .repliesOn("trip_replies")
                .timing(timing);
    }

    public static ForEach<Tour, Stay> stays() {
        return ForEach.of(Tour::stays, Stay.class).collect((_, stays) -> new Tour(stays));
    }

    public static Step<Stay> stay() {
        Exchange<Stay> book = Exchange.ask(
                "hotels", ask -> new BookStay(ask.index(), ask.data().town()), StayBooked.class);
        Exchange<Stay> cancel = Exchange.ask(
                "hotels", ask -> new CancelStay(ask.index(), ask.data().room()), Done.class);
        return compensatable(
                "stay",
                refusable(book).onReply(StayBooked.class, (stay, it) -> new Stay(stay.town(), stay.room() + it.room())),
                cancel.orWithoutReply(ask -> new CancelStay(ask.index(), "")).skippable());
    }

    public static Step<Tour> bus() {
        return compensatable("bus", refusable(order("bus")), order("no bus"));
    }

    public static Step<Tour> pay() {
        return Step.pivot("pay", refusable(order("pay")));
    }

    private static Exchange<Tour> order(String what) {
        return Exchange.ask("agency", _ -> new Order(what), Done.class);
    }

    private static <D> Exchange<D> refusable(Exchange<D> exchange) {
        return exchange.orRefusal(Sorry.class, sorry -> new Failure(sorry.reason(), ""))
                .skippable();
    }
}
