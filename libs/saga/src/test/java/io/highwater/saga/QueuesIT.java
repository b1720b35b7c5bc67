package io.highwater.saga;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.tenant.Tenants;
import io.highwater.saga.engine.Failure;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.TimelineEntry;
import io.highwater.saga.engine.TimelineEntry.What;
import io.highwater.saga.engine.Timing;
import io.highwater.saga.engine.TripSaga;
import io.highwater.saga.engine.TripSaga.Paid;
import io.highwater.saga.engine.TripSaga.RoomBooked;
import io.highwater.saga.engine.TripSaga.SeatBooked;
import io.highwater.saga.engine.TripSaga.TicketPrinted;
import io.highwater.saga.engine.TripSaga.Trip;
import io.highwater.saga.internal.execution.SlowAnswers;
import io.highwater.saga.store.SagaViews;
import io.highwater.testing.TestDatabase;
import io.highwater.testing.sql.Statements;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.validation.autoconfigure.ValidationAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

/// Commands that wait behind others, with several instances. The test plays the participant, and moves the clock.
@Tag("full")
class QueuesIT extends BareApplication {
    private static final SagaDefinition<Trip> PATIENT = TripSaga.definition(Timing.DEFAULT);

    private final MovedClock clock = new MovedClock();

    @Test
    void aCommandWaitsWhileAnotherInstanceGetsTheAnswersAheadOfItAlsoAcrossRestarts() {
        var ids = new ArrayList<UUID>();
        instance(PATIENT).run(app -> ids.addAll(start(app, 60)));

        for (var half : List.of(ids.subList(0, 30), ids.subList(30, 59))) {
            instance(PATIENT)
                    .run(hearing -> instance(PATIENT)
                            .run(scanning -> half.forEach(id -> {
                                answerAfter(8, hearing, id);
                                scanning.getBean(DueSagas.class).scan();
                            })));
        }

        instance(PATIENT).run(app -> {
            var last = ids.getLast();
            reply(app, last, new SeatBooked(), new RoomBooked(), new Paid(), new TicketPrinted());

            assertThat(ends).hasSize(60).allMatch(end -> end.status() == SagaStatus.COMPLETED);
            assertThat(sent(last)).containsOnlyOnce("BookSeat.v1");
            assertThat(history(app, last)).containsOnlyOnce(What.COMMAND_QUEUED);
        });
    }

    @Test
    void queuedSagasCostTheScansNothingAndTimeOutOnTimeAfterTheLastAnswer() {
        instance(PATIENT).withBean(Statements.class).run(app -> {
            var ids = start(app, 30);
            var due = app.getBean(DueSagas.class);
            ids.subList(0, 2).forEach(id -> answerAfter(6, app, id));
            due.scan();

            for (var id : ids.subList(2, 6)) {
                answerAfter(6, app, id);
                assertThat(Statements.of(due::scan)).noneMatch(sql -> sql.contains("state = "));
            }

            var waiting = ids.getLast();
            for (int seconds = 5; seconds <= 130; seconds += 5) {
                assertThat(saga(app, waiting).state().status()).isEqualTo(SagaStatus.RUNNING);
                clock.advance(Duration.ofSeconds(5));
                due.scan();
            }
            assertThat(saga(app, waiting).state().failure().reason()).isEqualTo(Failure.TIMED_OUT);
            assertThat(JDBC.sql("SELECT * FROM saga_queued").query().listOfRows())
                    .isEmpty();
        });
    }

    @Test
    void aLostCommandIsResentOnceTheParticipantHasPassedIt() {
        instance(PATIENT).run(app -> {
            var ids = start(app, 8);
            var lost = ids.remove(3);

            for (var id : ids.subList(0, 5)) {
                assertThat(sent(lost)).containsExactly("BookSeat.v1");
                answerAfter(6, app, id);
                app.getBean(DueSagas.class).scan();
            }

            assertThat(sent(lost)).containsExactly("BookSeat.v1", "BookSeat.v1");
            assertThat(sent(ids.getLast())).containsExactly("BookSeat.v1");
        });
    }

    @Test
    void aQuickAnswerToOneResendDoesNotHoldUpTheResendsOfOtherLostCommands() {
        instance(PATIENT).run(app -> {
            var first = start(app, 1).getFirst();
            clock.advance(Duration.ofSeconds(5));
            var second = app.getBean(Sagas.class).start("trip", "second", ADA);
            clock.advance(Duration.ofSeconds(5));
            app.getBean(DueSagas.class).scan();

            answerAfter(1, app, first);
            clock.advance(Duration.ofSeconds(4));
            app.getBean(DueSagas.class).scan();

            assertThat(sent(second)).containsExactly("BookSeat.v1", "BookSeat.v1");
        });
    }

    @Test
    void aDeadlineThatIsSetWakesAQueuedSaga() {
        instance(TripSaga.definition(Timing.DEFAULT.withDeadline(Duration.ofSeconds(29))))
                .run(app -> {
                    var ids = start(app, 8);

                    for (var id : ids.subList(0, 5)) {
                        assertThat(sent(ids.getLast())).containsExactly("BookSeat.v1");
                        answerAfter(6, app, id);
                        app.getBean(DueSagas.class).scan();
                    }

                    assertThat(history(app, ids.getLast())).contains(What.COMMAND_QUEUED, What.EXPIRED);
                });
    }

    @Test
    void oneTenantsCommandWaitsBehindThoseOfATenantWithAnotherDatabase() {
        var regions = new Regions();
        var ofRegions =
                instance(PATIENT).withBean(Tenants.class, () -> regions).withBean(DataSource.class, regions::databases);

        ofRegions.run(hearing -> ofRegions.run(scanning -> {
            var ids = new ArrayList<UUID>();
            regions.runAs("north", () -> ids.addAll(start(hearing, 4)));
            regions.runAs("south", () -> ids.addAll(start(scanning, 1)));
            regions.runAs("south", hearing.getBean(Tenancy.class)::awaitDatabase);

            for (var id : ids.subList(0, 4)) {
                regions.runAs("north", () -> answerAfter(6, hearing, id));
                scanning.getBean(DueSagas.class).scan();
            }

            regions.runAs(
                    "south",
                    () -> assertThat(history(scanning, ids.getLast()))
                            .containsExactly(What.STARTED, What.COMMAND_SENT, What.COMMAND_QUEUED));
        }));
    }

    @Test
    void quickAnswersAreNotWritten() {
        instance(PATIENT).run(app -> {
            start(app, 3).forEach(id -> answerAfter(1, app, id));

            assertThat(JDBC.sql("SELECT * FROM saga_answer").query().listOfRows())
                    .isEmpty();
        });
    }

    @Test
    void thePageAndHealthSayWhatASagaWaitsBehind() {
        instance(PATIENT)
                .withConfiguration(
                        AutoConfigurations.of(WebMvcAutoConfiguration.class, ValidationAutoConfiguration.class))
                .withPropertyValues("highwater.saga.endpoints.enabled=true")
                .run(app -> {
                    var ids = start(app, 5);
                    for (var id : ids.subList(0, 4)) {
                        answerAfter(6, app, id);
                        app.getBean(DueSagas.class).scan();
                    }
                    app.getBean(DueSagas.class).scanOnceHeard();

                    assertThat(MockMvcTester.from(app).get().uri("/sagas/{id}", ids.getLast()))
                            .bodyJson()
                            .isLenientlyEqualTo("""
                                {"awaiting": {"topic": "seats", "behind": {"sentAt": "%s", "answeredAt": "%s"}},
                                 "expiresAt": "%s"}
                                """.formatted(
                                            saga(app, ids.get(3)).state().startedAt(),
                                            clock.instant(),
                                            clock.instant().plusSeconds(300)));
                    assertThat(app.getBean(DueSagas.class).waitingFor())
                            .contains("the participant of seats to work off its queue");
                });
    }

    private WebApplicationContextRunner instance(SagaDefinition<Trip> definition) {
        return application(definition).withBean(Clock.class, () -> clock);
    }

    private List<UUID> start(ApplicationContext app, int count) {
        var ids = new ArrayList<UUID>();
        for (int index = 0; index < count; index++) {
            clock.advance(Duration.ofMillis(1));
            ids.add(app.getBean(Sagas.class).start("trip", "trip-" + index, ADA));
        }
        return ids;
    }

    /// Answers a saga to its end, and has the instance share that at once, as its own thread would
    /// within half a second.
    private void answerAfter(int seconds, ApplicationContext app, UUID id) {
        app.getBean("highwaterSagaAnswerWriter", PeriodicTask.class).stop();
        clock.advance(Duration.ofSeconds(seconds));
        reply(app, id, new SeatBooked(), new RoomBooked(), new Paid(), new TicketPrinted());
        app.getBean(Tenancy.class).databases().forEach(app.getBean(SlowAnswers.class)::write);
    }

    private static List<What> history(ApplicationContext app, UUID id) {
        return app.getBean(SagaViews.class).timeline(id).stream()
                .map(TimelineEntry::what)
                .toList();
    }

    /// Two tenants with a database each.
    private static final class Regions implements Tenants {
        private static final ScopedValue<String> CURRENT = ScopedValue.newInstance();

        @Override
        public String current() {
            return CURRENT.isBound() ? CURRENT.get() : null;
        }

        @Override
        public void runAs(String tenant, Runnable work) {
            ScopedValue.where(CURRENT, tenant).run(work);
        }

        @Override
        public List<String> all() {
            return List.of("north", "south");
        }

        DataSource databases() {
            var targets = new HashMap<Object, Object>();
            for (var region : all()) {
                TestDatabase.create(region);
                targets.put(region, new DriverManagerDataSource(TestDatabase.jdbcUrl(region), region, region));
            }
            var routing = new AbstractRoutingDataSource() {
                @Override
                protected Object determineCurrentLookupKey() {
                    return current();
                }
            };
            routing.setTargetDataSources(targets);
            return routing;
        }
    }

    /// Starts at the real time, for which the outbox table has partitions.
    private static final class MovedClock extends Clock {
        private final AtomicReference<Instant> now =
                new AtomicReference<>(Instant.now().truncatedTo(ChronoUnit.SECONDS));

        void advance(Duration time) {
            now.updateAndGet(before -> before.plus(time));
        }

        @Override
        public Instant instant() {
            return now.get();
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    }
}
