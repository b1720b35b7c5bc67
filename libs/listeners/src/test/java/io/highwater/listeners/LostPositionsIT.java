package io.highwater.listeners;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.listeners.internal.position.LostRecordsReporter;
import io.highwater.listeners.internal.position.PositionTable;
import io.highwater.listeners.internal.position.PositionTracker;
import io.highwater.listeners.internal.position.ResetPolicy;
import io.highwater.listeners.internal.position.TopicIds;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.testing.TestBroker;
import io.highwater.testing.TestDatabase;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.kafka.listener.ConsumerAwareRebalanceListener;

@Tag("full")
class LostPositionsIT extends ListenerFixture {
    private static final Map<String, String> CLASSIC = Map.of("group.protocol", "classic");

    @Autowired
    private LostRecordsHealthIndicator health;

    @Autowired
    private JdbcClient jdbc;

    @ParameterizedTest
    @CsvSource({"classic, earliest, 3", "consumer, earliest, 3", "consumer, latest, 4", "classic, by_duration:P1D, 3"})
    @ExtendWith(OutputCaptureExtension.class)
    void recordsThatWereDeletedUnreadAreReported(String protocol, String policy, int next, CapturedOutput log)
            throws Exception {
        send(0, "read", "gone", "gone", "kept");
        commit(new OffsetAndMetadata(1));
        deleteBefore(3);

        member(Map.of("group.protocol", protocol, "auto.offset.reset", policy)).start();

        assertLoss("deleted", 1, next - 1);
        awaitThat(() -> {
            send(0, "later");
            return handled.contains("later");
        });
        assertThat(handled.getFirst()).isEqualTo(next == 3 ? "kept" : "later");
        assertThat(log).containsPattern("ERROR.*%s.*offsets 1 to.*resnapshot".formatted(first));
    }

    /// With a leader epoch, the client finds the offset of the truncation.
    @ParameterizedTest
    @CsvSource({"classic,", "consumer,", "classic, 0", "consumer, 0"})
    void aLogThatHasBecomeShorterIsReported(String protocol, Integer epoch) throws Exception {
        send(0, "ann", "ben");
        commit(new OffsetAndMetadata(7, Optional.ofNullable(epoch), ""));

        member(Map.of("group.protocol", protocol)).start();

        assertLoss("truncated", 2, 6);
        send(0, "later");
        awaitThat(() -> handled.contains("later"));
        assertThat(handled).hasSize(epoch == null ? 3 : 1);
    }

    @Test
    void aGroupWhoseOffsetsAreGoneIsNoNewGroup() throws Exception {
        send(0, "read");
        readUntil("read");
        admin.deleteConsumerGroups(List.of(name)).all().get();
        send(0, "gone", "gone", "kept");
        deleteBefore(3);

        readUntil("kept");

        assertLoss("expired", 1, 2);
    }

    @Test
    void thePositionOutlastsTheProcess(@Autowired DataSource database, @Autowired LostRecordsReporter losses)
            throws Exception {
        try (var earlier = new PositionTracker(
                        new PositionTable(database, Tables.DEFAULT, Tenancy.NONE), losses, Clock.systemUTC());
                var consumer = earlier.addTo(
                        new MockConsumer<>("none"),
                        name,
                        Optional.of(new ResetPolicy.Earliest()),
                        new TopicIds(clients.admin()))) {
            consumer.commitSync(Map.of(first, new OffsetAndMetadata(0)));
            awaitSaved(0);
            consumer.commitSync(Map.of(first, new OffsetAndMetadata(1)));
        }
        awaitSaved(1);
        send(0, "read", "gone", "kept");
        deleteBefore(2);

        member(Map.of()).start();

        assertLoss("expired", 1, 1);
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void withoutItsTableTheLogSaysWhatToApply(@Autowired LostRecordsReporter losses, CapturedOutput log) {
        var database = new DriverManagerDataSource(
                TestDatabase.jdbcUrl("payments") + "?currentSchema=absent", "payments", "payments");
        try (var tracker = new PositionTracker(
                        new PositionTable(database, Tables.DEFAULT, Tenancy.NONE), losses, Clock.systemUTC());
                var consumer = tracker.addTo(
                        new MockConsumer<>("none"),
                        name,
                        Optional.of(new ResetPolicy.Earliest()),
                        new TopicIds(clients.admin()))) {
            consumer.commitSync(Map.of(first, new OffsetAndMetadata(1)));

            awaitThat(() -> log.getAll().contains("apply 3-inbox-positions.sql"));
        }
    }

    @Test
    void aNewGroupHasLostNothing() throws Exception {
        send(0, "gone", "gone");
        deleteBefore(2);

        member(CLASSIC).start();

        awaitSaved(2);
        assertThat(health.health().toString()).doesNotContain(name);
    }

    @Test
    void aSeekOfTheApplicationBeforeTheLogIsNoLoss() throws Exception {
        send(0, "gone", "kept");
        deleteBefore(1);
        var member = member(CLASSIC);
        member.getContainerProperties().setConsumerRebalanceListener(new ConsumerAwareRebalanceListener() {
            @Override
            public void onPartitionsAssigned(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
                consumer.seek(first, 0);
            }
        });

        member.start();

        awaitThat(() -> handled.contains("kept"));
        assertThat(health.health().toString()).doesNotContain(name);
    }

    @Test
    void theMarkerOfATransactionIsNoLoss() throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", TestBroker.bootstrapServers(), "transactional.id", name);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(record(0, "read")).get();
            producer.commitTransaction();
        }
        readUntil("read");
        deleteBefore(2);
        send(0, "later");

        readUntil("later");

        assertThat(health.health().toString()).doesNotContain(name);
    }

    private void readUntil(String key) {
        member(CLASSIC).start();
        awaitThat(() -> handled.contains(key));
        stop();
    }

    private void assertLoss(String cause, long firstOffset, long lastOffset) {
        awaitThat(() -> health.health().toString().contains(name));
        assertThat(health.health().toString())
                .containsPattern("UP.*%s: [^.]*offsets %s to %s\\b".formatted(first, firstOffset, lastOffset))
                .doesNotContain(name + "-1");
        assertThat(meters.counter("highwater.consumer.lost.offsets", "group", name, "topic", name, "cause", cause)
                        .count())
                .isEqualTo((double) (lastOffset - firstOffset + 1));
    }

    private void awaitSaved(long offset) {
        awaitThat(() -> jdbc.sql("SELECT next_offset FROM inbox_position WHERE consumer = ? AND partition = 0")
                .param(name)
                .query(Long.class)
                .list()
                .contains(offset));
    }

    private void commit(OffsetAndMetadata offset) throws Exception {
        admin.alterConsumerGroupOffsets(name, Map.of(first, offset)).all().get();
    }

    private void deleteBefore(long offset) throws Exception {
        admin.deleteRecords(Map.of(first, RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
    }
}
