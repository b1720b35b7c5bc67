package io.highwater.examples.trips;

import static io.highwater.examples.trips.Messages.COMMANDS;
import static io.highwater.examples.trips.Messages.REPLIES;
import static java.util.Objects.requireNonNull;

import io.highwater.examples.trips.Messages.Approved;
import io.highwater.examples.trips.Messages.Book;
import io.highwater.examples.trips.Messages.Booked;
import io.highwater.examples.trips.Messages.Cancel;
import io.highwater.examples.trips.Messages.CancelHotel;
import io.highwater.examples.trips.Messages.Cancelled;
import io.highwater.examples.trips.Messages.Charge;
import io.highwater.examples.trips.Messages.Charged;
import io.highwater.examples.trips.Messages.Declined;
import io.highwater.examples.trips.Messages.Denied;
import io.highwater.examples.trips.Messages.SoldOut;
import io.highwater.saga.engine.Exchange;
import io.highwater.saga.engine.Failure;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.Step;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// The saga under which new trips start. Older ones end under the [EarlierVersions].
@Configuration(proxyBeanMethods = false)
class TripSagas {
    static final String TYPE = "trip";

    @Bean
    static SagaDefinition<Trip> tripVersion3(Invoices invoices) {
        return SagaDefinition.of(TYPE, 3, Trip.class)
                .parallel(book("flight"), hotel(), book("car"))
                .step(approval().onlyIf(Trip::needsApproval))
                .step(charge())
                .step(Step.local("write-invoice", ask -> {
                    invoices.write(ask.data());
                    return ask.data();
                }))
                .repliesOn(REPLIES)
                .build();
    }

    /// Is cancelled by the number from its reply. If the saga turns back before that has come, by the saga's id.
    private static Step<Trip> hotel() {
        Exchange<Trip> cancel = Exchange.ask(
                COMMANDS,
                ask -> new CancelHotel(ask.sagaId(), requireNonNull(ask.data().hotelBooking())),
                Cancelled.class);
        return Step.compensatable(
                "book-hotel",
                booking("hotel").onReply(Booked.class, (trip, booked) -> trip.withHotelBooking(booked.number())),
                cancel.orWithoutReply(ask -> new Cancel(ask.sagaId(), "hotel")).skippable());
    }

    private static Step<Trip> approval() {
        return Step.<Trip>waitFor("approval", Approved.class, Duration.ofDays(3))
                .orRefusal(Denied.class, _ -> new Failure("DENIED", "by the manager"));
    }

    static Step<Trip> book(String item) {
        Exchange<Trip> cancel = Exchange.ask(COMMANDS, ask -> new Cancel(ask.sagaId(), item), Cancelled.class);
        return Step.compensatable("book-" + item, booking(item), cancel.skippable());
    }

    private static Exchange<Trip> booking(String item) {
        Exchange<Trip> book = Exchange.ask(
                COMMANDS,
                ask -> new Book(ask.sagaId(), ask.data().id(), item, ask.data().destination()),
                Booked.class);
        return book.orRefusal(SoldOut.class, soldOut -> new Failure("SOLD_OUT", "no " + soldOut.item()));
    }

    static Step<Trip> charge() {
        Exchange<Trip> charge = Exchange.ask(
                COMMANDS, ask -> new Charge(ask.sagaId(), ask.data().priceCents()), Charged.class);
        return Step.pivot(
                "charge-card", charge.orRefusal(Declined.class, declined -> new Failure("DECLINED", declined.why())));
    }
}
