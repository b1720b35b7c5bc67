package io.highwater.examples.trips;

import static io.highwater.examples.trips.Messages.COMMANDS;
import static io.highwater.examples.trips.Messages.REPLIES;
import static io.highwater.examples.trips.TripSagas.TYPE;
import static io.highwater.examples.trips.TripSagas.approval;
import static io.highwater.examples.trips.TripSagas.book;
import static io.highwater.examples.trips.TripSagas.booking;
import static io.highwater.examples.trips.TripSagas.charge;
import static io.highwater.examples.trips.TripSagas.invoice;
import static java.util.Objects.requireNonNull;

import io.highwater.examples.trips.Messages.Booked;
import io.highwater.examples.trips.Messages.Cancel;
import io.highwater.examples.trips.Messages.CancelHotel;
import io.highwater.examples.trips.Messages.Cancelled;
import io.highwater.saga.engine.Exchange;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.Step;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Earlier versions of the trip saga. Each must stay defined until the last saga that started under it has ended.
@Configuration(proxyBeanMethods = false)
class EarlierVersions {
    @Bean
    static SagaDefinition<Trip> tripVersion1() {
        return SagaDefinition.of(TYPE, 1, Trip.class)
                .step(book("flight"))
                .step(book("hotel"))
                .step(charge())
                .repliesOn(REPLIES)
                .build();
    }

    /// Adds a car, and runs all bookings in parallel.
    @Bean
    static SagaDefinition<Trip> tripVersion2() {
        return SagaDefinition.of(TYPE, 2, Trip.class)
                .parallel(book("flight"), book("hotel"), book("car"))
                .step(charge())
                .repliesOn(REPLIES)
                .build();
    }

    /// Adds the approval and the invoice, and cancels the hotel by the booking number from its reply.
    @Bean
    static SagaDefinition<Trip> tripVersion3(Invoices invoices) {
        Exchange<Trip> cancel = Exchange.ask(
                COMMANDS,
                ask -> new CancelHotel(ask.sagaId(), requireNonNull(ask.data().hotelBooking())),
                Cancelled.class);
        var hotel = Step.compensatable(
                "book-hotel",
                booking("hotel").onReply(Booked.class, (trip, booked) -> trip.withHotelBooking(booked.number())),
                cancel.orWithoutReply(ask -> new Cancel(ask.sagaId(), "hotel")).skippable());
        return SagaDefinition.of(TYPE, 3, Trip.class)
                .parallel(book("flight"), hotel, book("car"))
                .step(approval())
                .step(charge())
                .step(invoice(invoices))
                .repliesOn(REPLIES)
                .build();
    }
}
