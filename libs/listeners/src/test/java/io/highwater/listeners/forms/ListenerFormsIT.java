package io.highwater.listeners.forms;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.highwater.listeners.ListenersAutoConfiguration;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.boot.JdbcOutboxAutoConfiguration;
import io.highwater.outbox.schema.SetupException;
import io.highwater.testing.TestBroker;
import io.highwater.testing.TestDatabase;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.adapter.RecordFilterStrategy;
import org.springframework.util.ClassUtils;

/// Tests every way to write a `@KafkaListener` that spring-kafka offers, each in its own application. The handler fails
/// once. Either each message takes effect once, or the startup fails.
@Tag("full")
@ExtendWith(OutputCaptureExtension.class)
class ListenerFormsIT {
    private static final Map<String, Object> CLIENT = Map.of("bootstrap.servers", TestBroker.bootstrapServers());
    private static final HikariDataSource DATABASE = new HikariDataSource();
    private static final JdbcTemplate JDBC = new JdbcTemplate(DATABASE);
    private static final Admin ADMIN = Admin.create(CLIENT);
    private static final KafkaProducer<String, String> PRODUCER =
            new KafkaProducer<>(CLIENT, new StringSerializer(), new StringSerializer());

    private final String name = "visits-" + UUID.randomUUID();

    @BeforeAll
    static void connect() {
        TestDatabase.create("forms");
        DATABASE.setJdbcUrl(TestDatabase.jdbcUrl("forms"));
        DATABASE.setUsername("forms");
        DATABASE.setPassword("forms");
        JDBC.execute("CREATE TABLE form_effect (id serial, form text, effect text)");
    }

    @AfterAll
    static void disconnect() {
        PRODUCER.close();
        ADMIN.close();
        DATABASE.close();
    }

    static Stream<Named<Class<?>>> forms() {
        // The profile that compiles the Kotlin forms also names their class.
        var kotlin = Stream.ofNullable(System.getProperty("kotlin.forms"))
                .map(name -> ClassUtils.resolveClassName(name, null));
        return Stream.concat(
                        Stream.of(ParameterForms.class, ResultForms.class, AttributeForms.class, BeanForms.class),
                        kotlin)
                .flatMap(group -> Stream.of(group.getDeclaredClasses()))
                .filter(form -> !Modifier.isAbstract(form.getModifiers()))
                .sorted(Comparator.comparing(Class::getName))
                .map(form -> Named.of(form.getSimpleName(), form));
    }

    private static Row rowOf(Class<?> form) {
        return Objects.requireNonNullElseGet(
                form.getAnnotation(Row.class), () -> AnnotationUtils.synthesizeAnnotation(Row.class));
    }

    @ParameterizedTest
    @MethodSource("forms")
    void aMessageTakesEffectOnceOrTheStartIsRefused(Class<?> form, CapturedOutput log) throws Exception {
        var row = rowOf(form);
        var application = application(form).withPropertyValues(row.properties());
        if (!row.refusal().isEmpty()) {
            application.run(
                    context -> assertThat(NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure()))
                            .isInstanceOf(SetupException.class)
                            .hasMessageContaining(row.refusal())
                            .hasMessageFindingMatch("\\.(on|other)\\("));
            return;
        }
        ADMIN.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
        sendVisit("ann");
        application.run(context -> {
            var listener = context.getBean(Form.class).target();
            var expected = new ArrayList<>(listener.effectsOfAnn());

            awaitEffects(expected);
            sendVisit("ann");
            send("door", "DoorOpened.v1", "{\"door\":7}");
            sendVisit("bob");

            expected.addAll(listener.effectsBeforeBob());
            expected.add("bob");
            awaitEffects(expected);
            listener.verify();
        });
        assertThat(committed(name)).isEqualTo(4);
        assertThat(log).contains(row.warning());
    }

    @Test
    void aListIsOneCallAndOnlyItsFailingMessageBecomesADeadLetter() throws Exception {
        ADMIN.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
        for (var patient : List.of("ann", "unknown", "ann", "bob")) {
            sendVisit(patient);
        }

        application(ListOfKnownPatients.class)
                .withPropertyValues("highwater.listener.attempts=1")
                .run(context -> {
                    awaitEffects(List.of("ann", "bob"));
                    assertThat(context.getBean(Form.class).notes)
                            .containsExactly("ann unknown bob", "ann", "unknown", "bob");
                });

        assertThat(deadLetterCount()).isOne();
    }

    @Test
    void aListenerOfAPatternGetsADeadLetterTopicAndSkipsIt() throws Exception {
        ADMIN.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
        sendVisit("ann");

        application(FailingPattern.class)
                .withPropertyValues(
                        "highwater.listener.attempts=1", "spring.kafka.consumer.properties.metadata.max.age.ms=100")
                .run(context -> {
                    await().atMost(Duration.ofSeconds(30)).until(() -> committed(name + "-dlt") > 0);
                    assertThat(context.getBean(Form.class).notes).containsOnly(name);
                });

        var deadLetters = new ConfigResource(ConfigResource.Type.TOPIC, name + "-dlt");
        var settings = ADMIN.describeConfigs(List.of(deadLetters)).all().get().get(deadLetters);
        assertThat(settings.get("retention.ms").value()).isEqualTo("-1");
    }

    @Test
    void aFilterOfMessagesCanDiscardRecordsThatHaveNone() throws Exception {
        ADMIN.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
        PRODUCER.send(new ProducerRecord<>(name, "key", null)).get();
        send("next", "Visit.v2", "{}");
        send("broken", "Visit.v1", "{");
        sendVisit("bob");

        application(FilterOfForeignRecords.class).run(context -> awaitEffects(List.of("bob")));

        assertThat(deadLetterCount()).as("only the broken record").isOne();
    }

    @Test
    void aCheckedExceptionOfAFilterFailsOnlyItsRecord() throws Exception {
        ADMIN.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
        for (var patient : List.of("ann", "unknown", "bob")) {
            sendVisit(patient);
        }

        application(FilterWithCheckedException.class)
                .withPropertyValues("highwater.listener.attempts=1")
                .run(context -> awaitEffects(List.of("ann", "bob")));

        assertThat(deadLetterCount()).isOne();
    }

    @Test
    void aTombstoneThatAFilterCannotReadIsNotRetried() throws Exception {
        ADMIN.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
        PRODUCER.send(new ProducerRecord<>(name, "key", null)).get();
        sendVisit("bob");

        application(FilterWithCheckedException.class)
                .withPropertyValues("highwater.listener.attempts=1000")
                .run(context -> awaitEffects(List.of("bob")));

        assertThat(deadLetterCount()).isOne();
    }

    @Test
    void aFilterCannotDiscardAMalformedMessage() throws Exception {
        ADMIN.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
        send("ann", "Visit.v1", "{\"patient\":");
        sendVisit("bob");

        application(FilterOfVisits.class).run(context -> awaitEffects(List.of("bob")));

        assertThat(deadLetterCount()).isOne();
    }

    @Test
    void aFilterThatFailsWithinAPollIsNotAskedAgainAboutEarlierRecords() throws Exception {
        ADMIN.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
        sendVisit("ann");
        sendVisit("bob");

        application(FilterOfRepetitions.class).run(context -> awaitEffects(List.of("ann", "bob")));
    }

    /// A listener that accepts lists, so that its filter gets even the first poll as a whole.
    abstract static class Filtered extends Form {
        @KafkaListener(topics = TOPIC, filter = "filter")
        void on(List<Visit> visits) {
            visits.forEach(visit -> write(visit.patient()));
        }
    }

    static class FilterOfRepetitions extends Filtered {
        @Bean
        static RecordFilterStrategy<String, Visit> filter() {
            var seen = new HashSet<Long>();
            var hasFailed = new AtomicBoolean();
            return record -> {
                if (record.offset() == 1 && !hasFailed.getAndSet(true)) {
                    throw new IllegalStateException("the cache does not answer");
                }
                return !seen.add(record.offset());
            };
        }
    }

    static class FilterOfVisits extends Filtered {
        @Bean
        static RecordFilterStrategy<String, Object> filter() {
            return record -> !(record.value() instanceof Visit);
        }
    }

    static class FilterOfForeignRecords extends Filtered {
        @Bean
        static RecordFilterStrategy<String, Visit> filter() {
            return record -> record.value() == null
                    || new String(record.headers().lastHeader("ce_type").value(), UTF_8).endsWith(".v2")
                    || record.value().patient().isEmpty();
        }
    }

    static class FilterWithCheckedException extends Filtered {
        @Bean
        static RecordFilterStrategy<String, Visit> filter() {
            return record -> record.value().patient().equals("unknown") && throwUndeclared(new IOException("unknown"));
        }

        /// Throws a checked exception without declaring it, as Kotlin and Lombok do.
        @SuppressWarnings("unchecked")
        private static <E extends Exception> boolean throwUndeclared(Exception failure) throws E {
            throw (E) failure;
        }
    }

    static class FailingPattern extends Form {
        @KafkaListener(topicPattern = TOPIC + ".*")
        void on(Visit visit, Envelope envelope) {
            notes.add(envelope.topic());
            throw new IllegalStateException("no such patient");
        }
    }

    static class ListOfKnownPatients extends Form {
        @KafkaListener(topics = TOPIC)
        void on(List<Visit> visits) {
            var patients = visits.stream().map(Visit::patient).toList();
            notes.add(String.join(" ", patients));
            patients.forEach(this::write);
            assertThat(patients).doesNotContain("unknown");
        }
    }

    private ApplicationContextRunner application(Class<?> form) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        PropertyPlaceholderAutoConfiguration.class,
                        DataSourceTransactionManagerAutoConfiguration.class,
                        KafkaAutoConfiguration.class,
                        JdbcOutboxAutoConfiguration.class,
                        ListenersAutoConfiguration.class))
                .withBean(DataSource.class, () -> DATABASE, definition -> definition.setDestroyMethodName(""))
                .withBean(JdbcTemplate.class, () -> JDBC)
                .withUserConfiguration(form)
                .withPropertyValues(
                        "name=" + name,
                        "highwater.topics.partitions=1",
                        "spring.kafka.bootstrap-servers=" + TestBroker.bootstrapServers(),
                        "spring.kafka.consumer.group-id=" + name,
                        "spring.kafka.consumer.auto-offset-reset=earliest",
                        "spring.kafka.consumer.fetch-max-wait=20ms");
    }

    private void sendVisit(String patient) throws Exception {
        send(patient, "Visit.v1", "{\"patient\":\"%s\",\"room\":1}".formatted(patient));
    }

    private void send(String id, String type, String json) throws Exception {
        var record = new ProducerRecord<>(name, "key", json);
        record.headers().add("ce_id", id.getBytes(UTF_8)).add("ce_type", type.getBytes(UTF_8));
        PRODUCER.send(record).get();
    }

    private void awaitEffects(List<String> expected) {
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(10))
                .untilAsserted(() -> assertThat(JDBC.queryForList(
                                "SELECT effect FROM form_effect WHERE form = ? ORDER BY id", String.class, name))
                        .isEqualTo(expected));
    }

    private long deadLetterCount() throws Exception {
        var deadLetters = new TopicPartition(name + "-dlt", 0);
        var end = ADMIN.listOffsets(Map.of(deadLetters, OffsetSpec.latest()));
        return end.partitionResult(deadLetters).get().offset();
    }

    /// Returns the committed offset of the topic's only partition, or -1 if there is none.
    private long committed(String topic) throws Exception {
        var offset = ADMIN.listConsumerGroupOffsets(name)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(new TopicPartition(topic, 0));
        return offset == null ? -1 : offset.offset();
    }
}
