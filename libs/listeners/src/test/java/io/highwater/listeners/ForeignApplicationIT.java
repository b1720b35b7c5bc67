package io.highwater.listeners;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.contracts.Externalized;
import io.highwater.contracts.MessageType;
import io.highwater.listeners.internal.poll.TypedContainer;
import io.highwater.outbox.Inbox;
import io.highwater.outbox.Inbox.Identity;
import io.highwater.outbox.boot.JdbcOutboxAutoConfiguration;
import io.highwater.outbox.consume.Receiver;
import io.highwater.outbox.housekeeping.CleanupJob;
import io.highwater.outbox.internal.schema.Schemas;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.schema.SetupException;
import io.highwater.testing.TestDatabase;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.TopicPartition;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;

/// Tests the inbox and the listeners' startup next to an application's own tables, listeners and transaction managers.
@Tag("full")
class ForeignApplicationIT {
    private static final String AUTO_STARTUP = "spring.kafka.listener.auto-startup=true";
    private static final Identity NORTH = new Identity("/north", "1");
    private static final Identity SOUTH = new Identity("/south", "1");

    private final DataSource database = new DriverManagerDataSource(
            TestDatabase.jdbcUrl("inventory") + "?currentSchema=own", "inventory", "inventory");
    private final JdbcTemplate jdbc = new JdbcTemplate(database);
    private final Inbox inbox = new Inbox(JdbcClient.create(database), Tables.DEFAULT);
    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    DataSourceTransactionManagerAutoConfiguration.class,
                    KafkaAutoConfiguration.class,
                    JdbcOutboxAutoConfiguration.class,
                    ListenersAutoConfiguration.class))
            .withBean(DataSource.class, () -> database)
            .withPropertyValues(
                    "spring.kafka.bootstrap-servers=localhost:1", "spring.kafka.listener.auto-startup=false");

    @BeforeEach
    void createSchema() {
        jdbc.execute("DROP SCHEMA IF EXISTS own CASCADE; CREATE SCHEMA own");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "body text",
                "consumer text, message_id text",
                "consumer text, message_id text UNIQUE",
                "consumer text, message_id text, UNIQUE (consumer, message_id, received_at)"
            })
    void aTableOfTheApplicationIsLeftAlone(String columns) {
        jdbc.execute("CREATE TABLE inbox_message (received_at timestamptz, %s)".formatted(columns));
        jdbc.execute("INSERT INTO inbox_message VALUES ('2020-01-01')");
        var before = jdbc.queryForList("TABLE inbox_message");

        assertRefused(application, "The table inbox_message is not the one of");
        assertRefused(application.withPropertyValues("highwater.schema.mode=validate"), "inbox_message is not the one");
        application.withPropertyValues("highwater.schema.tables.inbox=handled").run(context -> {
            assertThat(context.getBean(Inbox.class).acceptAll("desk", List.of(NORTH)))
                    .hasSize(1);
            context.getBean(CleanupJob.class).run();
        });
        application
                .withPropertyValues("highwater.schema.mode=none")
                .run(context -> context.getBean(CleanupJob.class).run());

        assertThat(jdbc.queryForList("TABLE inbox_message")).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"PRIMARY KEY (consumer, message_id)", "id serial PRIMARY KEY, UNIQUE (message_id, consumer)"})
    void anInboxThatWasMadeByHandNeedsOnlyItsKey(String key) {
        jdbc.execute(
                "CREATE TABLE inbox_message (consumer text, message_id text, received_at timestamptz DEFAULT now(), %s)"
                        .formatted(key));
        jdbc.execute("INSERT INTO inbox_message VALUES ('desk', 'old', '2020-01-01')");

        for (var mode : List.of("migrate", "validate", "none")) {
            application.withPropertyValues("highwater.schema.mode=" + mode).run(context -> {
                context.getBean(Inbox.class).acceptAll("desk", List.of(NORTH));
                context.getBean(CleanupJob.class).run();
            });
        }

        assertThat(jdbc.queryForList("SELECT message_id FROM inbox_message", String.class))
                .containsExactly(NORTH.id());
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "integer", "varchar(4)", "varchar(256) DEFAULT '7'", "jsonb NOT NULL DEFAULT '7'"})
    @ExtendWith(OutputCaptureExtension.class)
    void aColumnSourceOfTheApplicationIsLeftAlone(String definition, CapturedOutput log) {
        new ResourceDatabasePopulator(
                        new ClassPathResource(Inbox.SCHEMA.scripts().getFirst()))
                .execute(database);
        jdbc.execute("ALTER TABLE inbox_message ADD source " + definition);
        jdbc.execute("INSERT INTO inbox_message (consumer, message_id, source) VALUES ('desk', '1', '7')");
        var second = new Identity("/north", "2");

        new Schemas(database).migrate(Inbox.SCHEMA);

        assertThat(inbox.acceptAll("desk", List.of(NORTH, second))).containsExactly(second);
        assertThat(inbox.acceptAll("desk", List.of(NORTH, second))).isEmpty();
        assertThat(jdbc.queryForList("SELECT coalesce(source::text, '7') FROM inbox_message", String.class))
                .containsExactly("7", "7");
        assertThat(log).containsOnlyOnce("only ids tell messages apart");
    }

    @Test
    void anUnrelatedTableOfTheSameNameIsNotWrittenTo() {
        jdbc.execute("CREATE TABLE inbox_message (subject text)");

        assertThatThrownBy(() -> inbox.acceptAll("desk", List.of(NORTH))).hasMessageContaining("is not the one of");
    }

    @Test
    void releasedAndCurrentInstancesKnowEachOthersMessages() {
        new ResourceDatabasePopulator(
                        new ClassPathResource(Inbox.SCHEMA.scripts().getFirst()))
                .execute(database);
        var released = "INSERT INTO inbox_message (consumer, message_id) VALUES ('desk', ?) ON CONFLICT DO NOTHING";
        var second = new Identity("/north", "2");
        var third = new Identity("/north", "3");
        jdbc.update(released, NORTH.id());
        jdbc.update(released, second.id());

        new Schemas(database).migrate(Inbox.SCHEMA);

        assertThat(inbox.acceptAll("desk", List.of(NORTH, second, third))).containsExactly(third);
        assertThat(jdbc.update(released, third.id())).isZero();
    }

    @Test
    void aMessageIsKnownAfterAnotherWithItsIdIsForgotten() {
        new Schemas(database).migrate(Inbox.SCHEMA);
        inbox.acceptAll("desk", List.of(NORTH));
        inbox.acceptAll("desk", List.of(SOUTH));

        jdbc.update("DELETE FROM inbox_message WHERE source = '/north'");

        assertThat(inbox.acceptAll("desk", List.of(SOUTH, NORTH))).containsExactly(NORTH);
    }

    @Test
    void eachMessageIsAcceptedOnceWhateverItsNames() {
        new Schemas(database).migrate(Inbox.SCHEMA);
        var names = List.of("", "a", "a\0", "x".repeat(30_000), "x".repeat(30_001));
        var random = new Random(1);
        for (var group : names) {
            var handled = new HashSet<Identity>();
            for (var poll = 0; poll < 5; poll++) {
                var batch = Stream.generate(
                                () -> new Identity(names.get(random.nextInt(names.size())), "id" + random.nextInt(3)))
                        .limit(6)
                        .toList();

                assertThat(inbox.acceptAll(group, batch))
                        .hasSameElementsAs(batch.stream().filter(handled::add).toList());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Typed.class, Plain.class, ByPattern.class, ByPartition.class})
    void aSecondListenerOfTheGroupIsRefusedOnTheSameTopic(Class<?> second) {
        var both = application
                .withBean(Receiver.class, () -> new NoteReceiver("desk", "loans", Reminder.class, _ -> {}))
                .withBean(second);

        assertRefused(
                both.withPropertyValues("spring.kafka.consumer.group-id=desk", "topic=loans", AUTO_STARTUP),
                "Two listeners of the group desk read loans");
        both.withPropertyValues("spring.kafka.consumer.group-id=desk", "topic=fees")
                .run(context -> assertThat(context).hasNotFailed());
        both.withPropertyValues("spring.kafka.consumer.group-id=audit", "topic=loans")
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void aListenerThatIsSwitchedOffCannotStartBesideTheOther() {
        application
                .withBean(Typed.class)
                .withBean(Plain.class)
                .withPropertyValues("spring.kafka.consumer.group-id=desk", "topic=notes")
                .run(context -> {
                    var isTyped = context.getBean(KafkaListenerEndpointRegistry.class).getListenerContainers().stream()
                            .collect(Collectors.toMap(TypedContainer.class::isInstance, Function.identity()));
                    isTyped.get(false).start();

                    assertThatThrownBy(isTyped.get(true)::start).hasMessageContaining("group desk read notes");
                });
    }

    @Test
    void twoMethodsForTheSameTypesAreRefused() {
        assertRefused(
                application
                        .withBean(Typed.class)
                        .withBean(SwitchedOn.class)
                        .withPropertyValues("spring.kafka.consumer.group-id=desk", "topic=loans", AUTO_STARTUP),
                "Two listeners of the group desk read notes");
    }

    @Test
    void aListenerThatCouldNotTellItsEventsIsRefused() {
        assertRefused(
                application.withBean(Receiver.class, () -> new NoteReceiver("desk", "loans", LoanEvent.class, _ -> {})),
                "seal it");
    }

    @Test
    void theTransactionManagerOfAnotherDatabaseIsRefused() {
        var other = new DriverManagerDataSource(TestDatabase.jdbcUrl("orders"), "orders", "orders");

        assertRefused(
                application
                        .withBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(other))
                        .withBean(Typed.class)
                        .withPropertyValues("spring.kafka.consumer.group-id=desk", "topic=loans"),
                "is not that of the primary data source");
    }

    private static void assertRefused(ApplicationContextRunner application, String sentence) {
        application.run(context -> assertThat(NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure()))
                .isInstanceOf(SetupException.class)
                .hasMessageContaining(sentence));
    }

    @MessageType("Note.v1")
    record Note() {}

    @MessageType("Reminder.v1")
    record Reminder() {}

    @Externalized(topic = "loans")
    interface LoanEvent {}

    static class Typed {
        @KafkaListener(topics = {"notes", "${topic}"})
        void on(Note note) {}
    }

    static class SwitchedOn {
        @KafkaListener(topics = "notes", autoStartup = "true")
        void on(Note note) {}
    }

    static class Plain {
        @KafkaListener(topics = "${topic}")
        void on(String note) {}
    }

    static class ByPattern {
        @KafkaListener(topicPattern = "${topic}.*")
        void on(Note note) {}
    }

    static class ByPartition {
        @KafkaListener(topicPartitions = @TopicPartition(topic = "${topic}", partitions = "0"))
        void on(Note note) {}
    }
}
