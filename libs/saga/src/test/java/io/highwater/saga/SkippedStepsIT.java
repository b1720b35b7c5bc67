package io.highwater.saga;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.saga.engine.Exchange;
import io.highwater.saga.engine.Operation;
import io.highwater.saga.engine.Operation.Action;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.Step;
import io.highwater.saga.engine.TripSaga;
import io.highwater.saga.engine.TripSaga.Paid;
import io.highwater.saga.engine.TripSaga.PrintTicket;
import io.highwater.saga.engine.TripSaga.TicketPrinted;
import io.highwater.saga.engine.TripSaga.Trip;
import io.highwater.saga.store.SagaViews;
import java.util.List;
import org.junit.jupiter.api.Test;

class SkippedStepsIT extends BareApplication {

    @Test
    void aStepThatRunsAfterTheEndReopensTheSagaForAnOperator() {
        application(paying("trip")).run(app -> {
            var sagas = app.getBean(Sagas.class);
            var id = sagas.start("trip", "a", ADA);
            var command = commandOf(id);
            sagas.operate(id, new Operation(Action.SKIP_STEP, "olga", "paid in cash"));
            assertThat(sent(id)).containsExactly("Pay.v1", "io.highwater.CommandWithdrawn.v1");

            deliver(app, id.toString(), command, List.of(new Paid()));

            assertThat(JDBC.sql("SELECT status || ' ' || step FROM saga_instance")
                            .query(String.class)
                            .single())
                    .isEqualTo("NEEDS_OPERATOR pay");
            sagas.operate(id, new Operation(Action.RESOLVE, "olga", "refunded the cash"));
            assertThat(saga(app, id).state().status()).isEqualTo(SagaStatus.COMPLETED);
            assertThat(ends).extracting(SagaEnded::status).containsExactly(SagaStatus.COMPLETED);
        });
    }

    @Test
    void aCommandThatIsTooLargeFailsOnlyItsOwnStepAndCanBeSkipped() {
        var huge = Exchange.<Trip>ask("tickets", _ -> new PrintTicket("x".repeat(1_000_000)), TicketPrinted.class);
        var definition = TripSaga.version(1, TripSaga.TIMING)
                .step(TripSaga.pay())
                .step(Step.retriable("ticket", huge.skippable()));
        application(definition.build()).run(app -> {
            var sagas = app.getBean(Sagas.class);
            var id = sagas.start("trip", "a", ADA);

            reply(app, id, new Paid());

            assertThat(app.getBean(SagaViews.class).timeline(id).getLast().detail())
                    .contains("900000 bytes");
            sagas.operate(id, new Operation(Action.SKIP_STEP, "ticket", "olga", "printed by hand"));
            assertThat(saga(app, id).state().status()).isEqualTo(SagaStatus.COMPLETED);
            assertThat(sent(id)).containsExactly("Pay.v1");
        });
    }
}
