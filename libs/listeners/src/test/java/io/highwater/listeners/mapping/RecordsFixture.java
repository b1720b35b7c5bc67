package io.highwater.listeners.mapping;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.highwater.listeners.ListenersAutoConfiguration;
import io.highwater.listeners.redrive.TestOperator;
import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.boot.JdbcOutboxAutoConfiguration;
import io.highwater.testing.TestBroker;
import io.highwater.testing.TestDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.kafka.support.KafkaHeaders;

/// Runs listeners as small applications, on a topic of one partition that only this test has.
public abstract class RecordsFixture {
    protected static final String TOPIC = "${name}";
    protected static final Map<String, Object> CLIENT = Map.of("bootstrap.servers", TestBroker.bootstrapServers());

    /// The timestamp of all records, so that ids cannot differ merely because of the clock.
    private static final long TIMESTAMP = System.currentTimeMillis();

    /// The name of both the topic and the group.
    protected final String name = "foreign-" + UUID.randomUUID();

    final Effects effects = new Effects(new CopyOnWriteArrayList<>());

    @AutoClose
    protected final Admin admin = Admin.create(CLIENT);

    @AutoClose
    final KafkaProducer<byte[], byte[]> producer =
            new KafkaProducer<>(CLIENT, new ByteArraySerializer(), new ByteArraySerializer());

    record Effects(List<String> committed) {}

    public abstract static class Listener {
        @Autowired
        private Effects effects;

        protected void note(Object effect) {
            AfterCommit.run(() -> effects.committed().add(String.valueOf(effect)));
        }
    }

    @BeforeEach
    void createTopic() throws Exception {
        admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
    }

    protected ApplicationContextRunner application(Class<?>... listeners) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        PropertyPlaceholderAutoConfiguration.class,
                        DataSourceTransactionManagerAutoConfiguration.class,
                        KafkaAutoConfiguration.class,
                        JdbcOutboxAutoConfiguration.class,
                        ListenersAutoConfiguration.class))
                .withBean(DataSource.class, RecordsFixture::database)
                .withBean(Effects.class, () -> effects)
                .withUserConfiguration(listeners)
                .withPropertyValues(
                        "name=" + name,
                        "highwater.topics.partitions=1",
                        "highwater.listener.attempts=1",
                        "highwater.listener.negotiate-protocol=true",
                        "spring.kafka.bootstrap-servers=" + TestBroker.bootstrapServers(),
                        "spring.kafka.consumer.group-id=" + name,
                        "spring.kafka.consumer.fetch-max-wait=20ms");
    }

    private static DataSource database() {
        TestDatabase.create("foreign");
        var database = new HikariDataSource();
        database.setJdbcUrl(TestDatabase.jdbcUrl("foreign"));
        database.setUsername("foreign");
        database.setPassword("foreign");
        database.setMinimumIdle(1);
        return database;
    }

    /// Runs the listener until it has had these effects. The last record that was sent must have one.
    void assertEffects(Class<?> listener, String... expected) {
        application(listener).run(_ -> awaitEffects(expected));
    }

    protected void awaitEffects(String... expected) {
        awaitThat(() -> assertThat(effects.committed()).containsExactly(expected));
    }

    protected static void awaitThat(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(20))
                .untilAsserted(assertion);
    }

    /// @param value the value, with `'` in place of each `"`
    /// @param headers alternating names and values
    protected void send(String key, String value, String... headers) {
        var record = record(key, value == null ? null : value.replace('\'', '"').getBytes(UTF_8));
        for (var index = 0; index < headers.length; index += 2) {
            record.headers().add(headers[index], headers[index + 1].getBytes(UTF_8));
        }
        send(record);
    }

    ProducerRecord<byte[], byte[]> record(String key, byte[] value) {
        return new ProducerRecord<>(name, 0, TIMESTAMP, key == null ? null : key.getBytes(UTF_8), value);
    }

    protected void send(ProducerRecord<byte[], byte[]> record) {
        var sent = producer.send(record);
        producer.flush();
        assertThat(sent).succeedsWithin(Duration.ofSeconds(30));
    }

    /// Waits for `count` dead letters, and fails if there are more.
    protected List<ConsumerRecord<byte[], byte[]>> deadLetters(int count) {
        var letters = new ArrayList<ConsumerRecord<byte[], byte[]>>();
        try (var consumer = new KafkaConsumer<>(CLIENT, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            var partition = List.of(new TopicPartition(name + "-dlt", 0));
            consumer.assign(partition);
            consumer.seekToBeginning(partition);
            awaitThat(() -> {
                if (consumer.position(partition.getFirst())
                        < consumer.endOffsets(partition).get(partition.getFirst())) {
                    consumer.poll(Duration.ofSeconds(5)).forEach(letters::add);
                }
                assertThat(letters.stream().map(RecordsFixture::reasonOf)).hasSize(count);
            });
        }
        return letters;
    }

    /// @param reasons a substring of each dead letter's reason
    void assertDeadLetters(String... reasons) {
        assertThat(deadLetters(reasons.length))
                .zipSatisfy(
                        List.of(reasons),
                        (letter, reason) -> assertThat(reasonOf(letter)).contains(reason));
    }

    private static String reasonOf(ConsumerRecord<?, ?> letter) {
        return new String(
                letter.headers().lastHeader(KafkaHeaders.DLT_EXCEPTION_MESSAGE).value(), UTF_8);
    }

    void redrive() throws Exception {
        try (var operator = new TestOperator(TestBroker.bootstrapServers(), name)) {
            operator.redrive();
        }
    }
}
