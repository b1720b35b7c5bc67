package io.highwater.examples.reminders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.examples.reminders.Appointments.ReminderDue;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.Schedule;
import io.highwater.testing.Postgres;
import io.highwater.testing.TestDatabase;
import io.highwater.testkit.EmbeddedBroker;
import io.highwater.testkit.HighwaterTest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/// Measures the cost of a million waiting messages. An empty and a full database alternate in one JVM, each with the
/// test kit's relay. Lateness is measured at a `read_committed` consumer. Runs only when selected by name.
@HighwaterTest(
        topics = {"empty", "million", "agendas"},
        partitions = 1)
class SchedulingBenchmark {
    private static final int WARM_UP_ROUNDS = 2;
    private static final int ROUNDS = 7;
    private static final int CALLS = 3_000;

    /// Inserts copies of one real row, with random names and due times, as in a calendar.
    private static final String FILL = """
        INSERT INTO outbox_scheduled_message (name, due_at, id, source, topic, message_key, type, subject, payload)
        SELECT gen_random_uuid(), now() + (1 + random() * 365) * interval '1 day', gen_random_uuid(), source, topic,
            message_key, type, subject, payload
        FROM outbox_scheduled_message, generate_series(2, 1000000) WHERE state = 'WAITING'\
        """;

    /// The results of all rounds, by metric and database.
    private final Map<String, List<Double>> figures = new TreeMap<>();

    @Test
    void aMillionWaitingMessages(EmbeddedBroker broker) {
        try (var empty = new Instance("empty", broker);
                var million = new Instance("million", broker)) {
            million.schedule(
                    Instant.now().plus(Duration.ofDays(1)), UUID.randomUUID().toString());
            assertThat(million.jdbc.sql(FILL).update()).isEqualTo(999_999);
            million.jdbc.sql("VACUUM ANALYZE outbox_scheduled_message").update();
            for (var round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++) {
                if (round == WARM_UP_ROUNDS) {
                    figures.clear();
                }
                measure(round % 2 == 0 ? List.of(empty, million) : List.of(million, empty));
            }
        }
        figures.forEach((measure, values) -> {
            var sorted = values.stream().sorted().toList();
            System.out.printf(
                    Locale.ROOT,
                    "%-60s %6.0f (%.0f to %.0f)%n",
                    measure,
                    sorted.get(sorted.size() / 2),
                    sorted.getFirst(),
                    sorted.getLast());
        });
    }

    private static void measure(List<Instance> instances) {
        var now = Instant.now();
        var names =
                Stream.generate(() -> UUID.randomUUID().toString()).limit(CALLS).toList();
        time("append", instances, (it, _) -> it.outbox.append(it.messageFor(now)));
        instances.forEach(it -> it.latenessMs(CALLS));
        time("append with a schedule", instances, (it, i) -> it.schedule(now.plus(Duration.ofDays(30)), names.get(i)));
        time("cancel", instances, (it, i) -> it.outbox.cancel(names.get(i)));
        instances.forEach(it -> it.measureLateness("100 a second", 500, Duration.ofSeconds(5)));
        instances.forEach(it -> it.measureLateness("10,000 in one second", 10_000, Duration.ofSeconds(1)));
    }

    /// Times each call in its own transaction. The instances alternate, so that noise affects them equally.
    private static void time(String call, List<Instance> instances, BiConsumer<Instance, Integer> work) {
        var durationsUs = new HashMap<Instance, List<Double>>();
        for (var i = 0; i < CALLS; i++) {
            var number = i;
            for (var instance : instances) {
                var beganNs = System.nanoTime();
                instance.transactions.executeWithoutResult(_ -> work.accept(instance, number));
                durationsUs.computeIfAbsent(instance, _ -> new ArrayList<>()).add((System.nanoTime() - beganNs) / 1e3);
            }
        }
        durationsUs.forEach((instance, values) -> instance.note(call + ", median in us", values, 0.5));
    }

    /// An application with its own database, relay and topic, which share one name.
    private final class Instance implements AutoCloseable {
        private final String name;
        private final ConfigurableApplicationContext context;
        private final Outbox outbox;
        private final JdbcClient jdbc;
        private final TransactionTemplate transactions;
        private final KafkaConsumer<String, String> consumer;

        Instance(String name, EmbeddedBroker broker) {
            this.name = name;
            TestDatabase.create(name);
            context = SpringApplication.run(
                    RemindersApplication.class,
                    "--spring.datasource.url=" + TestDatabase.jdbcUrl(name),
                    "--spring.datasource.username=" + name,
                    "--spring.datasource.password=" + name);
            outbox = context.getBean(Outbox.class);
            jdbc = context.getBean(JdbcClient.class);
            transactions = context.getBean(TransactionTemplate.class);
            broker.startRelay(TestDatabase.jdbcUrl(name), Postgres.SUPERUSER, Postgres.SUPERUSER);
            consumer = new KafkaConsumer<>(
                    Map.of(
                            "bootstrap.servers", broker.bootstrapServers(),
                            "isolation.level", "read_committed",
                            "auto.offset.reset", "earliest"),
                    new StringDeserializer(),
                    new StringDeserializer());
            consumer.assign(List.of(new TopicPartition(name, 0)));
        }

        private void measureLateness(String load, int count, Duration span) {
            var first = Instant.now().plusSeconds(1).plusMillis(count);
            transactions.executeWithoutResult(_ -> {
                for (var i = 0; i < count; i++) {
                    schedule(
                            first.plus(span.multipliedBy(i).dividedBy(count)),
                            UUID.randomUUID().toString());
                }
            });
            assertThat(Instant.now()).as("all were scheduled in time").isBefore(first);

            note(load + ", p99 at the consumer in ms", latenessMs(count), 0.99);
            var inOutbox =
                    jdbc.sql("""
                SELECT extract(epoch FROM created_at) * 1000 - message_key::bigint FROM outbox_event
                WHERE created_at >= ?::timestamptz\
                """).param(first.toString()).query(Double.class).list();
            note(load + ", p99 in the outbox in ms", inOutbox, 0.99);
        }

        void schedule(Instant time, String scheduleName) {
            transactions.executeWithoutResult(
                    _ -> outbox.append(messageFor(time), Schedule.at(time).withName(scheduleName)));
        }

        /// Returns a message whose key is its due time.
        private OutboxMessage messageFor(Instant time) {
            return OutboxMessage.of(name, String.valueOf(time.toEpochMilli()), new ReminderDue("dentist", time));
        }

        private List<Double> latenessMs(int count) {
            var lateness = new ArrayList<Double>();
            await().pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> {
                        var records = consumer.poll(Duration.ofMillis(100));
                        double nowMs = System.currentTimeMillis();
                        records.forEach(record -> lateness.add(nowMs - Long.parseLong(record.key())));
                        return lateness.size() == count;
                    });
            return lateness;
        }

        private void note(String measure, List<Double> values, double quantile) {
            figures.computeIfAbsent(measure + ": " + name, _ -> new ArrayList<>())
                    .add(values.stream().sorted().toList().get((int) (values.size() * quantile)));
        }

        @Override
        public void close() {
            consumer.close();
            context.close();
        }
    }
}
