package io.highwater.listeners.readmodel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.listeners.mapping.RecordsFixture;
import io.highwater.outbox.consume.ReadModels;
import io.highwater.outbox.consume.ReplayRequest;
import io.highwater.outbox.housekeeping.CleanupJob;
import io.highwater.testing.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AutoClose;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.util.Assert;
import tools.jackson.databind.json.JsonMapper;

/// Sends numbered entries for [Accounts], and knows what they add up to.
abstract class AccountsFixture extends RecordsFixture {
    static final ReplayRequest REQUEST = new ReplayRequest("olga", "a new column");
    static final ReplayRequest ACCEPTING = new ReplayRequest("olga", "the rest will do", true);

    final JdbcClient jdbc = JdbcClient.create(database());

    /// The timestamp of the next entries.
    Instant sentAt = Instant.now().minus(Duration.ofDays(2));

    int partitions = 1;
    int sent;

    @AutoClose
    private Producer<byte[], byte[]> entries = producer();

    private static Producer<byte[], byte[]> producer() {
        return new KafkaProducer<>(CLIENT, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /// Replaces the producer, whose sequence numbers belong to a deleted topic.
    void newProducer() {
        entries.close();
        entries = producer();
    }

    private static DataSource database() {
        TestDatabase.create("foreign");
        return new DriverManagerDataSource(TestDatabase.jdbcUrl("foreign"), "foreign", "foreign");
    }

    void usePartitions(int count) throws Exception {
        admin.createPartitions(Map.of(name, NewPartitions.increaseTo(count)))
                .all()
                .get();
        partitions = count;
    }

    /// Sends the entries that follow the last, numbered from 1, to twelve accounts in turn.
    void sendEntries(int count) {
        for (var end = sent + count; sent < end; ) {
            var entry = entry(++sent);
            var record = new ProducerRecord<>(
                    name,
                    sent % 12 % partitions,
                    sentAt.toEpochMilli(),
                    entry.account().getBytes(UTF_8),
                    JsonMapper.shared().writeValueAsBytes(entry));
            record.headers()
                    .add("ce_id", new UUID(name.hashCode(), sent).toString().getBytes(UTF_8))
                    .add("ce_type", "Entry.v1".getBytes(UTF_8))
                    .add("ce_source", "/desk".getBytes(UTF_8));
            var _ = entries.send(record);
        }
        entries.flush();
    }

    private static Accounts.Entry entry(int number) {
        return new Accounts.Entry("account " + number % 12, number);
    }

    Map<String, Long> table() {
        var digests = new HashMap<String, Long>();
        jdbc.sql("SELECT name, digest FROM account WHERE model = ?").param(name).query(row -> {
            digests.put(row.getString(1), row.getLong(2));
        });
        return digests;
    }

    /// Returns the table that the selected entries give from scratch.
    Map<String, Long> tableOf(IntPredicate isCounted) {
        var digests = new HashMap<String, Long>();
        IntStream.rangeClosed(1, sent)
                .filter(isCounted)
                .forEach(number -> digests.merge(
                        entry(number).account(), (long) number, (before, _) -> Accounts.digest(before, number)));
        return digests;
    }

    void awaitTableOf(IntPredicate isCounted) {
        awaitThat(() -> assertThat(table()).isEqualTo(tableOf(isCounted)));
    }

    void awaitWholeTable() {
        awaitTableOf(_ -> true);
    }

    void awaitCaughtUp(ApplicationContext context) {
        awaitThat(() ->
                assertThat(context.getBean(ReadModels.class).hasCaughtUp(name)).isTrue());
    }

    void assertEachAnnouncedOnce() {
        assertThat(jdbc.sql("SELECT subject::int FROM outbox_event WHERE topic = ? ORDER BY 1")
                        .param(name + "-announced")
                        .query(Integer.class)
                        .list())
                .isEqualTo(IntStream.rangeClosed(1, sent).boxed().toList());
    }

    long resets() {
        return jdbc.sql("SELECT count(*) FROM account_reset WHERE model = ?")
                .param(name)
                .query(Long.class)
                .single();
    }

    void deleteBefore(long offset) throws Exception {
        admin.deleteRecords(Map.of(new TopicPartition(name, 0), RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
    }

    /// Lets 15 days pass for the group's inbox rows, and has the clean-up delete them.
    void expireInbox(ApplicationContext context) {
        jdbc.sql("UPDATE inbox_message SET received_at = received_at - interval '15 days' WHERE consumer = ?")
                .param(name)
                .update();
        // The application's own run of the clean-up may hold some rows meanwhile.
        await().atMost(Duration.ofMinutes(5)).pollDelay(Duration.ZERO).untilAsserted(() -> {
            context.getBean(CleanupJob.class).run();
            assertThat(jdbc.sql("SELECT count(*) FROM inbox_message WHERE consumer = ?")
                            .param(name)
                            .query(Integer.class)
                            .single())
                    .isZero();
        });
    }

    static MessageListenerContainer listener(ApplicationContext context) {
        return context.getBean(KafkaListenerEndpointRegistry.class).getListenerContainer("accounts");
    }

    static Health health(ApplicationContext context) {
        return context.getBean("listenersHealthIndicator", HealthIndicator.class)
                .health();
    }

    /// Returns a hook for which these entries fail.
    static IntConsumer failing(Integer... numbers) {
        return number -> Assert.state(!List.of(numbers).contains(number), "not now");
    }
}
