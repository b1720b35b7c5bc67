package io.highwater.examples.reminders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.highwater.examples.reminders.Appointments.ReminderDue;
import io.highwater.examples.reminders.Appointments.ReminderWithdrawn;
import io.highwater.outbox.scheduling.ScheduleHeaders;
import io.highwater.outbox.scheduling.ScheduledMessages;
import io.highwater.testing.Postgres;
import io.highwater.testing.TestDatabase;
import io.highwater.testkit.EmbeddedBroker;
import io.highwater.testkit.HighwaterTest;
import io.highwater.testkit.PublishedRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import javax.sql.DataSource;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@SpringBootTest
@HighwaterTest(
        topics = {"reminders", "agendas"},
        relay = true)
@DirtiesContext
@Tag("full")
class RemindersIT {
    private final Instant inTenDays = Instant.now().plus(Duration.ofDays(10));

    @Autowired
    private Appointments appointments;

    @Autowired
    private EmbeddedBroker broker;

    @DynamicPropertySource
    static void database(DynamicPropertyRegistry properties) {
        properties.add("spring.datasource.url", () -> TestDatabase.jdbcUrl("postgres"));
        properties.add("spring.datasource.username", () -> Postgres.SUPERUSER);
        properties.add("spring.datasource.password", () -> Postgres.SUPERUSER);
    }

    @Test
    void theReminderMovesWithItsAppointment() {
        var later = inTenDays.plus(Duration.ofDays(2));
        appointments.book("dentist", inTenDays);
        appointments.book("dentist", later);

        broker.advanceTime(Duration.ofDays(10));
        broker.published("reminders").assertNone();

        broker.advanceTime(Duration.ofDays(1));
        broker.published("reminders").awaitMessages(new ReminderDue("dentist", later));
    }

    @Test
    void anAppointmentThatIsCalledOffInTimeHasNoReminder() {
        appointments.book("barber", inTenDays);
        appointments.callOff("barber");

        broker.advanceTime(Duration.ofDays(30));

        broker.published("reminders").assertNone();
    }

    @Test
    void aReminderThatWasSentIsWithdrawn() {
        appointments.book("garage", inTenDays);
        broker.advanceTime(Duration.ofDays(9));

        appointments.callOff("garage");

        broker.published("reminders")
                .awaitMessages(new ReminderDue("garage", inTenDays), new ReminderWithdrawn("garage"));
    }

    @Test
    void aReminderIsAlsoWithdrawnIfItsAppointmentHasMovedSince() {
        appointments.book("notary", inTenDays);
        broker.advanceTime(Duration.ofDays(9));
        appointments.book("notary", inTenDays.plus(Duration.ofDays(7)));

        appointments.callOff("notary");

        broker.advanceTime(Duration.ofDays(30));
        broker.published("reminders").awaitTypes("ReminderDue.v1", "ReminderWithdrawn.v1");
    }

    @Test
    void timePassesOnceWithTwoRelays(@Autowired DataSource database) {
        try (var _ = broker.startRelay(database)) {
            appointments.book("tailor", inTenDays);

            broker.advanceTime(Duration.ofDays(5));

            broker.published("reminders").withKey("tailor").assertNone();
        }
    }

    @Test
    void anAppointmentAtShortNoticeHasOneReminderAtOnce() {
        var inAnHour = Instant.now().plus(Duration.ofHours(1));

        appointments.book("doctor", inAnHour);
        appointments.book("doctor", inAnHour);

        broker.published("reminders").awaitMessages(new ReminderDue("doctor", inAnHour));
    }

    @Test
    void timeDoesNotPassForTheMessagesOfAnEarlierTest() {
        appointments.book("optician", inTenDays);
        appointments.book("today", Instant.now());
        broker.published("reminders").awaitOne();
        broker.reset();

        broker.advanceTime(Duration.ofDays(30));

        broker.published("reminders").assertNone();
    }

    @RepeatedTest(2)
    void eachTestGetsTheAgendasFromNowOn(@Autowired ScheduledMessages scheduled) {
        var next = scheduled.find("agenda").orElseThrow().dueAt();
        assertThat(next).isBefore(Instant.now().plus(Duration.ofHours(26)));

        broker.advanceTime(Duration.between(Instant.now(), next).plusHours(50));

        var agendas = broker.published("agendas")
                .matching("from now on", agenda -> !timeOf(agenda).isBefore(next));
        var first = next.atZone(ZoneId.of("Europe/Berlin"));
        assertThat(agendas.await(3))
                .map(RemindersIT::timeOf)
                .containsExactly(
                        next, first.plusDays(1).toInstant(), first.plusDays(2).toInstant());
    }

    private static Instant timeOf(PublishedRecord agenda) {
        return Instant.parse(agenda.headers().get(ScheduleHeaders.TIME));
    }

    @Test
    void timeCannotPassWithoutARelay() {
        try (var alone = EmbeddedBroker.start()) {
            assertThatIllegalStateException()
                    .isThrownBy(() -> alone.advanceTime(Duration.ofDays(1)))
                    .withMessageContaining("a relay");
        }
    }
}
