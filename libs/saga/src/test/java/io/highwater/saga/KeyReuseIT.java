package io.highwater.saga;

import static io.highwater.saga.engine.SagaStatus.COMPLETED;
import static io.highwater.saga.engine.SagaStatus.REJECTED;
import static io.highwater.saga.engine.SagaStatus.RUNNING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.highwater.outbox.UndecodableMessageException;
import io.highwater.saga.engine.TimelineEntry.What;
import io.highwater.saga.engine.TripSaga;
import io.highwater.saga.engine.TripSaga.Paid;
import io.highwater.saga.engine.TripSaga.Sorry;
import io.highwater.saga.engine.TripSaga.Trip;
import io.highwater.saga.store.SagaViews;
import io.highwater.saga.store.SagaViews.Summary;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.event.EventListener;

@Tag("full")
class KeyReuseIT extends BareApplication {
    @Test
    void aCallerLearnsWhatAStartHasDone() {
        application(paying("trip")).run(app -> {
            var sagas = app.getBean(Sagas.class);
            var first = sagas.startIfAbsent("trip", "a", ADA);
            var id = first.sagaId();

            assertThat(first).isEqualTo(new StartResult(id, true, RUNNING));
            assertThat(sagas.startIfNotRunning("trip", "a", ADA)).isEqualTo(new StartResult(id, false, RUNNING));
            assertThat(sagas.start("trip", "a", ADA)).isEqualTo(id);
            reply(app, id, new Paid());
            assertThat(sagas.startIfAbsent("trip", "a", ADA)).isEqualTo(new StartResult(id, false, COMPLETED));

            assertThat(sagas.start("trip", "a", ADA)).isEqualTo(id);
        });
    }

    @Test
    void aStartWithOtherDataOrAfterACompensationThrowsAndLeavesTheTransactionUsable() {
        application(paying("trip")).run(app -> {
            var sagas = app.getBean(Sagas.class);
            var id = sagas.start("trip", "a", ADA);

            transactions(app).executeWithoutResult(_ -> {
                assertThatIllegalStateException()
                        .isThrownBy(() -> sagas.start("trip", "a", new Trip("bob")))
                        .withMessageContainingAll("other data", "startIfAbsent", "startIfNotRunning");
                sagas.start("trip", "b", ADA);
            });
            deliver(app, "", commandOf(id), List.of(new Sorry("a")));

            assertThatIllegalStateException()
                    .isThrownBy(() -> sagas.start("trip", "a", ADA))
                    .withMessageContaining("was compensated");
            assertThat(app.getBean(SagaViews.class).get("trip", "b")).isPresent();
        });
    }

    @Test
    void aRepeatedStartIsHarmlessAfterTheDataHasChanged() {
        application(TripSaga.version(1, TripSaga.TIMING)
                        .step(TripSaga.remembered(TripSaga.seat()))
                        .build())
                .run(app -> {
                    var sagas = app.getBean(Sagas.class);
                    var id = sagas.start("trip", "a", ADA);
                    reply(app, id, new TripSaga.SeatBooked());

                    assertThat(saga(app, id).data()).contains("ada+seat");
                    assertThat(sagas.start("trip", "a", ADA)).isEqualTo(id);
                });
    }

    @Test
    void aMessageThatWouldStartASagaWithOtherDataIsRefused() {
        var started = TripSaga.version(1, TripSaga.TIMING)
                .startedBy("trip_replies", TripSaga.Approved.class, _ -> "a", it -> new Trip(it.by()))
                .step(TripSaga.pay());
        application(started.build()).run(app -> {
            deliver(app, "", "", List.of(new TripSaga.Approved("ada"), new TripSaga.Approved("ada")));

            assertThatThrownBy(() -> deliver(app, "", "", List.of(new TripSaga.Approved("bob"))))
                    .isInstanceOf(UndecodableMessageException.class)
                    .hasMessageContaining("other data");
        });
    }

    @Test
    void anEndedSagaKeepsItsHistoryAndItsLateReplies() {
        application(paying("trip")).run(app -> {
            var sagas = app.getBean(Sagas.class);
            var views = app.getBean(SagaViews.class);
            var first = sagas.start("trip", "a", ADA);
            deliver(app, "", commandOf(first), List.of(new Sorry("a")));
            var second = sagas.startIfNotRunning("trip", "a", ADA).sagaId();
            reply(app, second, new Paid());
            var third = sagas.startIfNotRunning("trip", "a", ADA).sagaId();
            sagas.start("trip", "a 0", ADA);

            deliver(app, "", commandOf(first), List.of(new Sorry("a")));

            assertThat(views.timeline(first).getLast().what()).isEqualTo(What.ANSWER_IGNORED);
            assertThat(saga(app, first).businessKey()).isEqualTo("a");
            assertThat(views.get("trip", "a").orElseThrow().id()).isEqualTo(third);
            assertThat(views.find(withKey("a")))
                    .extracting(Summary::sagaId, Summary::businessKey, Summary::status)
                    .containsExactlyInAnyOrder(
                            tuple(third, "a", RUNNING), tuple(second, "a", COMPLETED), tuple(first, "a", REJECTED));
        });
    }

    @Test
    void callersThatWaitWhileTheKeyChangesHandsFindTheNewSaga() {
        application(paying("trip")).run(app -> {
            var sagas = app.getBean(Sagas.class);
            reply(app, sagas.start("trip", "a", ADA), new Paid());

            var calls = transactions(app).execute(_ -> {
                sagas.startIfNotRunning("trip", "a", ADA);
                var cancel = CompletableFuture.supplyAsync(
                        () -> sagas.cancel("trip", "a", "").isPresent(), Thread::startVirtualThread);
                var start = CompletableFuture.supplyAsync(
                        () -> sagas.startIfNotRunning("trip", "a", ADA).started(), Thread::startVirtualThread);
                await().atMost(Duration.ofMinutes(1)).until(() -> blockedSessions() == 2);
                return List.of(cancel, start);
            });

            assertThat(calls).extracting(CompletableFuture::join).containsExactly(true, false);
        });
    }

    @Test
    void aListenerOfTheEndMayStartTheNextSaga() {
        application(paying("trip")).withBean(Successor.class).run(app -> {
            var first = app.getBean(Sagas.class).start("trip", "a", ADA);

            reply(app, first, new Paid());

            assertThat(app.getBean(SagaViews.class).find(withKey("a")))
                    .extracting(Summary::status)
                    .containsExactlyInAnyOrder(RUNNING, COMPLETED);
        });
    }

    record Successor(Sagas sagas) {
        @EventListener
        void on(SagaEnded ended) {
            sagas.startIfNotRunning(ended.type(), ended.businessKey(), ADA);
        }
    }

    private static int blockedSessions() {
        return JDBC.sql("SELECT count(*) FROM pg_stat_activity WHERE usename = user AND wait_event_type = 'Lock'")
                .query(Integer.class)
                .single();
    }

    private static SagaViews.Filter withKey(String key) {
        return new SagaViews.Filter(
                Set.of(), Optional.of(key), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), 10);
    }
}
