package io.highwater.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.saga.engine.Failure;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.Step;
import io.highwater.saga.engine.Timing;
import io.highwater.saga.engine.TripSaga.Trip;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class HangingStepIT extends BareApplication {

    @Test
    void theDeadlineOfTheSagaEndsALocalStepLongBeforeItsTimeout() {
        var hanging = Step.<Trip>local("invoice", ask -> {
            await().forever().until(() -> false);
            return ask.data();
        });
        var definition = SagaDefinition.of("trip", 1, Trip.class)
                .step(hanging.timeout(Duration.ofHours(1)))
                .timing(new Timing(Duration.ofSeconds(2), Timing.DEFAULT.undecided(), Timing.DEFAULT.mustSucceed()));
        application(definition.build()).run(app -> {
            app.getBean(Sagas.class).start("trip", "a", ADA);

            await().atMost(Duration.ofMinutes(1)).until(() -> {
                app.getBean(DueSagas.class).scan();
                return !ends.isEmpty();
            });

            assertThat(ends.getFirst().failure().reason()).isEqualTo(Failure.TIMED_OUT);
        });
    }
}
