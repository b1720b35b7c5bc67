package io.highwater.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.contracts.Externalized;
import io.highwater.outbox.boot.JdbcOutboxAutoConfiguration;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.test.autoconfigure.AutoConfigureTestDatabase;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.test.context.jdbc.Sql;
import org.springframework.test.jdbc.JdbcTestUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.ObjectMapper;

/// Runs a test slice on its own H2 database, although the settings specify PostgreSQL. Its beans are lazy.
@JdbcTest(properties = "spring.main.lazy-initialization=true")
@AutoConfigureTestDatabase(replace = AutoConfigureTestDatabase.Replace.NONE)
@Transactional(propagation = Propagation.NOT_SUPPORTED)
class RecordingOutboxIT {
    @Autowired
    private RecordingOutbox outbox;

    @Autowired
    private PlatformTransactionManager transactions;

    @TestConfiguration
    static class OwnBeans {
        @Bean
        DataSource h2() {
            return new DriverManagerDataSource("jdbc:h2:mem:recording;DB_CLOSE_DELAY=-1");
        }

        @Bean
        ObjectMapper ownMapper() {
            return new ObjectMapper();
        }
    }

    @Externalized(topic = "notes")
    record Note(String text) {}

    @Test
    void messagesShareTheFateOfTheirTransactionOrSavepoint() {
        in(Propagation.REQUIRED, outer -> {
            appendAndRollBack(Propagation.NESTED, "before the first");
            append("outer");
            in(Propagation.REQUIRES_NEW, _ -> append("own"));
            in(Propagation.NESTED, _ -> append("nested"));
            appendAndRollBack(Propagation.NESTED, "savepoint");
            appendAndRollBack(Propagation.REQUIRES_NEW, "inner");

            assertThat(published()).containsExactly("own");
            assertThat(outbox.appended()).hasSize(3);
        });
        appendAndRollBack(Propagation.REQUIRED, "whole");

        assertThat(published()).containsExactly("own", "outer", "nested");
    }

    @Test
    void aCallbackAfterTheCommitFindsItsMessages() {
        in(Propagation.REQUIRED, _ -> {
            append("first");
            schedule("cancelled", "a", 1);
            AfterCommit.run(() ->
                    in(Propagation.REQUIRES_NEW, _ -> append(outbox.cancel("a").name())));
        });
        outbox.advanceTime(Duration.ofDays(2));

        assertThat(published()).containsExactly("first", "CANCELLED");
    }

    @Test
    @Transactional(readOnly = true)
    void aReadOnlyTransactionTakesNoMessage() {
        assertThatThrownBy(() -> append("read-only")).hasMessageContaining("read-only transaction");
    }

    @Test
    @Transactional
    @Sql(statements = """
        CREATE TABLE outbox_event (id uuid, source text, topic text, message_key text, type text, subject text,
            payload text, traceparent text, tracestate text, correlation_id text, causation_id text);""")
    @Sql(statements = "DROP TABLE outbox_event", executionPhase = Sql.ExecutionPhase.AFTER_TEST_METHOD)
    void aTestThatCreatesTheTableFindsItsRows(@Autowired JdbcClient jdbc) {
        append("row");

        assertThat(JdbcTestUtils.countRowsInTable(jdbc, "outbox_event")).isOne();
    }

    @Test
    void itRefusesWhatTheTableWouldRefuse() {
        assertThatIllegalStateException().isThrownBy(() -> append("no transaction"));
        assertThatThrownBy(() -> in(Propagation.REQUIRED, _ -> {
                    append("fits");
                    assertThatThrownBy(() -> append("x".repeat(900_000))).hasMessageContaining("900000");
                }))
                .isInstanceOf(DataIntegrityViolationException.class);

        assertThat(published()).isEmpty();
    }

    @Test
    void aMessageHasTheFormOfItsRecord(@Autowired ApplicationEventPublisher events) {
        in(Propagation.REQUIRED, _ -> {
            events.publishEvent(new Note("a"));
            outbox.append(OutboxMessage.tombstone("notes", "key")
                    .withHeader("text", "ü")
                    .withHeader("bytes", new byte[] {-1}));
        });

        var event = outbox.published().getFirst();
        var tombstone = outbox.published().getLast();
        assertThat(event.value().orElseThrow()).asString(UTF_8).isEqualTo("{\"text\":\"a\"}");
        assertThat(event.headers().get("ce_type")).asString(UTF_8).isEqualTo("Note.v1");
        assertThat(event.headers().get("ce_source")).asString(UTF_8).isEqualTo("/outbox-test");
        assertThat(tombstone.key().orElseThrow()).asString(UTF_8).isEqualTo("key");
        assertThat(tombstone.value()).isEmpty();
        assertThat(tombstone.headers())
                .containsEntry("text", "ü".getBytes(UTF_8))
                .containsEntry("bytes", new byte[] {-1});
    }

    @Test
    void scheduledMessagesWaitAndCanBeReplacedAndCancelled() {
        in(Propagation.REQUIRED, _ -> {
            schedule("late", "a", 3);
            schedule("replaced", "b", 1);
            assertThat(schedule("early", "b", 2)).isEqualTo(CancelResult.CANCELLED);
            schedule("cancelled", "c", 1);
            assertThat(outbox.cancel("c")).isEqualTo(CancelResult.CANCELLED);
            schedule("at once", "d", 0);
        });
        in(Propagation.REQUIRED, transaction -> {
            outbox.cancel("a");
            transaction.setRollbackOnly();
        });
        assertThat(published()).containsExactly("at once");

        outbox.advanceTime(Duration.ofDays(3));

        in(Propagation.REQUIRED, _ -> {
            append("afterwards");
            assertThat(outbox.cancel("a")).isEqualTo(CancelResult.TOO_LATE);
            assertThat(outbox.cancel("c")).isEqualTo(CancelResult.NOT_FOUND);
        });
        assertThat(published()).containsExactly("at once", "early", "late", "afterwards");
    }

    @Test
    void theMapperOfTheTestIsNotDisplaced(@Autowired ApplicationContext context) {
        assertThat(context.getBeanNamesForType(ObjectMapper.class)).containsExactly("ownMapper");
    }

    @Test
    void anApplicationThatIsNoTestNeverRecords() {
        new ApplicationContextRunner()
                .withBean(
                        DataSource.class,
                        () -> new EmbeddedDatabaseBuilder()
                                .setType(EmbeddedDatabaseType.H2)
                                .generateUniqueName(true)
                                .build())
                .withConfiguration(AutoConfigurations.of(JdbcOutboxAutoConfiguration.class))
                .withPropertyValues("highwater.schema.mode=none")
                .run(context -> assertThat(context).getBean(Outbox.class).isInstanceOf(JdbcOutbox.class));
    }

    private void in(Propagation propagation, Consumer<TransactionStatus> work) {
        var template = new TransactionTemplate(transactions);
        template.setPropagationBehavior(propagation.value());
        template.executeWithoutResult(work);
    }

    private void append(String text) {
        outbox.append("notes", "key", new Note(text));
    }

    private void appendAndRollBack(Propagation propagation, String text) {
        in(propagation, transaction -> {
            append(text);
            transaction.setRollbackOnly();
        });
    }

    private CancelResult schedule(String text, String name, int days) {
        var schedule = Schedule.after(Duration.ofDays(days)).withName(name);
        return outbox.append(OutboxMessage.of("notes", "key", new Note(text)), schedule)
                .previous();
    }

    private Stream<String> published() {
        return outbox.published().stream().map(message -> ((Note) message.payload()).text());
    }
}
