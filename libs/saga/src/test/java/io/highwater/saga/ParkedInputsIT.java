package io.highwater.saga;

import static io.highwater.saga.engine.TripSaga.TIMING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.saga.engine.Failure;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.TripSaga;
import io.highwater.saga.engine.TripSaga.Approved;
import io.highwater.saga.engine.TripSaga.Denied;
import io.highwater.saga.engine.TripSaga.SeatBooked;
import io.highwater.saga.engine.TripSaga.Sorry;
import io.highwater.saga.engine.TripSaga.Trip;
import io.highwater.saga.internal.execution.SagaTracing;
import io.highwater.saga.internal.messaging.PeerRoutes;
import io.highwater.saga.internal.store.ParkedInputs;
import io.highwater.saga.store.SagaViews;
import io.highwater.testing.sql.Statements;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

/// Tests that no input is lost if another version's instance reads it, or if it arrives before its saga starts.
@Tag("full")
class ParkedInputsIT extends BareApplication {
    /// Version 2, which reads `Denied` and `Approved`. Version 1 reads neither.
    private static final SagaDefinition<Trip> NEXT = TripSaga.version(2, TIMING)
            .cancelledBy("trip_replies", Denied.class, _ -> "a", _ -> "ill")
            .step(TripSaga.seat())
            .step(TripSaga.approval())
            .step(TripSaga.pay())
            .build();

    @Test
    void whatAnOldInstanceCouldNotDeliverComesBeforeLaterInputs() {
        application(V1)
                .run(old -> application(V1, V2).run(next -> {
                    var id = next.getBean(Sagas.class).start("trip", "a", ADA);

                    assertThat(old.getBean(Sagas.class).start("trip", "a", ADA)).isEqualTo(id);
                    old.getBean(Sagas.class).cancel("trip", "a", "ill\0");
                    reply(next, id, new SeatBooked());

                    assertThat(sent(id)).containsExactly("BookSeat.v1", "CancelSeat.v1");
                    assertThat(parked()).isZero();
                }));
    }

    @Test
    void aReplyThatWaitsForTheLockDoesNotOvertakeWhatIsParkedMeanwhile() {
        application(V1)
                .run(old -> application(V1, V2).run(next -> {
                    var id = next.getBean(Sagas.class).start("trip", "a", ADA);

                    transactions(old)
                            .execute(_ -> {
                                old.getBean(Sagas.class).cancel("trip", "a", "ill");
                                var replying = CompletableFuture.runAsync(() -> reply(next, id, new SeatBooked()));
                                await().atMost(Duration.ofMinutes(1))
                                        .until(() -> !JDBC.sql("SELECT pid FROM pg_locks WHERE NOT granted")
                                                .query()
                                                .listOfRows()
                                                .isEmpty());
                                return replying;
                            })
                            .join();

                    assertThat(sent(id)).containsExactly("BookSeat.v1", "CancelSeat.v1");
                }));
    }

    @Test
    void aNewTypeOfSagaGetsItsOwnRepliesFromAnOldInstance() {
        application(paying("deposit"), paying("balance"))
                .run(next -> application(paying("deposit")).run(old -> {
                    var sagas = next.getBean(Sagas.class);
                    var deposit = sagas.start("deposit", "a", ADA);
                    sagas.start("balance", "a", ADA);
                    var balance = sagas.start("balance", "b", ADA);

                    deliver(old, "someone", commandOf(deposit), List.of(new Sorry("a")));
                    deliver(old, "someone", commandOf(balance), List.of(new Sorry("b")));
                    next.getBean(DueSagas.class).scan();

                    assertThat(ends).extracting(SagaEnded::sagaId).containsExactly(deposit, balance);
                }));
    }

    @Test
    void anOldInstanceLearnsOfATypeOfSagaThatComesAfterItsFirstMessage() {
        application(paying("deposit"))
                .withPropertyValues("highwater.saga.scan-interval=1ms")
                .run(old -> {
                    var deposit = old.getBean(Sagas.class).start("deposit", "a", ADA);
                    deliver(old, "someone", commandOf(deposit), List.of(new Sorry("a")));

                    application(paying("deposit"), paying("balance")).run(next -> {
                        var balance = next.getBean(Sagas.class).start("balance", "b", ADA);
                        deliver(old, "someone", commandOf(balance), List.of(new Sorry("b")));
                        next.getBean(DueSagas.class).scan();

                        assertThat(ends).extracting(SagaEnded::sagaId).containsExactly(deposit, balance);
                    });
                });
    }

    @Test
    void anIdleApplicationPollsWithOneQuery() {
        application(V1).withBean(Statements.class).run(app -> {
            app.getBean(Sagas.class).start("trip", "not due", ADA);

            assertThat(Statements.of(() -> {
                        app.getBean(PeerRoutes.class)
                                .announceIfDue(app.getBean(Tenancy.class).awaitDatabase());
                        app.getBean(DueSagas.class).scanOnceHeard();
                    }))
                    .hasSize(1);
        });
    }

    @Test
    void messagesThatOnlyTheNextVersionKnowsKeepTheirOrder() {
        application(V1)
                .run(old -> application(V1, NEXT).run(next -> {
                    var cancelled = next.getBean(Sagas.class).start("trip", "a", ADA);
                    var approved = next.getBean(Sagas.class).start("trip", "b", ADA);

                    reply(old, cancelled, new Approved("boss"), new Denied(), new SeatBooked());
                    reply(old, approved, new SeatBooked(), new Approved("boss"), new TripSaga.MapSent());
                    next.getBean(DueSagas.class).scan();

                    assertThat(sent(cancelled)).containsExactly("BookSeat.v1", "CancelSeat.v1");
                    assertThat(sent(approved)).containsExactly("BookSeat.v1", "Pay.v1");
                    assertThat(parked()).isZero();
                }));
    }

    @Test
    void anOldInstanceLeavesDeadlinesAloneAndSaysWhatIsWaitedFor() {
        application(V1).run(old -> {
            application(V1, V2).run(next -> next.getBean(Sagas.class).start("trip", "a", ADA));
            old.getBean(Sagas.class).cancel("trip", "a", "ill");
            JDBC.sql("UPDATE saga_instance SET wake_at = '2020-01-01'; UPDATE saga_input SET parked_at = '2020-01-01'")
                    .update();

            old.getBean(DueSagas.class).scan();
            old.getBean(DueSagas.class).scanOnceHeard();

            assertThat(old.getBean(DeadlinesHealthIndicator.class).health().toString())
                    .contains("WAITING", "1 parked inputs of saga trip version 2", "wakes the sagas of trip version 2");
        });
    }

    @Test
    void aReplyWaitsForItsSagaForALimitedTime() {
        application(paying("deposit")).run(app -> {
            deliver(app, "someone", "", List.of(new Sorry("a"), new Sorry("old"), new Sorry("x".repeat(9_000))));
            JDBC.sql("UPDATE saga_input SET parked_at = '2020-01-01' WHERE business_key = 'old'")
                    .update();
            app.getBean(DueSagas.class).scan();

            List.of("a", "old").forEach(key -> app.getBean(Sagas.class).start("deposit", key, ADA));
            app.getBean(DueSagas.class).scan();

            assertThat(ends).extracting(SagaEnded::businessKey).containsExactly("a");
            assertThat(parked()).isZero();
        });
    }

    @Test
    void aScanReadsNeitherEarlyRepliesNorSagasThatAreNotDue() {
        application(paying("deposit")).run(app -> {
            app.getBean(Sagas.class).start("deposit", "asleep", ADA);
            deliver(app, "someone", "", List.of(new Sorry("a"), new Sorry("old")));
            JDBC.sql("""
                UPDATE saga_input SET parked_at = now() - interval '4 minutes';
                INSERT INTO saga_input (kind, saga_type, business_key, topic, message_key, message_type, caused_by,
                    payload, parked_at)
                SELECT 'REPLY', 'deposit', k, '', '', '', '', '', now() - interval '4 minutes'
                FROM generate_series(1, 3000) k;
                INSERT INTO saga_instance (saga_id, type, business_key, data, state, status, wake_at, started_at, updated_at)
                SELECT gen_random_uuid(), type, 'asleep' || k, data, state, status, now() + interval '1 day', now(), now()
                FROM saga_instance, generate_series(1, 3000) k;
                ANALYZE saga_instance\
                """).update();
            var due = app.getBean(DueSagas.class);
            due.scan();
            JDBC.sql("ANALYZE saga_input").update();

            transactions(app).executeWithoutResult(_ -> {
                var rows = jdbc(app)
                        .sql("SELECT sum(seq_tup_read + idx_tup_fetch) FROM pg_stat_xact_user_tables")
                        .query(Long.class);
                long before = rows.single();
                due.scanOnceHeard();
                due.scan();
                assertThat(rows.single() - before).isLessThan(100);
            });

            app.getBean(Sagas.class).start("deposit", "a", ADA);
            JDBC.sql(
                            "UPDATE saga_input SET parked_at = '2020-01-01', deferred_until = '2020-01-02' WHERE business_key <> 'a'")
                    .update();
            due.scan();

            assertThat(ends).extracting(SagaEnded::businessKey).containsExactly("a");
            assertThat(parked()).isZero();
        });
    }

    @Test
    void aCancellationWaitsForItsSagaForYearsAndCostsTheScansNothing() {
        var cancellable = TripSaga.version(1, TIMING)
                .cancelledBy("trip_replies", Denied.class, _ -> "a", _ -> "changed my mind")
                .step(TripSaga.seat())
                .build();
        application(cancellable).withBean(Statements.class).run(app -> {
            var due = app.getBean(DueSagas.class);
            deliver(app, "someone", "", List.of(new Denied()));
            JDBC.sql("UPDATE saga_input SET parked_at = now() - interval '3 years'")
                    .update();
            due.scan();
            assertThat(Statements.of(due::scanOnceHeard)).hasSize(1);

            var id = app.getBean(Sagas.class).start("trip", "a", ADA);
            due.scan();

            assertThat(saga(app, id).state().failure()).isEqualTo(new Failure(Failure.CANCELLED, "changed my mind"));
        });
    }

    @Test
    void aMessageDoesNotCancelTheSagaThatItStarts() {
        var toggled = TripSaga.version(1, TIMING)
                .startedBy("trip_replies", Denied.class, _ -> "a", _ -> ADA)
                .cancelledBy("trip_replies", Denied.class, _ -> "a", _ -> "again")
                .step(TripSaga.seat())
                .build();
        application(toggled).run(app -> {
            deliver(app, "someone", "", List.of(new Denied()));
            app.getBean(DueSagas.class).scan();

            assertThat(app.getBean(SagaViews.class).load()).containsOnlyKeys(SagaStatus.RUNNING);
        });
    }

    @Test
    void theScanDeliversInTheTraceAndUnderTheKeyOfTheSaga() {
        var keysInSpans = new CopyOnWriteArrayList<String>();
        SagaTracing.Spans spans = (_, _, work) -> {
            keysInSpans.add(MDC.get("businessKey"));
            work.run();
        };
        application(paying("deposit"))
                .withBean(SagaTracing.Spans.class, () -> spans, it -> it.setPrimary(true))
                .run(app -> {
                    deliver(app, "someone", "", List.of(new Sorry("a")));
                    app.getBean(Sagas.class).start("deposit", "a", ADA);
                    app.getBean(DueSagas.class).scan();

                    assertThat(keysInSpans).containsOnly("a");
                });
    }

    @Test
    void aLaterSagaDoesNotTakeTheReplyOfAnotherWithItsKey() {
        application(paying("deposit"), paying("balance")).run(app -> {
            app.getBean(Sagas.class).start("deposit", "a", ADA);
            deliver(app, "someone", "", List.of(new Sorry("a")));

            app.getBean(Sagas.class).start("balance", "a", ADA);
            app.getBean(DueSagas.class).scan();

            assertThat(ends).extracting(SagaEnded::type).containsExactly("deposit");
        });
    }

    @Test
    void oneThatCannotBeDeliveredStaysAndHoldsNothingUp() {
        application(V1)
                .run(old -> application(V1, V2).run(next -> {
                    var id = next.getBean(Sagas.class).start("trip", "a", ADA);
                    transactions(old).executeWithoutResult(_ -> {
                        reply(old, id, new Sorry("no"));
                        jdbc(old)
                                .sql("UPDATE saga_input SET payload = '[', parked_at = '2020-01-01'")
                                .update();
                    });

                    reply(next, id, new SeatBooked());
                    next.getBean(DueSagas.class).scan();

                    assertThat(sent(id)).contains("BookRoom.v1");
                    assertThat(next.getBean(ParkedInputs.class).held(Instant.now()))
                            .singleElement()
                            .asString()
                            .contains("Sorry.v1");
                }));
    }

    @Test
    void tablesThatCannotParkInputsAreRefused() {
        var own = application(V1).withPropertyValues("highwater.schema.name=by_hand");
        own.run(app -> assertThat(app).hasNotFailed());
        JDBC.sql("DROP TABLE by_hand.saga_input, by_hand.saga_route").update();

        assertRefused(own.withPropertyValues("highwater.schema.mode=validate"), "3-inputs.sql");
    }

    private static int parked() {
        return JDBC.sql("SELECT count(*) FROM saga_input").query(Integer.class).single();
    }
}
