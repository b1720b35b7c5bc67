package io.highwater.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.contracts.MessageType;
import io.highwater.outbox.consume.EveryDelivery;
import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.testing.TestBroker;
import io.highwater.testing.TestDatabase;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SerializationException;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.BatchInterceptor;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;

@SpringBootTest(
        classes = TestApplication.class,
        properties = {"highwater.topics.partitions=1", "highwater.listener.attempts=2"})
@Import(StarterIT.Listening.class)
class StarterIT {
    static {
        TestDatabase.useForServices();
        TestBroker.useForServices();
    }

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private TransactionTemplate transactions;

    @Autowired
    private KafkaTemplate<byte[], byte[]> kafka;

    @Autowired
    private Listening listening;

    @Autowired
    private Expiry highwaterSagaStepExpiry;

    @Autowired
    private Expiry highwaterInboxExpiry;

    @Test
    void aTypedListenerHasItsInbox() {
        for (var type : List.of("Note.v1", "Note.v1", "Question.v1", "Question.v1")) {
            var message = new ProducerRecord<>("subscribed", "key".getBytes(UTF_8), "{}".getBytes(UTF_8));
            message.headers().add("ce_id", type.getBytes(UTF_8)).add("ce_type", type.getBytes(UTF_8));
            kafka.send(message).join();
        }

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(listening.handled)
                        .containsExactlyInAnyOrder("Note.v1", "Question.v1", "Question.v1"));
    }

    @Test
    void anUntypedListenerIsRetriedAndHasDeadLetters() {
        kafka.send("plain", 0, null, "no good".getBytes(UTF_8)).join();
        kafka.send("plain", 0, null, "good".getBytes(UTF_8)).join();

        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(listening.dead).containsExactly("no good");
            assertThat(listening.plain).containsExactly("no good", "no good", "good");
        });
    }

    @Test
    void aBatchWhoseInterceptorFailsIsDeliveredAgain() {
        kafka.send("batched", 0, null, "first".getBytes(UTF_8)).join();

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(listening.batched).containsExactly("first"));
    }

    @Test
    void aBatchWhoseInterceptorFailsBeforeAKafkaTransactionIsDeliveredAgain(
            @Autowired KafkaListenerEndpointRegistry containers) {
        var producers =
                new DefaultKafkaProducerFactory<>(kafka.getProducerFactory().getConfigurationProperties());
        producers.setTransactionIdPrefix("untyped-");
        var container = containers.getListenerContainer("transacted");
        container.getContainerProperties().setKafkaAwareTransactionManager(new KafkaTransactionManager<>(producers));
        kafka.send("transacted", 0, null, "first".getBytes(UTF_8)).join();

        container.start();

        try {
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(listening.transacted).containsExactly("first"));
        } finally {
            container.stop();
            producers.destroy();
        }
    }

    @Test
    void severalErrorHandlersAreRefused() {
        var application = new SpringApplicationBuilder(TestApplication.class, TwoErrorHandlers.class);

        assertThatThrownBy(application::run).rootCause().hasMessageContaining("several CommonErrorHandler beans");
    }

    @Test
    void aTableThatLacksAScriptIsRefused(@Autowired @Qualifier("highwaterTablesCheck") InitializingBean check) {
        transactions.executeWithoutResult(transaction -> {
            jdbc.sql("DROP TABLE inbox_position").update();

            assertThatThrownBy(check::afterPropertiesSet).hasMessageContaining("3-inbox-positions.sql");
            transaction.setRollbackOnly();
        });
    }

    @Test
    void aServiceWithoutTheTableOfStepsHasNoneToDelete() {
        transactions.executeWithoutResult(transaction -> {
            jdbc.sql("DROP TABLE saga_step").update();

            assertThat(highwaterSagaStepExpiry.portion().delete(Instant.now(), 1))
                    .isZero();
            transaction.setRollbackOnly();
        });
    }

    private void expireStepsIn(Duration time) {
        var steps = highwaterSagaStepExpiry;
        new Expiry(steps.rows(), steps.keep(), Clock.offset(steps.clock(), time), steps.portion()).run();
    }

    @Test
    void stepsOfOldSagasAreForgotten() {
        jdbc.sql("DELETE FROM saga_step").update();
        jdbc.sql("INSERT INTO saga_step (saga_id, step) VALUES (:saga, 'reserve'), (:saga, 'release')")
                .param("saga", UuidV7.next(Clock.systemUTC()))
                .update();

        expireStepsIn(Duration.ofDays(364));
        assertThat(count("saga_step")).isEqualTo(2);
        expireStepsIn(Duration.ofDays(366));
        assertThat(count("saga_step")).isZero();
    }

    @Test
    void deletingReadsNothingThatStays() {
        transactions.executeWithoutResult(transaction -> {
            jdbc.sql("DELETE FROM saga_step").update();
            jdbc.sql("""
                INSERT INTO saga_step (saga_id, step, done_at)
                SELECT uuidv7(age), 'reserve', now() + age
                FROM (SELECT CASE WHEN n <= 1500 THEN interval '-2 years' ELSE interval '-1 day' END AS age
                      FROM generate_series(1, 50000) n) rows\
                """).update();
            jdbc.sql("ANALYZE saga_step").update();
            jdbc.sql("SET LOCAL plan_cache_mode = force_generic_plan").update();
            var before = rowsRead("saga_step");

            highwaterSagaStepExpiry.run();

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

        highwaterInboxExpiry.run();

        assertThat(count("inbox_message WHERE consumer = 'one'")).isOne();
    }

    private long count(String table) {
        return jdbc.sql("SELECT count(*) FROM " + table).query(Long.class).single();
    }

    @MessageType("Note.v1")
    record Note() {}

    @MessageType("Question.v1")
    record Question() {}

    static class TwoErrorHandlers {
        @Bean
        CommonErrorHandler one() {
            return new DefaultErrorHandler();
        }

        @Bean
        CommonErrorHandler other() {
            return new DefaultErrorHandler();
        }
    }

    @TestConfiguration
    static class Listening {
        final List<String> transacted = new CopyOnWriteArrayList<>();
        final List<String> batched = new CopyOnWriteArrayList<>();
        final List<String> handled = new CopyOnWriteArrayList<>();
        final List<String> plain = new CopyOnWriteArrayList<>();
        final List<String> dead = new CopyOnWriteArrayList<>();

        @KafkaListener(groupId = "notes", topics = "subscribed")
        void on(Note note, Envelope envelope) {
            handled.add(envelope.type());
        }

        @EveryDelivery
        @KafkaListener(groupId = "questions", topics = "subscribed")
        void on(Question question, Envelope envelope) {
            handled.add(envelope.type());
        }

        @KafkaListener(groupId = "plain", topics = "plain")
        void plain(String value) {
            plain.add(value);
            Assert.state(value.equals("good"), "not for us");
        }

        /// Fails once for each listener, with an exception type that a failed commit also throws.
        @Bean
        static BatchInterceptor<Object, Object> failingOnce() {
            var failed = ConcurrentHashMap.<String>newKeySet();
            return (records, consumer) -> {
                if (failed.add(consumer.groupMetadata().groupId())) {
                    throw new SerializationException("not yet");
                }
                return records;
            };
        }

        @KafkaListener(groupId = "batched", topics = "batched", batch = "true")
        void batched(List<byte[]> values) {
            values.forEach(value -> batched.add(new String(value, UTF_8)));
        }

        @KafkaListener(id = "transacted", topics = "transacted", batch = "true", autoStartup = "false")
        void transacted(List<byte[]> values) {
            values.forEach(value -> transacted.add(new String(value, UTF_8)));
        }

        @KafkaListener(groupId = "dead", topics = "plain-dlt")
        void dead(String value) {
            dead.add(value);
        }
    }
}
