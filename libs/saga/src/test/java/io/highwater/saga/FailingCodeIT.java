package io.highwater.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.saga.engine.Decision;
import io.highwater.saga.engine.Local;
import io.highwater.saga.engine.Operation;
import io.highwater.saga.engine.Operation.Action;
import io.highwater.saga.engine.RetryPolicy;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.Step;
import io.highwater.saga.engine.TimelineEntry;
import io.highwater.saga.engine.TimelineEntry.What;
import io.highwater.saga.engine.Timing;
import io.highwater.saga.engine.TripSaga;
import io.highwater.saga.engine.TripSaga.Approved;
import io.highwater.saga.engine.TripSaga.Sorry;
import io.highwater.saga.engine.TripSaga.Trip;
import io.highwater.saga.internal.store.SagaStore;
import io.highwater.saga.store.SagaViews;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;

/// Tests that application code that throws or hangs is reported, and delays no other saga.
@Tag("full")
class FailingCodeIT extends BareApplication {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final RetryPolicy THRICE = new RetryPolicy(Duration.ofMillis(1), Duration.ofMillis(1), 3);
    private static final Timing QUICK = new Timing(Duration.ofHours(1), THRICE, THRICE);

    private final Semaphore gate = new Semaphore(0);
    private volatile Runnable code = gate::acquireUninterruptibly;
    private final Local<Trip> render = Step.local("render", it -> {
        code.run();
        return it.data();
    });

    @Test
    void aHangingStepIsNamedAndHoldsUpNeitherTimersNorOtherStepsNorTheListener() {
        var hanging = definition("hanging")
                .step(render)
                .step(TripSaga.approval())
                .cancelledBy("trip_replies", Sorry.class, Sorry::reason, _ -> "ill");
        var other = definition("other")
                .step(Step.waitFor("pause", Duration.ZERO))
                .step(Step.local("print", it -> it.data()));
        scanning(hanging.build(), other.build()).run(app -> {
            var sagas = app.getBean(Sagas.class);
            var first = sagas.start("hanging", "a", ADA);
            await().atMost(LONG).until(() -> gate.getQueueLength() == 1);
            var second = sagas.start("hanging", "b", ADA);
            await().atMost(LONG).until(() -> gate.getQueueLength() == 2);
            IntStream.range(0, 20).forEach(key -> sagas.start("hanging", "queued" + key, ADA));

            reply(app, first, new Approved("boss"), new Sorry("b"));
            assertThat(sagas.start("hanging", "a", ADA)).isEqualTo(first);
            awaitStatus(app, sagas.start("other", "a", ADA), SagaStatus.COMPLETED);
            assertThat(sagas.operate(first, new Operation(Action.RETRY, "olga", "slow")))
                    .containsInstanceOf(Decision.Refused.class);
            await().atMost(LONG).until(() -> health(app).contains("the local step render of hanging (saga " + first));

            gate.release(99);
            awaitStatus(app, first, SagaStatus.COMPLETED);
            awaitStatus(app, second, SagaStatus.REJECTED);
            await().atMost(LONG).until(() -> health(app).startsWith("UP"));
        });
    }

    @Test
    void aCallerWaitsForShortCodeAndKeepsItsSettings() {
        application(definition("short").step(render).step(TripSaga.approval()).build())
                .run(app -> {
                    var id = app.getBean(Sagas.class).start("short", "a", ADA);
                    await().atMost(LONG).until(gate::hasQueuedThreads);
                    var setting = CompletableFuture.supplyAsync(() -> transactions(app)
                            .execute(_ -> {
                                app.getBean(SagaStore.class).awaitLock(id, LONG);
                                return jdbc(app)
                                        .sql("SHOW lock_timeout")
                                        .query(String.class)
                                        .single();
                            }));
                    await().atMost(LONG)
                            .until(() -> !JDBC.sql("SELECT pid FROM pg_locks WHERE NOT granted")
                                    .query()
                                    .listOfRows()
                                    .isEmpty());

                    gate.release();

                    assertThat(setting.join()).isEqualTo("0");
                });
    }

    @Test
    void aTimeoutRollsBackAlsoCodeThatIgnoresTheInterrupt() {
        JDBC.sql("CREATE TABLE page (number int)").update();
        scanning(definition("slow").step(render.timeout(Duration.ofMillis(100))).build())
                .run(app -> {
                    Runnable write =
                            () -> jdbc(app).sql("INSERT INTO page VALUES (1)").update();
                    Runnable inTheDatabase =
                            () -> jdbc(app).sql("SELECT pg_sleep(600)").query().listOfRows();
                    for (var hang : List.of(inTheDatabase, gate::acquireUninterruptibly)) {
                        code = () -> List.of(write, hang).forEach(Runnable::run);
                        var id = app.getBean(Sagas.class).start("slow", "saga" + ends.size(), ADA);

                        awaitStatus(app, id, SagaStatus.REJECTED);

                        assertThat(failures(app, id)).hasSize(3).allMatch(detail -> detail.contains("timeout"));
                    }
                    gate.release(99);
                });
        assertThat(JDBC.sql("SELECT * FROM page").query().listOfRows()).isEmpty();
    }

    @Test
    void aReplyWhoseFunctionThrowsStaysWithItsListenerAndIsInTheTimeline() {
        var approval = Step.<Trip>waitFor("approval", Approved.class, Duration.ofDays(1))
                .onMessage(Approved.class, (trip, it) -> trip.plus(it.by().substring(1)));
        application(definition("trip").step(approval).build()).run(app -> {
            var id = app.getBean(Sagas.class).start("trip", "a", ADA);

            for (int attempt = 0; attempt < 2; attempt++) {
                assertThatThrownBy(() -> reply(app, id, new Approved("")))
                        .isInstanceOf(IndexOutOfBoundsException.class);
            }
            app.getBean(DueSagas.class).scan();

            assertThat(failures(app, id)).singleElement().asString().contains("Approved", "IndexOutOfBounds");
        });
    }

    @Test
    void anEndThatKeepsFailingIsInHealthAndTimelineAndThenCallsAnOperator() {
        code = () -> {
            throw new IllegalStateException("no ledger");
        };
        application(definition("pause")
                        .step(Step.waitFor("moment", Duration.ZERO))
                        .build())
                .withBean(AtTheEnd.class, () -> new AtTheEnd(() -> code.run()))
                .run(app -> {
                    var id = app.getBean(Sagas.class).start("pause", "a", ADA);
                    var due = app.getBean(DueSagas.class);
                    due.scan();
                    await().atMost(LONG).until(() -> health(app).contains("no ledger"));

                    await().atMost(LONG).until(() -> {
                        JDBC.sql("UPDATE saga_instance SET wake_at = wake_at - interval '1 hour'")
                                .update();
                        due.scan();
                        return saga(app, id).state().status() == SagaStatus.NEEDS_OPERATOR;
                    });
                    assertThat(failures(app, id)).singleElement().asString().contains("no ledger");

                    code = () -> {};
                    app.getBean(Sagas.class).operate(id, new Operation(Action.RETRY, "olga", "mended"));
                    due.scan();

                    assertThat(saga(app, id).state().status()).isEqualTo(SagaStatus.COMPLETED);
                    assertThat(health(app)).startsWith("UP");
                });
    }

    @Test
    void aStepThatFailedToBeginIsHeldForAnEarlierReleaseAndKeepsItsCondition() {
        var asked = new AtomicInteger();
        var visa = definition("trip")
                .timing(TripSaga.TIMING)
                .step(TripSaga.approval())
                .step(TripSaga.pay().onlyIf(_ -> 1 / asked.getAndIncrement() < 0));
        application(visa.build()).run(app -> {
            var id = app.getBean(Sagas.class).start("trip", "a", ADA);
            reply(app, id, new Approved("boss"));
            assertThat(saga(app, id).state().status()).isEqualTo(SagaStatus.RUNNING);

            JDBC.sql("UPDATE saga_instance SET state = state #- '{awaiting,notBegun}'")
                    .update();
            assertThat(saga(app, id).state().status()).isEqualTo(SagaStatus.NEEDS_OPERATOR);
            app.getBean(Sagas.class).operate(id, new Operation(Action.RETRY, "olga", "upgraded"));

            assertThat(saga(app, id).state().status()).isEqualTo(SagaStatus.COMPLETED);
            assertThat(sent(id)).isEmpty();
        });
    }

    record AtTheEnd(Runnable code) {
        @EventListener(SagaEnded.class)
        void onEnd() {
            code.run();
        }
    }

    private WebApplicationContextRunner scanning(SagaDefinition<?>... definitions) {
        return withPeriodicScans(definitions)
                .withPropertyValues(
                        "highwater.saga.scan-interval=20ms",
                        "highwater.saga.grace=0",
                        "highwater.saga.max-deadline-delay=0");
    }

    private static SagaDefinition.Builder<Trip> definition(String type) {
        return SagaDefinition.of(type, 1, Trip.class).repliesOn("trip_replies").timing(QUICK);
    }

    private static void awaitStatus(ApplicationContext app, UUID id, SagaStatus status) {
        await().atMost(LONG).until(() -> saga(app, id).state().status(), status::equals);
    }

    private static List<String> failures(ApplicationContext app, UUID id) {
        return app.getBean(SagaViews.class).timeline(id).stream()
                .filter(entry -> entry.what() == What.CODE_FAILED)
                .map(TimelineEntry::detail)
                .toList();
    }

    private static String health(ApplicationContext app) {
        return app.getBean(DeadlinesHealthIndicator.class).health().toString();
    }
}
