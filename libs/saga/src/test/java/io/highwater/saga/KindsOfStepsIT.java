package io.highwater.saga;

import static io.highwater.saga.engine.TripSaga.TIMING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.saga.engine.Operation;
import io.highwater.saga.engine.Operation.Action;
import io.highwater.saga.engine.RetryPolicy;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.Step;
import io.highwater.saga.engine.Timing;
import io.highwater.saga.engine.TripSaga;
import io.highwater.saga.engine.TripSaga.Approved;
import io.highwater.saga.engine.TripSaga.CarBooked;
import io.highwater.saga.engine.TripSaga.Denied;
import io.highwater.saga.engine.TripSaga.Paid;
import io.highwater.saga.engine.TripSaga.RoomBooked;
import io.highwater.saga.engine.TripSaga.Trip;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class KindsOfStepsIT extends BareApplication {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final RetryPolicy ONCE = new RetryPolicy(Duration.ofHours(1), Duration.ofHours(1), 1);

    private volatile Runnable code = () -> {};

    @Test
    void repliesAndEarlyMessagesOutliveARestart() {
        var business = application(TripSaga.business(TIMING));
        business.run(app -> {
            var id = app.getBean(Sagas.class).start("trip", "a", ADA);
            await().atMost(TIMEOUT).until(() -> sent(id).size() == 2);
            reply(app, id, new CarBooked());

            assertThat(app.getBean(Sagas.class).signal("trip", "a", new Approved("\0\\u0000")))
                    .isTrue();
            assertThat(app.getBean(Sagas.class).signal("trip", "a", new Denied()))
                    .isFalse();
            assertThat(app.getBean(Sagas.class).signal("trip", "b", new Denied()))
                    .isFalse();
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> app.getBean(Sagas.class).signal("trip", "a", new Paid()));
        });

        business.run(app -> {
            var id = app.getBean(Sagas.class).start("trip", "a", ADA);
            reply(app, id, new RoomBooked(), new Paid());
            var departure = saga(app, id).state().wakeUp();
            List.of(Action.SUSPEND, Action.RESUME)
                    .forEach(action -> app.getBean(Sagas.class).operate(id, new Operation(action, "olga", "look")));

            assertThat(saga(app, id).data()).contains("ada+budget+room+car+\uFFFD\\\\u0000");
            assertThat(saga(app, id).state().status()).isEqualTo(SagaStatus.WAITING);
            assertThat(saga(app, id).state().wakeUp()).isEqualTo(departure);
        });
    }

    @Test
    void localCodeThatFailsLeavesNothingAndKeepsTheReplyBeforeIt() {
        JDBC.sql("CREATE TABLE invoice (number int)").update();
        var definition = TripSaga.version(1, new Timing(Duration.ofHours(1), ONCE, ONCE))
                .step(TripSaga.pay())
                .step(Step.local("invoice", it -> {
                    code.run();
                    return it.data();
                }))
                .build();
        application(definition).run(app -> {
            var sagas = app.getBean(Sagas.class);
            var id = sagas.start("trip", "a", ADA);
            Runnable write =
                    () -> jdbc(app).sql("INSERT INTO invoice VALUES (1)").update();
            Runnable fail =
                    () -> jdbc(app).sql("INSERT INTO invoice VALUES (1 / 0)").update();
            Runnable catchFailure = () -> assertThatThrownBy(fail::run).hasMessageContaining("zero");
            Runnable meddle = () -> sagas.operate(id, new Operation(Action.SUSPEND, "code", "why not"));
            code = fail;
            reply(app, id, new Paid());

            for (var then : List.<Runnable>of(fail, catchFailure, meddle, () -> {})) {
                await().atMost(TIMEOUT).until(() -> saga(app, id).state().status() == SagaStatus.NEEDS_OPERATOR);
                code = () -> List.of(write, then).forEach(Runnable::run);
                sagas.operate(id, new Operation(Action.RETRY, "olga", "mended"));
                app.getBean(DueSagas.class).scan();
            }

            await().atMost(TIMEOUT).until(() -> saga(app, id).state().status() == SagaStatus.COMPLETED);
            assertThat(JDBC.sql("SELECT * FROM invoice").query().listOfRows()).hasSize(1);
            assertThat(sent(id)).containsExactly("Pay.v1");
        });
    }

    @Test
    void aSagaNeedsNoTopicAndMayEndAtItsStart() {
        var pause = SagaDefinition.of("pause", 1, Trip.class)
                .step(Step.<Trip>waitFor("moment", Duration.ZERO).onlyIf(ADA::equals))
                .build();
        application(pause).run(app -> {
            app.getBean(Sagas.class).start("pause", "omitted", new Trip("bob"));
            app.getBean(Sagas.class).start("pause", "waits", ADA);
            app.getBean(DueSagas.class).scanOnceHeard();

            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(ends).extracting(SagaEnded::businessKey).containsExactly("omitted", "waits"));
        });
    }
}
