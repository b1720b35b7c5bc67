package io.highwater.examples.reminders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.examples.reminders.Appointments.ReminderDue;
import io.highwater.outbox.CancelResult;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.Schedule;
import io.highwater.testing.Postgres;
import io.highwater.testing.TestDatabase;
import io.highwater.testkit.EmbeddedBroker;
import io.highwater.testkit.HighwaterTest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests two processes that send 10,000 messages due in the same second, while cancelling and replacing them. Three
/// times, a process is killed while it moves messages to the outbox.
@HighwaterTest(topics = {"reminders", "agendas"})
@Tag("full")
class TwoInstancesIT {
    static final int MESSAGES = 10_000;

    private static final int KILLS = 3;
    private static final String USER = "racing";
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /// Schema with gates that make the kills independent of timing. The test holds the advisory locks 0 to 3: lock
    /// 0 starts the race, and each other lock blocks the outbox inserts after another 2,000 rows.
    private static final String TABLES = """
        CREATE TABLE instance (number integer PRIMARY KEY, is_done boolean);
        CREATE TABLE answer (position serial, name text, previous text, new_id uuid);
        CREATE SEQUENCE moved;
        CREATE FUNCTION pass_gate() RETURNS trigger LANGUAGE plpgsql AS
            'BEGIN PERFORM pg_advisory_xact_lock_shared(nextval(''moved'') / 2000); RETURN NEW; END';
        CREATE TRIGGER gate BEFORE INSERT ON outbox_event FOR EACH ROW EXECUTE FUNCTION pass_gate();
        """;

    private final String url = TestDatabase.jdbcUrl(USER);
    private final SingleConnectionDataSource connection = new SingleConnectionDataSource(url, USER, USER, true);
    private final JdbcClient jdbc = JdbcClient.create(connection);
    private final List<Process> instances = new ArrayList<>();
    private final Set<Integer> killed = new HashSet<>();

    record Answer(
            String name, CancelResult previous, @Nullable UUID newId) {}

    record Session(int pid, int instance) {}

    @AfterEach
    void stop() {
        instances.forEach(instance -> instance.destroyForcibly().onExit().join());
        connection.destroy();
    }

    @Test
    void eachMessageIsPublishedOnceOrReportedAsCancelled(EmbeddedBroker broker) throws IOException {
        TestDatabase.create(USER);
        var first = scheduleAll(Instant.now().plus(Duration.ofDays(1)));
        jdbc.sql(TABLES).update();
        broker.startRelay(url, Postgres.SUPERUSER, Postgres.SUPERUSER);
        execute("SELECT pg_advisory_lock(gate) FROM generate_series(0, %s) gate".formatted(KILLS));
        startInstances(2);

        jdbc.sql("""
            UPDATE outbox_scheduled_message
            SET due_at = due_at - ((SELECT min(due_at) FROM outbox_scheduled_message WHERE state = 'WAITING') - now())
            WHERE state = 'WAITING'\
            """).update();
        execute("SELECT pg_advisory_unlock(0)");
        for (var gate = 1; gate <= KILLS; gate++) {
            killAt(gate);
        }
        awaitEnd();

        var answers = jdbc.sql("SELECT name, previous, new_id FROM answer ORDER BY position")
                .query(Answer.class)
                .list();
        assertThat(answers).extracting(Answer::previous).contains(CancelResult.CANCELLED, CancelResult.TOO_LATE);
        var expected = notCancelled(first, answers);
        var published = broker.published("reminders").within(TIMEOUT).await(expected.size()).stream()
                .map(record -> UUID.fromString(record.headers().get("ce_id")))
                .toList();
        assertThat(new HashSet<>(published)).isEqualTo(expected);
    }

    /// Schedules all messages, and returns their ids by name.
    private Map<String, UUID> scheduleAll(Instant time) {
        try (var context = SpringApplication.run(
                RemindersApplication.class,
                "--spring.datasource.url=" + url,
                "--spring.datasource.username=" + USER,
                "--spring.datasource.password=" + USER)) {
            var outbox = context.getBean(Outbox.class);
            var ids = new HashMap<String, UUID>();
            context.getBean(TransactionTemplate.class).executeWithoutResult(_ -> {
                for (var number = 1; number <= MESSAGES; number++) {
                    var name = String.valueOf(number);
                    var message = OutboxMessage.of("reminders", name, new ReminderDue(name, time));
                    var schedule = Schedule.at(time.plusNanos(number * 99_000L)).withName(name);
                    ids.put(name, outbox.append(message, schedule).id());
                }
            });
            return ids;
        }
    }

    private void startInstances(int count) throws IOException {
        for (var i = 0; i < count; i++) {
            instances.add(RacingInstance.start(instances.size(), url, USER));
        }
        awaitTrue("SELECT count(*) = %s FROM instance".formatted(instances.size()));
    }

    /// A killed process's statement continues, and may commit. At gate 2 its backend is terminated as well.
    private void killAt(int gate) throws IOException {
        var waiting = await().pollInSameThread()
                .atMost(TIMEOUT)
                .until(() -> sessionsAt(gate), found -> !found.isEmpty())
                .getFirst();
        instances.get(waiting.instance()).destroyForcibly().onExit().join();
        killed.add(waiting.instance());
        if (gate == 2) {
            execute("SELECT pg_terminate_backend(%s)".formatted(waiting.pid()));
        }
        startInstances(1);
        execute("SELECT pg_advisory_unlock(%s)".formatted(gate));
    }

    /// Returns the poller sessions that wait at a gate. Only pollers hold an advisory lock with two keys.
    private List<Session> sessionsAt(int gate) {
        return jdbc.sql("""
            SELECT pid, application_name::int AS instance FROM pg_stat_activity
            WHERE pid IN (SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND objid = ? AND NOT granted)
                AND pid IN (SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND objsubid = 2)\
            """).param(gate).query(Session.class).list();
    }

    private void awaitEnd() {
        for (var number = 0; number < instances.size(); number++) {
            if (!killed.contains(number)) {
                awaitTrue("SELECT is_done FROM instance WHERE number = " + number);
            }
        }
        awaitTrue("SELECT count(*) = 0 FROM outbox_scheduled_message WHERE state = 'WAITING'");
    }

    /// Returns the ids of the messages not cancelled. Each result refers to the latest message of its name.
    private static Set<UUID> notCancelled(Map<String, UUID> first, List<Answer> answers) {
        var ids = new HashSet<>(first.values());
        var latest = new HashMap<>(first);
        for (var answer : answers) {
            var id = latest.get(answer.name());
            assertThat(answer.previous() == CancelResult.NOT_FOUND)
                    .as("%s finds nothing exactly if the message was cancelled before", answer)
                    .isEqualTo(!ids.contains(id));
            if (answer.previous() == CancelResult.CANCELLED) {
                ids.remove(id);
            }
            if (answer.newId() != null) {
                ids.add(answer.newId());
                latest.put(answer.name(), answer.newId());
            }
        }
        return ids;
    }

    private void awaitTrue(String query) {
        await().pollInSameThread()
                .atMost(TIMEOUT)
                .until(() -> jdbc.sql(query).query(Boolean.class).single());
    }

    private void execute(String query) {
        jdbc.sql(query).query().listOfRows();
    }
}
