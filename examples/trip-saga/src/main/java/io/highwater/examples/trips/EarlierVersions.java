package io.highwater.examples.trips;

import static io.highwater.examples.trips.Messages.REPLIES;
import static io.highwater.examples.trips.TripSagas.TYPE;
import static io.highwater.examples.trips.TripSagas.book;
import static io.highwater.examples.trips.TripSagas.charge;

import io.highwater.saga.engine.SagaDefinition;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Each stays until the last trip that started under it has ended.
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

    /// Adds a car, and books everything at once.
    @Bean
    static SagaDefinition<Trip> tripVersion2() {
        return SagaDefinition.of(TYPE, 2, Trip.class)
                .parallel(book("flight"), book("hotel"), book("car"))
                .step(charge())
                .repliesOn(REPLIES)
                .build();
    }
}
