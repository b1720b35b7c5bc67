package io.highwater.outbox;

import static io.highwater.outbox.CancelResult.CANCELLED;
import static io.highwater.outbox.CancelResult.NOT_FOUND;
import static io.highwater.outbox.CancelResult.TOO_LATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.contracts.MessageType;
import io.highwater.outbox.housekeeping.CleanupJob;
import io.highwater.outbox.internal.message.CurrentMessage;
import io.highwater.testing.TestDatabase;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests scheduled messages on a real database, with the pool's auto-commit off and a wrong application clock.
@SpringBootTest(
        classes = {TestApplication.class, ScheduledMessagesIT.WrongClock.class},
        properties = {
            "spring.datasource.url=jdbc:postgresql://${highwater.postgres.host}:${highwater.postgres.port}/later",
            "spring.datasource.username=later",
            "spring.datasource.password=later",
            "spring.datasource.hikari.auto-commit=false",
            "highwater.outbox.scheduling.poll-interval=10ms",
            "highwater.outbox.scheduling.batch-size=20"
        })
@DirtiesContext
class ScheduledMessagesIT {
    static {
        TestDatabase.useForServices();
        TestDatabase.create("later");
    }

    private static final Schedule TOMORROW = Schedule.after(Duration.ofDays(1));
    private static final Schedule NAMED = TOMORROW.withName("reminder/o'1");

    @Autowired
    private Outbox outbox;

    @Autowired
    private TransactionTemplate transactions;

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    @Qualifier("outboxSchedulingHealthIndicator")
    private HealthIndicator health;

    @MessageType("Noted.v1")
    record Noted(String text) {}

    @TestConfiguration(proxyBeanMethods = false)
    static class WrongClock {
        @Bean
        Clock clock() {
            return Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
        }
    }

    @BeforeEach
    void forgetMessages() {
        execute("DELETE FROM outbox_scheduled_message; DELETE FROM outbox_event");
    }

    @Test
    void aMessageIsSentAtItsTimeByTheClockOfTheDatabase() {
        var tomorrow = Instant.now().plus(1, ChronoUnit.DAYS).truncatedTo(ChronoUnit.MICROS);
        var later = append("later", Schedule.at(tomorrow));

        var soon = append("soon", Schedule.after(Duration.ofMillis(100)));

        awaitSent(soon.id());
        assertThat(later.dueAt()).isEqualTo(tomorrow);
        assertThat(query("SELECT created_at FROM outbox_event", Instant.class).getFirst())
                .isAfterOrEqualTo(soon.dueAt());
        assertThat(query("SELECT id FROM outbox_scheduled_message", UUID.class)).containsExactly(later.id());
    }

    @ParameterizedTest
    @MethodSource
    void aScheduledMessageBecomesTheSameRowAsAnyOther(OutboxMessage message) {
        var cause =
                new Envelope("cause", "A.v1", "/a", "", Instant.EPOCH, "process", "", "", "", new byte[0], "a", 0, 0);
        var traced = message.withId(UUID.randomUUID())
                .withHeader("tenant", "north")
                .withTraceparent("00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01");
        CurrentMessage.during(
                cause,
                () -> transactions.executeWithoutResult(_ -> {
                    outbox.append(traced);
                    outbox.append(traced, NAMED);
                }));

        advance("1 day");

        awaitSent(traced.id(), traced.id());
        assertThat(query("SELECT DISTINCT (to_jsonb(e) - 'created_at')::text FROM outbox_event e", String.class))
                .singleElement()
                .asString()
                .contains("cause", "process", "north", "b7ad6b7169203331");
    }

    static Stream<OutboxMessage> aScheduledMessageBecomesTheSameRowAsAnyOther() {
        return Stream.of(
                note("grüß dich"),
                OutboxMessage.of("scans", new byte[] {0, -1}).withKey(new byte[] {-1}),
                OutboxMessage.tombstone("scans", "p-1"));
    }

    @ParameterizedTest
    @MethodSource
    void aTimeInThePastIsSentWithItsTransactionAndInOrder(Schedule past) {
        transactions.executeWithoutResult(_ -> {
            var first = outbox.append(note("first"));
            var second = outbox.append(note("second"), past).id();

            assertThat(sent()).containsExactly(first, second);
        });
    }

    /// Each deleted row would slow down the next statement of a long transaction.
    @Test
    void anUnnamedMessageThatIsDueTakesNoRowAmongTheWaitingOnes() {
        transactions.executeWithoutResult(_ -> {
            var before = insertedRows();
            outbox.append(note("late"), Schedule.at(Instant.EPOCH));

            assertThat(insertedRows()).isEqualTo(before);
        });
    }

    private long insertedRows() {
        return jdbc.sql("SELECT pg_stat_get_xact_tuples_inserted('outbox_scheduled_message'::regclass)")
                .query(Long.class)
                .single();
    }

    static Stream<Schedule> aTimeInThePastIsSentWithItsTransactionAndInOrder() {
        return Stream.of(
                Schedule.at(Instant.now().minusSeconds(60)).withName("late"),
                Schedule.at(Instant.MIN),
                Schedule.after(Duration.ZERO),
                Schedule.after(Duration.ofSeconds(Long.MIN_VALUE)));
    }

    @Test
    void aMessageIsReplacedUntilItIsSentAndScheduledAgainAfterwards() {
        assertThat(append("first", NAMED).previous()).isEqualTo(NOT_FOUND);
        var moved = append("moved", Schedule.after(Duration.ofDays(3)).withName("reminder/o'1"));
        var other = append("other", TOMORROW);

        advance("1 day");
        awaitSent(other.id());
        advance("2 days");
        awaitSent(other.id(), moved.id());
        var again = append("again", NAMED);
        advance("1 day");

        awaitSent(other.id(), moved.id(), again.id());
        assertThat(moved.previous()).isEqualTo(CANCELLED);
        assertThat(again.previous()).isEqualTo(TOO_LATE);
    }

    @Test
    void aCancelledMessageIsNotSentAndItsContentIsNotKept() {
        append("secret", NAMED);

        assertThat(List.of(cancel("reminder/o'1"), cancel("reminder/o'1"), cancel("another")))
                .containsExactly(CANCELLED, NOT_FOUND, NOT_FOUND);

        var other = append("other", TOMORROW);
        advance("1 day");
        awaitSent(other.id());
        assertThat(query("SELECT s::text FROM outbox_scheduled_message s", String.class))
                .singleElement()
                .asString()
                .doesNotContain("secret");
    }

    @Test
    void aCancellationIsTooLateUntilTheNameIsForgotten(@Autowired CleanupJob cleanup) {
        append("sent", Schedule.after(Duration.ZERO).withName("sent"));
        append("waiting", TOMORROW.withName("waiting"));

        execute("UPDATE outbox_scheduled_message SET ended_at = ended_at - interval '29 days'");
        cleanup.run();
        assertThat(cancel("sent")).isEqualTo(TOO_LATE);

        execute("UPDATE outbox_scheduled_message SET ended_at = ended_at - interval '2 days'");
        cleanup.run();
        assertThat(List.of(cancel("sent"), cancel("waiting"))).containsExactly(NOT_FOUND, CANCELLED);
    }

    @Test
    void schedulingAndCancellingShareTheFateOfTheirTransaction() {
        var kept = append("kept", NAMED);

        transactions.executeWithoutResult(transaction -> {
            outbox.append(note("rolled back"), TOMORROW);
            assertThat(outbox.cancel("reminder/o'1")).isEqualTo(CANCELLED);
            transaction.setRollbackOnly();
        });
        assertThatIllegalStateException().isThrownBy(() -> outbox.append(note("alone"), TOMORROW));
        assertThatIllegalStateException().isThrownBy(() -> outbox.cancel("reminder/o'1"));

        advance("1 day");
        awaitSent(kept.id());
    }

    @Test
    void aCancellationThatWaitsForAReplacementCancelsTheNewMessage() {
        append("first", NAMED);

        var answer = transactions.execute(_ -> {
            outbox.cancel("reminder/o'1");
            outbox.append(note("second"), NAMED);
            var waiting = CompletableFuture.supplyAsync(() -> cancel("reminder/o'1"));
            soon().until(() -> !query("SELECT pid FROM pg_locks WHERE NOT granted", Long.class)
                    .isEmpty());
            return waiting;
        });

        assertThat(answer.join()).isEqualTo(CANCELLED);
    }

    @ParameterizedTest
    @MethodSource
    void whatIsBeyondALimitIsRefusedAndFailsTheTransaction(Schedule schedule, String reason) {
        transactions.executeWithoutResult(transaction -> {
            assertThatThrownBy(() -> outbox.append(note("refused"), schedule))
                    .isInstanceOf(DataIntegrityViolationException.class)
                    .hasMessageContaining(reason);
            assertThatThrownBy(() -> outbox.append(note("next"))).isInstanceOf(DataAccessException.class);
            transaction.setRollbackOnly();
        });
    }

    static Stream<Arguments> whatIsBeyondALimitIsRefusedAndFailsTheTransaction() {
        return Stream.of(
                Arguments.of(TOMORROW.withName("n".repeat(257)), "has 257 characters, but the outbox allows 256"),
                Arguments.of(TOMORROW.withName(""), "the name of the schedule is empty"),
                Arguments.of(Schedule.after(Duration.ofDays(3_654)), "due in 3654 days, but the outbox allows 3653"),
                Arguments.of(Schedule.after(ChronoUnit.FOREVER.getDuration()), "allows 3653"),
                Arguments.of(Schedule.at(Instant.MAX), "allows 3653"));
    }

    @Test
    void whatIsAtALimitIsTaken() {
        var name = "📅".repeat(256);

        append("far", Schedule.after(Duration.ofDays(3_653)).withName(name));

        assertThat(cancel(name)).isEqualTo(CANCELLED);
    }

    @Test
    void aBacklogIsSentInOrderAndInBatchesOfBoundedCountAndSize() {
        var time = Schedule.at(Instant.now().plus(1, ChronoUnit.DAYS));
        var large = OutboxMessage.of("scans", "p-1", new byte[900_000]);
        var ids = transactions.execute(_ -> IntStream.range(0, 50)
                .mapToObj(
                        i -> outbox.append(i < 5 ? large : note("small"), time).id())
                .toArray(UUID[]::new));

        advance("30 days");

        awaitSent(ids);
        assertThat(query("SELECT count(*) FROM outbox_event GROUP BY xmin::text ORDER BY min(created_at)", Long.class))
                .containsExactly(4L, 20L, 20L, 6L);
    }

    @Test
    void aMessageThatTheOutboxRefusesHoldsUpNoOtherAndIsReported(
            @Autowired @Qualifier("highwaterScheduledMessageMetrics") MeterBinder metrics) {
        var meters = new SimpleMeterRegistry();
        metrics.bindTo(meters);
        var overdue = meters.get("highwater.outbox.scheduled.overdue").timeGauge();
        execute("ALTER TABLE outbox_event ADD CONSTRAINT polite CHECK (payload NOT LIKE '%rude%')");
        var refused = append("rude", TOMORROW);
        var other = append("other", TOMORROW);

        advance("25 hours");

        awaitSent(other.id());
        assertThat(overdue.value(TimeUnit.MINUTES)).isGreaterThanOrEqualTo(60);
        assertThat(health.health().getStatus().getCode()).isEqualTo("WAITING");
        assertThat(query("SELECT error FROM outbox_scheduled_message", String.class)
                        .getFirst())
                .contains("polite")
                .doesNotContain("rude");

        execute("ALTER TABLE outbox_event DROP CONSTRAINT polite");
        execute("UPDATE outbox_scheduled_message SET retry_at = now()");

        awaitSent(other.id(), refused.id());
        soon().until(() -> overdue.value() == 0);
        assertThat(health.health().getStatus().getCode()).isEqualTo("UP");
    }

    @Test
    void manyMessagesThatAPolicyRefusesHoldUpNoOther() {
        execute("""
            CREATE POLICY polite ON outbox_event USING (payload NOT LIKE '%rude%');
            ALTER TABLE outbox_event ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY\
            """);
        transactions.executeWithoutResult(
                _ -> IntStream.range(0, 45).forEach(_ -> outbox.append(note("rude"), TOMORROW)));
        var first = append("first", TOMORROW);
        advance("1 day");
        awaitSent(first.id());

        execute("UPDATE outbox_scheduled_message SET retry_at = now() - interval '1 minute'");
        var second = append("second", Schedule.after(Duration.ofMillis(20)));

        awaitSent(first.id(), second.id());
        execute("ALTER TABLE outbox_event DISABLE ROW LEVEL SECURITY; DROP POLICY polite ON outbox_event");
    }

    @Test
    void thePollerSaysWhatItWaitsForAndGoesOn() {
        var message = append("kept", TOMORROW);
        execute("REVOKE INSERT ON outbox_event FROM later");

        advance("1 day");

        soon().untilAsserted(() -> assertThat(health.health().getDetails().toString())
                .contains("permission denied for table outbox_event"));
        execute("GRANT INSERT ON outbox_event TO later");
        awaitSent(message.id());
    }

    @Test
    void anOutboxOfTheApplicationsOwnDoesNotSendAMessageEarly() {
        Outbox own = _ -> UUID.randomUUID();

        assertThatThrownBy(() -> own.append(note("early"), TOMORROW)).isInstanceOf(UnsupportedOperationException.class);
    }

    private static OutboxMessage note(String text) {
        return OutboxMessage.of("notes", "key", new Noted(text));
    }

    private ScheduleResult append(String text, Schedule schedule) {
        return transactions.execute(_ -> outbox.append(note(text), schedule));
    }

    private CancelResult cancel(String name) {
        return transactions.execute(_ -> outbox.cancel(name));
    }

    private void advance(String interval) {
        execute("UPDATE outbox_scheduled_message SET due_at = due_at - interval '%s'".formatted(interval));
    }

    private void awaitSent(UUID... ids) {
        soon().untilAsserted(() -> assertThat(sent()).containsExactly(ids));
    }

    private List<UUID> sent() {
        return query("SELECT id FROM outbox_event ORDER BY created_at, ctid", UUID.class);
    }

    private static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(10)).atMost(Duration.ofSeconds(30));
    }

    private <T> List<T> query(String sql, Class<T> type) {
        return jdbc.sql(sql).query(type).list();
    }

    private void execute(String sql) {
        transactions.executeWithoutResult(_ -> jdbc.sql(sql).update());
    }
}
