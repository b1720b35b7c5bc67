package io.highwater.examples.tenants;

import io.highwater.saga.engine.Exchange;
import io.highwater.saga.engine.RetryPolicy;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.Step;
import io.highwater.saga.engine.Timing;
import java.time.Duration;
import java.util.Map;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Reserves a room, gives the patient a moment to confirm, and writes the invoice.
@Configuration(proxyBeanMethods = false)
class VisitSaga {
    @Bean
    SagaDefinition<Visit> visit(Notes notes, @Value("${retry-after}") Duration retryAfter) {
        var reserve = Exchange.<Visit>ask(
                "room_commands", ask -> new Visit.ReserveRoom(ask.sagaId(), ask.data()), Visit.RoomReserved.class);
        var soon = new RetryPolicy(retryAfter, retryAfter.multipliedBy(10), 100);
        return SagaDefinition.of("visit", 1, Visit.class)
                .startedBy(
                        "visits", Visit.Booked.class, booked -> booked.visit().id(), Visit.Booked::visit)
                .step(Step.pivot("reserve-room", reserve))
                .step(Step.<Visit>waitFor("confirmation", Visit.Confirmed.class, Duration.ofMillis(500))
                        .continueOnTimeout())
                .step(Step.<Visit>local("invoice", ask -> {
                    notes.save(new Note(ask.data(), "invoiced"));
                    return ask.data();
                }))
                .timing(new Timing(Duration.ofMinutes(5), soon, soon, Map.of()))
                .repliesOn("saga_replies")
                .build();
    }
}
