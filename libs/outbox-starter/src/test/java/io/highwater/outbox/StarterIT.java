package io.highwater.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.contracts.MessageType;
import io.highwater.outbox.consume.Subscription;
import io.highwater.outbox.housekeeping.Housekeeping;
import io.highwater.outbox.participant.OldSagaSteps;
import io.highwater.outbox.participant.SagaStepSettings;
import io.highwater.outbox.participant.SagaSteps;
import io.highwater.testing.TestBroker;
import io.highwater.testing.TestDatabase;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.transaction.support.TransactionTemplate;

/// Checks the behaviour that existing applications of the starter rely on.
@SpringBootTest(classes = TestApplication.class, properties = "highwater.topics.partitions=1")
@Import(StarterIT.Listening.class)
@SuppressWarnings("deprecation")
class StarterIT {
    static {
        TestDatabase.useForServices();
        TestBroker.useForServices();
    }

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Autowired
    private ApplicationContext context;

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private TransactionTemplate transactions;

    @Autowired
    private KafkaTemplate<byte[], byte[]> kafka;

    @Autowired
    private Listening listening;

    @Autowired
    private Housekeeping housekeeping;

    @Test
    void aSubscriptionHandlesMessagesOnceOrEachTime() {
        for (var type : List.of("Note.v1", "Note.v1", "Question.v1", "Question.v1")) {
            var message = new ProducerRecord<>("subscribed", "key".getBytes(UTF_8), "{}".getBytes(UTF_8));
            message.headers().add("ce_id", type.getBytes(UTF_8)).add("ce_type", type.getBytes(UTF_8));
            kafka.send(message).join();
        }

        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(listening.handled).containsExactly("Note.v1", "Question.v1", "Question.v1"));
    }

    @Test
    void aListenerOfBytesHasDeadLettersToo() {
        kafka.send("plain", "no good".getBytes(UTF_8)).join();

        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(listening.dead).containsExactly("no good"));
    }

    @Test
    void beansAlsoHaveTheirShortNames() {
        assertThat(context.getBean("outbox")).isSameAs(context.getBean(Outbox.class));
        assertThat(List.of("inbox", "payloadReader", "traceContext", "subscriptions", "listenerBacklog"))
                .allMatch(context::containsBean);
    }

    @Test
    void theOnlyHistoryIsFlyways() {
        assertThat(jdbc.sql("SELECT to_regclass('highwater_schema_history') IS NULL")
                        .query(Boolean.class)
                        .single())
                .isTrue();
    }

    @Test
    void onlyAServiceThatCarriesOutStepsLooksForOldOnes() {
        assertThat(schedule()).doesNotContain(OldSagaSteps.class.getName() + ".run");

        context.getBean(SagaSteps.class);

        assertThat(schedule()).contains(OldSagaSteps.class.getName() + ".run");
    }

    private List<String> schedule() {
        return context.getBean(ScheduledTaskHolder.class).getScheduledTasks().stream()
                .map(ScheduledTask::toString)
                .toList();
    }

    @Test
    void stepsOfOldSagasAreForgotten() {
        jdbc.sql("INSERT INTO saga_step (saga_id, step) VALUES (:saga, 'reserve'), (:saga, 'release')")
                .param("saga", UuidV7.next(Clock.systemUTC()))
                .update();
        var settings = new SagaStepSettings(Duration.ofDays(365));

        var soon = Clock.offset(Clock.systemUTC(), Duration.ofDays(364));
        new OldSagaSteps(jdbc, settings, soon).run();
        assertThat(count("saga_step")).isEqualTo(2);
        var later = Clock.offset(Clock.systemUTC(), Duration.ofDays(366));
        new OldSagaSteps(jdbc, settings, later).run();
        assertThat(count("saga_step")).isZero();
    }

    @Test
    void deletingReadsNothingThatStays() {
        transactions.executeWithoutResult(transaction -> {
            jdbc.sql("""
                INSERT INTO saga_step (saga_id, step, done_at)
                SELECT uuidv7(age), 'reserve', now() + age
                FROM (SELECT CASE WHEN n <= 1500 THEN interval '-2 years' ELSE interval '-1 day' END AS age
                      FROM generate_series(1, 50000) n) rows\
                """).update();
            jdbc.sql("ANALYZE saga_step").update();
            jdbc.sql("SET LOCAL plan_cache_mode = force_generic_plan").update();
            var before = rowsRead("saga_step");

            new OldSagaSteps(jdbc, new SagaStepSettings(Duration.ofDays(365)), Clock.systemUTC()).run();

            assertThat(rowsRead("saga_step") - before).isLessThan(10_000);
            assertThat(count("saga_step")).isEqualTo(48_500);
            transaction.setRollbackOnly();
        });
    }

    private long rowsRead(String table) {
        return jdbc.sql("SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relname = :table")
                .param("table", table)
                .query(Long.class)
                .single();
    }

    @Test
    void oldMessagesAreForgotten() {
        jdbc.sql("""
            INSERT INTO inbox_message (consumer, message_id, received_at)
            SELECT 'one', 'old-' || n, now() - interval '15 days' FROM generate_series(1, 2500) n\
            """).update();
        jdbc.sql("INSERT INTO inbox_message (consumer, message_id) VALUES ('one', 'new')")
                .update();
        assertThat(housekeeping.forgetOldMessages()).isEqualTo(2500);
    }

    private long count(String table) {
        return jdbc.sql("SELECT count(*) FROM " + table).query(Long.class).single();
    }

    @MessageType("Note.v1")
    record Note() {}

    @MessageType("Question.v1")
    record Question() {}

    @TestConfiguration
    static class Listening {
        final List<String> handled = new CopyOnWriteArrayList<>();
        final List<String> dead = new CopyOnWriteArrayList<>();

        @Bean
        Subscription subscription() {
            return Subscription.of("subscriber")
                    .on("subscribed", Note.class, (_, envelope) -> handled.add(envelope.type()))
                    .onEvery("subscribed", Question.class, (_, envelope) -> handled.add(envelope.type()))
                    .build();
        }

        @KafkaListener(groupId = "plain", topics = "plain")
        void plain(byte[] value) {
            throw new UndecodableMessageException("not for us");
        }

        @KafkaListener(groupId = "dead", topics = "plain-dlt")
        void dead(String value) {
            dead.add(value);
        }
    }
}
