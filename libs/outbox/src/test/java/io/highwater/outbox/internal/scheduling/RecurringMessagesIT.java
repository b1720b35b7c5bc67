package io.highwater.outbox.internal.scheduling;

import static io.highwater.outbox.internal.scheduling.SchedulingApplication.REPORT;
import static io.highwater.outbox.scheduling.ScheduledMessage.State.PAUSED;
import static io.highwater.outbox.scheduling.ScheduledMessage.State.RECURRING;
import static io.highwater.outbox.scheduling.ScheduledMessage.State.STOPPED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.outbox.CancelResult;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.Schedule;
import io.highwater.outbox.housekeeping.CleanupJob;
import io.highwater.outbox.scheduling.Missed;
import io.highwater.outbox.scheduling.ScheduleQuery;
import io.highwater.outbox.scheduling.ScheduleRefusedException;
import io.highwater.outbox.scheduling.ScheduleRequest;
import io.highwater.outbox.scheduling.ScheduledMessage;
import io.highwater.outbox.scheduling.ScheduledMessages;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;

/// Tests recurring schedules and an operator's actions, with the real poller.
@Tag("full")
class RecurringMessagesIT {
    private static final Schedule DAILY = Schedule.every(Duration.ofDays(1)).withName("report");
    private static final Schedule TOMORROW = Schedule.after(Duration.ofDays(1));

    private final SchedulingApplication application = new SchedulingApplication();

    @Test
    void aDeclarationKeepsItsPlaceUntilItsRecurrenceChanges() {
        application.declaring(DAILY).run(first -> {
            var placed = report(first);
            application
                    .declaring(DAILY)
                    .run(second -> assertThat(
                                    messages(second).list(ScheduleQuery.ALL).messages())
                            .containsExactly(placed));
        });
        application.downtime("3 days 1 hour");
        application.declaring(DAILY).run(_ -> awaitSent(3));

        application
                .declaring(Schedule.cron("@yearly", ZoneOffset.UTC).withName("report"))
                .run(instance -> {
                    assertThat(report(instance).recurrence()).isEqualTo("0 0 0 1 1 * Z");
                    assertThat(report(instance).dueAt()).asString().endsWith("-01-01T00:00:00Z");
                });
    }

    @Test
    void afterDowntimeAllOrNoneCanBeSent() {
        application
                .declaring(
                        DAILY.whenMissed(Missed.SEND_ALL),
                        DAILY.whenMissed(Missed.SEND_NONE).withName("none"))
                .run(instance -> {
                    application.downtime("3 days 1 hour");

                    awaitSent(1, 1, 1);
                    await().atMost(Duration.ofSeconds(30))
                            .until(() -> messages(instance)
                                    .find("none")
                                    .orElseThrow()
                                    .dueAt()
                                    .isAfter(Instant.now()));
                    assertThat(application.sent()).hasSize(3);
                });
    }

    @Test
    void aScheduleThatIsNoLongerDeclaredStopsAndIsForgotten() {
        application
                .declaring(DAILY)
                .run(instance -> assertThat(report(instance).state()).isEqualTo(RECURRING));
        application.downtime("2 days");

        application.declaring().run(instance -> {
            application.append(instance, REPORT, Schedule.after(Duration.ofMillis(100)));
            awaitSent(0);
            assertThat(messages(instance)
                            .list(ScheduleQuery.ALL.withState(STOPPED))
                            .messages())
                    .containsExactly(report(instance));
            assertThat(instance.getBean(HealthIndicator.class)
                            .health()
                            .getStatus()
                            .getCode())
                    .isEqualTo("UP");

            application.downtime("30 days");
            instance.getBean(CleanupJob.class).run();
            assertThat(messages(instance).find("report")).isEmpty();
        });
        assertThat(application.sent()).containsExactly(0);
    }

    @Test
    void aPauseOutlastsAStartAndSkipsItsOccurrences() {
        application
                .declaring(DAILY)
                .run(instance -> messages(instance).pause(report(instance).id(), byAnn()));
        application.downtime("3 days 1 hour");

        application.declaring(DAILY).run(instance -> {
            var messages = messages(instance);
            var paused = report(instance);
            assertThat(paused.state()).isEqualTo(PAUSED);

            var once = byAnn();
            messages.sendNow(paused.id(), once);
            messages.sendNow(paused.id(), once);
            assertThat(report(instance)).isEqualTo(paused);
            messages.resume(paused.id(), byAnn());

            assertThat(report(instance).dueAt()).isEqualTo(paused.dueAt().plus(Duration.ofDays(3)));
            assertThat(report(instance).state()).isEqualTo(RECURRING);
            assertThat(application.sent()).containsExactly(1);
            assertThatThrownBy(() -> messages.cancel(paused.id(), byAnn())).hasMessageContaining("remove its bean");
            assertThat(messages.audit())
                    .map(entry -> entry.action() + " " + entry.message() + " by " + entry.operator())
                    .containsExactly("RESUME report by ann", "SEND_NOW report by ann", "PAUSE report by ann");
        });
    }

    @Test
    void aSingleMessageIsPausedResumedSentOrCancelled() {
        application.declaring().run(instance -> {
            var messages = messages(instance);
            IntStream.range(0, 4).forEach(_ -> application.append(instance, REPORT, TOMORROW));
            var ids = messages.list(ScheduleQuery.ALL).messages().stream()
                    .map(ScheduledMessage::id)
                    .toList();

            messages.pause(ids.get(0), byAnn());
            messages.cancel(ids.get(1), byAnn());
            messages.sendNow(ids.get(2), byAnn());
            application.transactions.executeWithoutResult(transaction -> {
                messages.cancel(ids.get(3), byAnn());
                transaction.setRollbackOnly();
            });
            assertThat(application.sent()).hasSize(1);
            application.downtime("2 days");
            awaitSent(0, 0);
            messages.resume(ids.get(0), byAnn());

            awaitSent(0, 0, 0);
            assertThat(messages.audit()).hasSize(4);
            assertThatThrownBy(() -> messages.cancel(ids.get(2), byAnn())).isInstanceOf(ScheduleRefusedException.class);
        });
    }

    @Test
    void aScheduleOfTheApplicationsDataIsReplacedAndCancelledByName() {
        application.declaring().run(instance -> {
            application.append(instance, REPORT, TOMORROW.withName("report"));
            assertThat(application.append(instance, REPORT, DAILY).previous()).isEqualTo(CancelResult.CANCELLED);
            application.downtime("1 day");
            awaitSent(1);

            application.transactions.executeWithoutResult(_ ->
                    assertThat(instance.getBean(Outbox.class).cancel("report")).isEqualTo(CancelResult.CANCELLED));

            assertThat(messages(instance).find("report")).isEmpty();
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> application.append(instance, REPORT, Schedule.every(Duration.ofDays(1))))
                    .withMessageContaining("needs a name");
        });
    }

    @Test
    void healthNamesAScheduleThatTheOutboxRefusesAndItHoldsUpNoOther() {
        application.declaring(DAILY).run(instance -> {
            application
                    .jdbc
                    .sql("ALTER TABLE outbox_event ADD CONSTRAINT polite CHECK (message_key <> 'rude')")
                    .update();
            application.append(instance, OutboxMessage.of("reports", "rude", new byte[1]), DAILY.withName("insult"));

            application.downtime("25 hours");

            awaitSent(1);
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(instance.getBean(HealthIndicator.class)
                                    .health()
                                    .getDetails()
                                    .toString())
                            .contains("the overdue message insult", "polite"));
            application
                    .jdbc
                    .sql(
                            "ALTER TABLE outbox_event DROP CONSTRAINT polite; UPDATE outbox_scheduled_message SET retry_at = now() WHERE name = 'insult'")
                    .update();
            awaitSent(1, 1);
        });
    }

    @Test
    void pagesListEachMessageOnceAndASearchTakesItsTextLiterally() {
        application.declaring(DAILY).run(instance -> {
            var time = Schedule.at(Instant.now().plusSeconds(3_600));
            List.of("b/2", "a%/1", "b/1", "b/ü", "B/3")
                    .forEach(name -> application.append(instance, REPORT, time.withName(name)));
            var messages = messages(instance);
            messages.pause(messages.find("b/1").orElseThrow().id(), byAnn());

            assertThat(names(messages, ScheduleQuery.ALL))
                    .containsExactly("b/2", "a%/1", "b/1", "b/ü", "B/3", "report");
            assertThat(names(messages, ScheduleQuery.ALL.withName("b/"))).containsExactly("b/1", "b/2", "b/ü");
            assertThat(names(messages, ScheduleQuery.ALL.withName("b/").withState(PAUSED)))
                    .containsExactly("b/1");
            assertThat(names(messages, ScheduleQuery.ALL.withName("_"))).isEmpty();
            assertThat(names(messages, ScheduleQuery.ALL.withText("%"))).containsExactly("a%/1");
            assertThat(names(messages, ScheduleQuery.ALL.withText("REPORTS"))).hasSize(6);
            assertThatIllegalArgumentException().isThrownBy(() -> messages.list(ScheduleQuery.ALL.withCursor("x")));
        });
    }

    @Test
    void theApplicationCannotEndWhatItDeclares() {
        application.declaring(DAILY).run(instance -> {
            assertThatThrownBy(() -> application.append(instance, REPORT, TOMORROW.withName("report")))
                    .isInstanceOf(ScheduleRefusedException.class);
            assertThatThrownBy(() -> application.transactions.execute(
                            _ -> instance.getBean(Outbox.class).cancel("report")))
                    .isInstanceOf(ScheduleRefusedException.class);
        });
    }

    @Test
    void theDeclarationOfAChildContextStopsWithIt() {
        application.declaring().run(parent -> {
            application
                    .declaring(DAILY)
                    .withParent(parent)
                    .run(child -> assertThat(report(child).state()).isEqualTo(RECURRING));

            assertThat(report(parent).state()).isEqualTo(STOPPED);
        });
    }

    @Test
    void twoDeclarationsOfOneNameStopTheStart() {
        application
                .declaring(DAILY, DAILY.whenMissed(Missed.SEND_ALL))
                .run(instance ->
                        assertThat(instance).getFailure().rootCause().hasMessageContaining("have the schedule report"));
    }

    private static List<String> names(ScheduledMessages messages, ScheduleQuery query) {
        var names = new ArrayList<String>();
        for (var cursor = ""; cursor != null; ) {
            var page = messages.list(query.withSize(2).withCursor(cursor));
            page.messages().forEach(message -> names.add(message.name()));
            cursor = page.nextCursor();
        }
        return names;
    }

    private void awaitSent(Integer... occurrences) {
        await().pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(application.sent()).containsExactly(occurrences));
    }

    private static ScheduleRequest byAnn() {
        return new ScheduleRequest("ann", "a test");
    }

    private static ScheduledMessages messages(ApplicationContext instance) {
        return instance.getBean(ScheduledMessages.class);
    }

    private static ScheduledMessage report(ApplicationContext instance) {
        return messages(instance).find("report").orElseThrow();
    }
}
