package io.highwater.saga;

import static io.highwater.saga.engine.TripSaga.TIMING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.outbox.AfterCommit;
import io.highwater.saga.engine.Decision;
import io.highwater.saga.engine.Failure;
import io.highwater.saga.engine.Operation;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.TimelineEntry;
import io.highwater.saga.engine.TripSaga;
import io.highwater.saga.engine.TripSaga.CalledOff;
import io.highwater.saga.engine.TripSaga.CarBooked;
import io.highwater.saga.engine.TripSaga.RoomBooked;
import io.highwater.saga.engine.TripSaga.SeatBooked;
import io.highwater.saga.engine.TripSaga.SeatCancelled;
import io.highwater.saga.engine.TripSaga.Sorry;
import io.highwater.saga.engine.TripSaga.Trip;
import io.highwater.saga.internal.store.SagaStore;
import io.highwater.saga.store.SagaViews;
import io.highwater.testing.TestDatabase;
import java.time.Clock;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.validation.autoconfigure.ValidationAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.context.event.EventListener;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.stereotype.Controller;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;

class SagasIT extends BareApplication {
    @Test
    void aRunningSagaKeepsItsVersionAndANewOneTakesTheHighest() {
        application(V1).run(app -> app.getBean(Sagas.class).start("trip", "old", ADA));

        application(V2, V1).run(app -> {
            var young = app.getBean(Sagas.class).start("trip", "young", ADA);
            var old = app.getBean(Sagas.class).start("trip", "old", ADA);
            reply(app, old, new SeatBooked(), new RoomBooked());
            reply(app, young, new SeatBooked(), new CarBooked(), new RoomBooked());

            assertThat(sent(old)).containsExactly("BookSeat.v1", "BookRoom.v1", "Pay.v1");
            assertThat(sent(young)).containsExactlyInAnyOrder("BookSeat.v1", "BookRoom.v1", "BookCar.v1", "Pay.v1");
        });
    }

    @Test
    void aStartThatWouldStrandSagasSaysHowManyAndWhatToDo() {
        application(V1)
                .run(app -> List.of("a", "b")
                        .forEach(key -> app.getBean(Sagas.class).start("trip", key, ADA)));
        var reordered = TripSaga.version(1, TIMING)
                .step(TripSaga.room())
                .step(TripSaga.seat())
                .build();

        assertRefused(
                application(V2),
                "This start would strand 2 running sagas of trip version 1, which is not defined: keep its definition"
                        + " beside the new one until its sagas have ended.");
        assertRefused(
                application(reordered, V2),
                "This start would strand 2 running sagas of trip version 1, whose steps have changed from [seat"
                        + " (compensatable), room (compensatable), pay (pivot), ticket (retriable)] to [room"
                        + " (compensatable), seat (compensatable)]: restore them, and define the new steps as version 3.");

        JDBC.sql("UPDATE saga_instance SET outline = ''").update();
        assertRefused(application(reordered), "changed from [seat, room, pay, ticket] to [room");

        JDBC.sql("UPDATE saga_instance SET data = '{\"traveller\": {\"name\": \"ada\"}}'")
                .update();
        assertRefused(application(V1), "whose class Trip cannot read the data of saga");
    }

    @ParameterizedTest
    @ValueSource(strings = {"saga_instance", "saga_log"})
    void aTableOfTheApplicationIsRefusedAndOtherNamesAvoidIt(String table) {
        JDBC.sql("CREATE SCHEMA with_%1$s CREATE TABLE %1$s (saga_id uuid)".formatted(table))
                .update();
        var beside = application(V1).withPropertyValues("highwater.schema.name=with_" + table);

        assertRefused(beside, "The table %s is not the one of".formatted(table));
        beside.withPropertyValues("highwater.schema.table-prefix=hw_").run(app -> {
            var id = app.getBean(Sagas.class).start("trip", "a", ADA);
            app.getBean(Sagas.class).cancel("trip", "a", "ill");
            app.getBean(DueSagas.class).scan();
            assertThat(app.getBean(SagaViews.class).load()).hasSize(1);
            reply(app, id, new SeatCancelled(), new CalledOff());

            assertThat(app.getBean(SagaViews.class).timeline(id)).isNotEmpty();
            assertThat(app.getBean(SagaStore.class)
                            .deleteEndedBefore(Instant.now().plusSeconds(60), 9))
                    .isEqualTo(1);
        });
    }

    @Test
    void aStartAfterTheCallersCommitLeavesNoSaga() {
        application(V1).run(app -> {
            var transactions = new TransactionTemplate(app.getBean(PlatformTransactionManager.class));

            assertThatThrownBy(() -> transactions.executeWithoutResult(
                            _ -> AfterCommit.run(() -> app.getBean(Sagas.class).start("trip", "a", ADA))))
                    .hasMessageContaining("has ended");
            assertThat(app.getBean(SagaViews.class).get("trip", "a")).isEmpty();
        });
    }

    @Test
    void aStrandedSagaWaitsForItsVersionIfThatIsAllowed() {
        application(V1).run(app -> app.getBean(Sagas.class).start("trip", "a", ADA));

        application(V2).withPropertyValues("highwater.saga.allow-stranded=true").run(app -> {
            var saga = app.getBean(SagaViews.class).get("trip", "a").orElseThrow();
            var retry = new Operation(Operation.Action.RETRY, "olga", "try");

            reply(app, saga.id(), new SeatBooked());
            assertThat(app.getBean(Sagas.class).operate(saga.id(), retry)).containsInstanceOf(Decision.Refused.class);
            assertThat(app.getBean(SagaViews.class).get(saga.id())).contains(saga);
        });
    }

    @Test
    void aSagaEndsOnceAndThenNeedsNoDefinition() {
        application(V1).run(app -> {
            var id = app.getBean(Sagas.class).start("trip", "a", ADA);
            app.getBean(Sagas.class).cancel("trip", "a", "ill\0");
            reply(app, id, new SeatCancelled(), new CalledOff());
        });

        application(V2).run(app -> {
            var id = app.getBean(Sagas.class).startIfAbsent("trip", "a", ADA).sagaId();
            reply(app, id, new SeatBooked());

            assertThat(app.getBean(SagaViews.class).timeline(id))
                    .extracting(TimelineEntry::what)
                    .endsWith(
                            TimelineEntry.What.REJECTED,
                            TimelineEntry.What.START_IGNORED,
                            TimelineEntry.What.ANSWER_IGNORED);
            assertThat(ends)
                    .containsExactly(new SagaEnded(
                            id, "trip", "a", SagaStatus.REJECTED, new Failure(Failure.CANCELLED, "ill\uFFFD")));
        });
    }

    @Test
    void aStartIsPartOfTheCallersTransactionAndRivalsGetOneSaga() {
        application(V1).run(app -> {
            var sagas = app.getBean(Sagas.class);
            var undone = transactions(app).execute(transaction -> {
                transaction.setRollbackOnly();
                return sagas.start("trip", "a", ADA);
            });
            Callable<UUID> start = () -> sagas.start("trip", "a", ADA);
            try (var rivals = TestDatabase.rivals()) {
                var ids = rivals.invokeAll(Collections.nCopies(8, start)).stream()
                        .map(Future::resultNow)
                        .distinct()
                        .toList();

                assertThat(ids).hasSize(1).doesNotContain(undone);
                assertThat(sent(ids.getFirst())).containsExactly("BookSeat.v1");
                assertThat(sent(undone)).isEmpty();
            }
            assertThatIllegalArgumentException().isThrownBy(() -> sagas.start("tirp", "b", ADA));
            assertThatIllegalArgumentException().isThrownBy(() -> sagas.start("trip", "b", "ada"));
            assertThatIllegalArgumentException().isThrownBy(() -> sagas.start("trip", "b".repeat(65), ADA));
            assertThat(sent(sagas.start("trip", "b".repeat(64), ADA))).hasSize(1);
        });
    }

    @Test
    void aReplyThatFitsTwoSagasOfOneKeyIsForTheOneThatAsked() {
        application(paying("deposit"), paying("balance")).run(app -> {
            var deposit = app.getBean(Sagas.class).start("deposit", "a", ADA);
            app.getBean(Sagas.class).start("balance", "a", ADA);

            deliver(app, "someone", commandOf(deposit), List.of(new Sorry("a")));

            assertThat(ends).extracting(SagaEnded::type).containsExactly("deposit");
        });
    }

    @Test
    void sagasThatOneMessageEndsHaveATransactionEach() {
        application(paying("deposit"), paying("balance")).withBean(Fussy.class).run(app -> {
            app.getBean(Sagas.class).start("deposit", "a", ADA);
            var balance = app.getBean(Sagas.class).start("balance", "a", ADA);

            deliver(app, "someone", "", List.of(new Sorry("a")));

            assertThat(JDBC.sql("SELECT saga_id FROM saga_instance WHERE status = 'REJECTED'")
                            .query(UUID.class)
                            .list())
                    .containsExactly(balance);
            app.getBean(DueSagas.class).scan();
            assertThat(JDBC.sql("SELECT failure FROM saga_input")
                            .query(String.class)
                            .single())
                    .contains("no deposits");
        });
    }

    record Fussy() {
        @EventListener
        void on(SagaEnded ended) {
            Assert.state(!ended.type().equals("deposit"), "no deposits");
        }
    }

    @Test
    void anEndWhoseListenerCatchesAFailedStatementIsNotTakenForCommitted() {
        application(paying("deposit")).withBean(Careless.class).run(app -> {
            var id = app.getBean(Sagas.class).start("deposit", "a", ADA);

            assertThatThrownBy(() -> app.getBean(Sagas.class)
                            .operate(id, new Operation(Operation.Action.SKIP_STEP, "olga", "paid in cash")))
                    .isInstanceOf(InvalidDataAccessApiUsageException.class);
        });
    }

    @Test
    void aListenerOfTheEndReadsTheEndedSaga() {
        application(V1).withBean(Curious.class).run(app -> {
            var id = app.getBean(Sagas.class).start("trip", "a", ADA);
            app.getBean(Sagas.class).cancel("trip", "a", "ill");

            reply(app, id, new SeatCancelled(), new CalledOff());

            assertThat(ends).hasSize(1);
        });
    }

    record Curious(DataSource database) {
        @EventListener(SagaEnded.class)
        void onEnd() {
            assertThat(JdbcClient.create(database)
                            .sql("SELECT status FROM saga_instance")
                            .query()
                            .singleValue())
                    .isEqualTo("REJECTED");
        }
    }

    record Careless(DataSource database) {
        @EventListener(SagaEnded.class)
        void onEnd() {
            assertThatThrownBy(() -> JdbcClient.create(database)
                            .sql("SELECT 1 / 0")
                            .query()
                            .singleValue())
                    .hasMessageContaining("zero");
        }
    }

    @Test
    void aSagaWhoseTurnLooksLikeAnOutageIsPutOffWhileTheDatabaseAnswers() {
        application(V1).run(app -> {
            app.getBean(Sagas.class).start("trip", "times out", ADA);
            JDBC.sql("""
                CREATE FUNCTION cancel_turn() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE query_canceled; END';
                CREATE TRIGGER cancel_turn BEFORE UPDATE OF state ON saga_instance EXECUTE FUNCTION cancel_turn();
                UPDATE saga_instance SET wake_at = now() - interval '1 day'\
                """).update();
            try {
                app.getBean(DueSagas.class).scan();
            } finally {
                JDBC.sql("DROP FUNCTION cancel_turn CASCADE").update();
            }

            assertThat(JDBC.sql("SELECT failed_turns FROM saga_instance")
                            .query(Integer.class)
                            .single())
                    .isPositive();
        });
    }

    @Test
    void aMistakeInTheSetUpIsOneSentence() {
        var unnamed = TripSaga.version(1, TIMING)
                .step(TripSaga.pay())
                .startedBy("wishes", Trip.class, Trip::traveller, trip -> trip)
                .build();

        assertRefused(application(V1, V1), "Two beans define saga trip version 1");
        assertRefused(application(unnamed), "annotate it with @MessageType");
        assertRefused(
                application(V1)
                        .withPropertyValues("highwater.saga.endpoints.enabled=true")
                        .withClassLoader(new FilteredClassLoader("org.springframework.web.servlet")),
                "add spring-boot-starter-webmvc");
    }

    @Test
    void theApplicationGetsNoRoutesNoSchedulingAndNoClock() {
        application(V1).run(app -> {
            assertThat(app.getBeanNamesForAnnotation(Controller.class)).isEmpty();
            assertThat(app)
                    .doesNotHaveBean(ScheduledAnnotationBeanPostProcessor.class)
                    .doesNotHaveBean(Clock.class);
        });
    }

    @Test
    void operatorsSeeAndSkipStepsThatRunSideBySide() {
        application(V2)
                .withConfiguration(
                        AutoConfigurations.of(WebMvcAutoConfiguration.class, ValidationAutoConfiguration.class))
                .withPropertyValues("highwater.saga.endpoints.enabled=true", "highwater.saga.endpoints.path=/ops")
                .run(app -> {
                    var http = MockMvcTester.from(app);
                    var id = app.getBean(Sagas.class).start("trip", "a", ADA);
                    reply(app, id, new SeatBooked());

                    assertThat(http.get().uri("/ops?step=car&businessKey=a"))
                            .bodyJson()
                            .isLenientlyEqualTo("{items: [{businessKey: 'a', version: 2, step: 'room'}]}");
                    assertThat(http.get().uri("/ops/" + id))
                            .bodyJson()
                            .isLenientlyEqualTo("{awaiting: {step: 'room'}, alongside: [{step: 'car', attempt: 1}]}");
                    assertThat(skip(http, id, "{\"reason\": \"\\u2003\"}"))
                            .hasStatus(400)
                            .bodyJson()
                            .isLenientlyEqualTo("{violations: [{field: 'reason', reason: 'must be given'}]}");
                    assertThat(skip(http, id, "{\"reason\": \"by phone\"}")).hasStatus(409);
                    assertThat(skip(http, id, "{\"reason\": \"by phone\", \"step\": \"room\"}"))
                            .bodyJson()
                            .isLenientlyEqualTo("{awaiting: {step: 'car'}}");
                });
    }

    private static MockMvcTester.MockMvcRequestBuilder skip(MockMvcTester http, UUID id, String body) {
        return http.post()
                .uri("/ops/{id}/skip-step", id)
                .contentType(MediaType.APPLICATION_JSON)
                .content(body);
    }
}
