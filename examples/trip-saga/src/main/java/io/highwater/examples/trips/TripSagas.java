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
import io.highwater.saga.engine.ForEach;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.Step;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Defines the saga version for new trips. Older trips finish under the [EarlierVersions].
@Configuration(proxyBeanMethods = false)
class TripSagas {
    static final String TYPE = "trip";

    @Bean
    static SagaDefinition<Trip> tripVersion4(Invoices invoices) {
        return SagaDefinition.of(TYPE, 4, Trip.class)
                .parallel(book("flight"), hotels(5), book("car"))
                .step(approval())
                .step(charge())
                .step(invoice(invoices))
                .repliesOn(REPLIES)
                .build();
    }

    /// Returns the step that books all hotels. Its compensation cancels each hotel by the booking number from the
    /// reply, or by the saga id if no reply has arrived yet.
    static Step<Trip> hotels(int atOnce) {
        Exchange<Stay> book = Exchange.ask(
                COMMANDS,
                ask -> new Book(
                        ask.sagaId(),
                        ask.saga().businessKey(),
                        "hotel",
                        ask.data().town()),
                Booked.class);
        Exchange<Stay> cancel = Exchange.ask(
                COMMANDS,
                ask -> new CancelHotel(ask.sagaId(), requireNonNull(ask.data().booking())),
                Cancelled.class);
        return ForEach.of(Trip::stays, Stay.class)
                .maxConcurrency(atOnce)
                .collect(Trip::withStays)
                .step(Step.compensatable(
                        "book-hotel",
                        orSoldOut(book).onReply(Booked.class, (stay, booked) -> stay.withBooking(booked.number())),
                        cancel.orWithoutReply(ask -> new Cancel(ask.sagaId(), "hotel"))
                                .skippable()));
    }

    static Step<Trip> approval() {
        return Step.<Trip>waitFor("approval", Approved.class, Duration.ofDays(3))
                .orRefusal(Denied.class, _ -> new Failure("DENIED", "by the manager"))
                .onlyIf(Trip::needsApproval);
    }

    static Step<Trip> invoice(Invoices invoices) {
        return Step.local("write-invoice", ask -> {
            invoices.write(ask.data());
            return ask.data();
        });
    }

    static Step<Trip> book(String item) {
        Exchange<Trip> cancel = Exchange.ask(COMMANDS, ask -> new Cancel(ask.sagaId(), item), Cancelled.class);
        return Step.compensatable("book-" + item, booking(item), cancel.skippable());
    }

    static Exchange<Trip> booking(String item) {
        Exchange<Trip> book = Exchange.ask(
                COMMANDS,
                ask -> new Book(ask.sagaId(), ask.data().id(), item, ask.data().destination()),
                Booked.class);
        return orSoldOut(book);
    }

    private static <D> Exchange<D> orSoldOut(Exchange<D> book) {
        return book.orRefusal(SoldOut.class, soldOut -> new Failure("SOLD_OUT", "no " + soldOut.item()));
    }

    static Step<Trip> charge() {
        Exchange<Trip> charge = Exchange.ask(
                COMMANDS, ask -> new Charge(ask.sagaId(), ask.data().priceCents()), Charged.class);
        return Step.pivot(
                "charge-card", charge.orRefusal(Declined.class, declined -> new Failure("DECLINED", declined.why())));
    }
}
