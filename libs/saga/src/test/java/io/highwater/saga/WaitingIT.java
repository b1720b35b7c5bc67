package io.highwater.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.highwater.saga.engine.Failure;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.TripSaga.Paid;
import io.highwater.saga.engine.TripSaga.Sorry;
import io.highwater.saga.engine.TripSaga.Trip;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Waiting for the end of a saga.
@Tag("full")
class WaitingIT extends BareApplication {
    private static final SagaDefinition<Trip> PAYING = paying("trip");
    private static final Duration LONG = Duration.ofMinutes(1);

    @Test
    void anotherInstanceLearnsTheOutcomeAndTheData() {
        application(PAYING)
                .run(waiting -> application(PAYING).run(ending -> {
                    var sagas = waiting.getBean(Sagas.class);
                    var id = sagas.start("trip", "paid", ADA);
                    var completed = sagas.whenEnded(id, Trip.class, LONG);
                    var rejected = sagas.whenEnded("trip", "refused", Trip.class, LONG);

                    reply(ending, id, new Paid());
                    reply(ending, ending.getBean(Sagas.class).start("trip", "refused", ADA), new Sorry("refused"));

                    assertThat(completed)
                            .succeedsWithin(LONG)
                            .isEqualTo(new SagaResult<>(id, SagaStatus.COMPLETED, Failure.NONE, ADA));
                    assertThat(rejected.join().status()).isEqualTo(SagaStatus.REJECTED);
                    assertThat(rejected.join().failure()).isNotEqualTo(Failure.NONE);
                }));
    }

    @Test
    void aSagaThatHasEndedNeedsNoTime() {
        application(PAYING).run(app -> {
            var sagas = app.getBean(Sagas.class);
            var id = sagas.start("trip", "ada", ADA);
            reply(app, id, new Paid());

            assertThat(sagas.whenEnded(id, Trip.class, Duration.ZERO).join().status())
                    .isEqualTo(SagaStatus.COMPLETED);
        });
    }

    @Test
    void aWaitTimesOutAndItsKeyThenMeansTheLatestSaga() {
        application(PAYING).run(app -> {
            var sagas = app.getBean(Sagas.class);
            var first = sagas.start("trip", "ada", ADA);
            reply(app, first, new Paid());
            sagas.startIfNotRunning("trip", "ada", ADA);

            var ofFirst = sagas.whenEnded(first, Trip.class, LONG);
            assertTimesOut(sagas.whenEnded("trip", "ada", Trip.class, Duration.ofMillis(100)));
            assertTimesOut(sagas.whenEnded(UUID.randomUUID(), Trip.class, Duration.ZERO));
            assertThat(ofFirst).succeedsWithin(LONG);
            assertThatIllegalArgumentException()
                    .isThrownBy(() ->
                            sagas.whenEnded("tirp", "ada", Trip.class, LONG).join());
        });
    }

    @Test
    void aThousandWaitsTakeNoThreadsAndEndWithTheApplication() {
        var waits = new ArrayList<CompletableFuture<?>>();
        application(PAYING).run(app -> {
            var threads = ManagementFactory.getThreadMXBean();
            var before = threads.getThreadCount();

            for (int i = 0; i < 1000; i++) {
                waits.add(app.getBean(Sagas.class).whenEnded(UUID.randomUUID(), Trip.class, Duration.ofDays(400_000)));
            }

            assertThat(threads.getThreadCount() - before).isLessThan(50);
            assertThat(waits).noneMatch(CompletableFuture::isDone);
        });

        waits.forEach(WaitingIT::assertTimesOut);
    }

    @Test
    void aWaitInATransactionIsRefused() {
        application(PAYING)
                .run(app -> assertThatIllegalStateException()
                        .isThrownBy(() -> transactions(app)
                                .executeWithoutResult(_ -> app.getBean(Sagas.class)
                                        .whenEnded(UUID.randomUUID(), Trip.class, LONG)
                                        .join()))
                        .withMessageContaining("in a transaction"));
    }

    private static void assertTimesOut(CompletableFuture<?> wait) {
        assertThat(wait)
                .failsWithin(LONG)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(TimeoutException.class);
    }
}
