package io.highwater.examples.trips;

import static io.highwater.examples.trips.Messages.COMMANDS;
import static io.highwater.examples.trips.Messages.REPLIES;

import io.highwater.examples.trips.Messages.Book;
import io.highwater.examples.trips.Messages.Booked;
import io.highwater.examples.trips.Messages.Cancel;
import io.highwater.examples.trips.Messages.Cancelled;
import io.highwater.examples.trips.Messages.Charge;
import io.highwater.examples.trips.Messages.Charged;
import io.highwater.examples.trips.Messages.Declined;
import io.highwater.examples.trips.Messages.SoldOut;
import io.highwater.saga.engine.Exchange;
import io.highwater.saga.engine.Failure;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.Step;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// The saga of a trip, in two versions. New trips start under the second.
@Configuration(proxyBeanMethods = false)
class TripSagas {
    static final String TYPE = "trip";

    /// Stays until the last trip that started under it has ended.
    @Bean
    static SagaDefinition<Trip> tripVersion1() {
        return SagaDefinition.of(TYPE, 1, Trip.class)
                .step(book("flight"))
                .step(book("hotel"))
                .step(charge())
                .repliesOn(REPLIES)
                .build();
    }

    /// Adds a car, and books everything at once.
    @Bean
    static SagaDefinition<Trip> tripVersion2() {
        return SagaDefinition.of(TYPE, 2, Trip.class)
                .sideBySide(book("flight"), book("hotel"), book("car"))
                .step(charge())
                .repliesOn(REPLIES)
                .build();
    }

    private static Step<Trip> book(String item) {
        Exchange<Trip> book = Exchange.ask(
                COMMANDS,
                ask -> new Book(ask.sagaId(), ask.data().id(), item, ask.data().destination()),
                Booked.class);
        Exchange<Trip> cancel = Exchange.ask(COMMANDS, ask -> new Cancel(ask.sagaId(), item), Cancelled.class);
        return Step.compensatable(
                "book-" + item,
                book.orRefusal(SoldOut.class, soldOut -> new Failure("SOLD_OUT", "no " + soldOut.item())),
                cancel.skippable());
    }

    private static Step<Trip> charge() {
        Exchange<Trip> charge = Exchange.ask(
                COMMANDS, ask -> new Charge(ask.sagaId(), ask.data().priceCents()), Charged.class);
        return Step.pivot(
                "charge-card", charge.orRefusal(Declined.class, declined -> new Failure("DECLINED", declined.why())));
    }
}
