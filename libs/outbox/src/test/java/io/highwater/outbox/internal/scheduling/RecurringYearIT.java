package io.highwater.outbox.internal.scheduling;

import static java.time.temporal.ChronoUnit.HOURS;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.outbox.Schedule;
import io.highwater.outbox.internal.row.Content;
import io.highwater.outbox.internal.row.Row;
import io.highwater.outbox.internal.schema.Schemas;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.scheduling.Missed;
import io.highwater.outbox.scheduling.RecurringMessage;
import io.highwater.outbox.schema.OutboxTable;
import io.highwater.testing.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/// Runs two instances for a year on a real database, by a fake clock. Each is interrupted between reading a schedule
/// and sending it: by the other instance, by a freeze, and by a kill.
@Tag("full")
class RecurringYearIT {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final LocalDate FIRST_DAY = LocalDate.of(2027, 1, 1);
    private static final Instant START = FIRST_DAY.atStartOfDay(BERLIN).toInstant();
    private static final Instant END =
            FIRST_DAY.plusYears(1).atStartOfDay(BERLIN).toInstant();

    /// 02:30 is the time that the clocks skip in March, and repeat in October.
    private static final Schedule NIGHTLY = Schedule.cron("0 30 2 * * *", BERLIN);

    private static final List<Schedule> SCHEDULES = List.of(
            NIGHTLY.withName("one"),
            NIGHTLY.whenMissed(Missed.SEND_ALL).withName("all"),
            NIGHTLY.whenMissed(Missed.SEND_NONE).withName("none"),
            Schedule.cron("@hourly", BERLIN).whenMissed(Missed.SEND_ALL).withName("hourly"),
            Schedule.every(Duration.ofHours(7)).withName("interval"));

    private final SchedulingApplication application = new SchedulingApplication();
    private Instant now = START;

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void eachOccurrenceIsSentOnce(long seed) {
        new Schemas(application.database).migrate(OutboxTable.SCHEMA);
        new Schemas(application.database).migrate(ScheduledMessageTable.SCHEMA);
        var random = new Random(seed);
        try (var first = new Instance();
                var second = new Instance()) {
            while (now.isBefore(END)) {
                for (var turn = random.nextInt(5); turn > 0; turn--) {
                    var instance = random.nextBoolean() ? first : second;
                    if (random.nextInt(25) == 0) {
                        instance.restart();
                    } else {
                        instance.step(1 + random.nextInt(30));
                    }
                }
                var isDown = random.nextInt(100) == 0;
                now = now.plus(Duration.ofMinutes(30L * (1 + random.nextInt(isDown ? 400 : 20))));
            }
            now = END;
            while (first.mover.moveBatch(1_000)) {
                second.step(1_000);
            }
        }

        var nights = FIRST_DAY
                .datesUntil(FIRST_DAY.plusYears(1))
                .map(day -> day.equals(LocalDate.of(2027, 3, 28)) ? day.atTime(3, 0) : day.atTime(2, 30))
                .map(time -> time.atZone(BERLIN).toInstant())
                .toList();
        assertThat(sent("all"))
                .isEqualTo(nights.stream().map(time -> new Occurrence(time, 1)).toList());
        assertThat(sent("hourly"))
                .isEqualTo(everyHours(1).stream()
                        .map(time -> new Occurrence(time, 1))
                        .toList());
        assertThat(covered("one", nights)).isEqualTo(nights);
        assertThat(covered("interval", everyHours(7))).isEqualTo(everyHours(7));
        assertThat(sent("one")).hasSizeGreaterThan(250).anyMatch(message -> message.count() > 2);
        assertThat(sent("none").stream().map(Occurrence::time))
                .doesNotHaveDuplicates()
                .isSubsetOf(nights)
                .hasSizeBetween(5, 100);
        assertThat(application
                        .jdbc
                        .sql("SELECT id FROM outbox_event")
                        .query(UUID.class)
                        .list())
                .doesNotHaveDuplicates();
    }

    private static List<Instant> everyHours(int hours) {
        return Stream.iterate(START.plus(hours, HOURS), time -> !time.isAfter(END), time -> time.plus(hours, HOURS))
                .toList();
    }

    /// Returns the occurrences that the messages claim to stand for.
    private List<Instant> covered(String name, List<Instant> occurrences) {
        var covered = new ArrayList<Instant>();
        for (var message : sent(name)) {
            var end = occurrences.indexOf(message.time()) + 1;
            covered.addAll(occurrences.subList(end - message.count(), end));
        }
        return covered;
    }

    private List<Occurrence> sent(String name) {
        return application
                .jdbc
                .sql("""
            SELECT headers::json ->> 'ce_scheduledtime', (headers::json ->> 'ce_occurrences')::int
            FROM outbox_event WHERE message_key = ? ORDER BY created_at, ctid\
            """)
                .param(name)
                .query((row, _) -> new Occurrence(Instant.parse(row.getString(1)), row.getInt(2)))
                .list();
    }

    private final class Instance implements AutoCloseable {
        private final SingleConnectionDataSource session = new SingleConnectionDataSource(
                TestDatabase.jdbcUrl(application.name), application.name, application.name, true);
        private final ScheduledMessageTable table = new ScheduledMessageTable(session, Tables.DEFAULT);
        private final DeclaredSchedules declared = new DeclaredSchedules(() -> SCHEDULES.stream()
                .map(schedule -> new RecurringMessage(SchedulingApplication.REPORT, schedule))
                .toList());
        private final OccurrenceMover mover = new OccurrenceMover(table, declared, () -> now);
        private List<OccurrenceMover.Step> planned = List.of();

        Instance() {
            restart();
        }

        /// Forgets what was read, and declares the schedules again.
        void restart() {
            planned = List.of();
            var store = new ScheduledMessageStore(table, declared, () -> now);
            for (var schedule : SCHEDULES) {
                var content = Content.json("reports", schedule.name(), "{}");
                store.save(
                        new Row(UUID.randomUUID().toString(), content, "Due.v1", "", null, null, null, null, "{}"),
                        "/reports",
                        schedule,
                        _ -> {});
            }
        }

        /// Sends what the previous step has read, however long ago that was, and reads again.
        void step(int batchSize) {
            mover.write(planned);
            planned = mover.planBatch(batchSize);
        }

        @Override
        public void close() {
            session.destroy();
        }
    }
}
