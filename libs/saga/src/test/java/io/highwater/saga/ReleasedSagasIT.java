package io.highwater.saga;

import static io.highwater.saga.engine.TripSaga.TIMING;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.highwater.saga.engine.Failure;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.TripSaga;
import io.highwater.saga.engine.TripSaga.CalledOff;
import io.highwater.saga.engine.TripSaga.CarCancelled;
import io.highwater.saga.engine.TripSaga.Denied;
import io.highwater.saga.engine.TripSaga.Paid;
import io.highwater.saga.engine.TripSaga.RoomBooked;
import io.highwater.saga.engine.TripSaga.RoomCancelled;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;

@Tag("full")
class ReleasedSagasIT extends BareApplication {
    private static final UUID PARALLEL = UUID.fromString("03bb2cc3-d800-7000-8000-000000000001");
    private static final UUID WAITING = UUID.fromString("03bb2cc3-d800-7000-8000-000000000002");
    private static final UUID COMPENSATING = UUID.fromString("03bb2cc3-d800-7000-8000-000000000003");

    @Test
    void sagasThatWereLeftRunningGoOnAfterTheMigration() throws Exception {
        var business = application(TripSaga.business(TIMING));
        business.run(app -> assertThat(app).hasNotFailed());
        JDBC.sql(
                        "DROP TABLE saga_element, saga_answer, saga_queued; ALTER TABLE saga_instance DROP COLUMN start_digest")
                .update();
        JDBC.sql(new ClassPathResource("sagas-of-1.0.0.sql").getContentAsString(UTF_8))
                .update();
        JDBC.sql(
                        "INSERT INTO saga_log (saga_id, at, what, actor, step, detail) VALUES (?, now(), 'OPERATOR_COMPENSATED', 'olga', '', 'why')")
                .param(COMPENSATING)
                .update();

        business.run(app -> {
            reply(app, PARALLEL, new RoomBooked(), new Paid());
            reply(app, WAITING, new Denied());
            for (var id : List.of(WAITING, COMPENSATING)) {
                reply(app, id, new RoomCancelled(), new CarCancelled());
                await().atMost(Duration.ofMinutes(1)).until(() -> sent(id).contains("CallOff.v1"));
                reply(app, id, new CalledOff());
            }

            assertThat(saga(app, PARALLEL).state().status()).isEqualTo(SagaStatus.WAITING);
            assertThat(saga(app, PARALLEL).data()).contains("ada+budget+room+car+boss");
            assertThat(ends)
                    .extracting(SagaEnded::businessKey, ended -> ended.failure().reason())
                    .containsExactly(tuple("waiting", "DENIED"), tuple("compensating", "CANCELLED"));
            assertThat(ends.getLast().failure()).isEqualTo(Failure.BY_OPERATOR);
            assertThat(JDBC.sql("SELECT * FROM saga_element").query().listOfRows())
                    .isEmpty();
        });
    }
}
