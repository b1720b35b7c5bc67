package io.highwater.broker.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.testing.ports.ReservedPorts;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/// Tests Java share consumers on one node. Each test has a topic and a group of the same name.
@Tag("full")
class ShareGroupsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Map<String, String> TAKES_DEAD_LETTERS = Map.of("errors.deadletterqueue.group.enable", "true");

    private static RunningBroker broker;
    private static Admin admin;
    private String name;

    @BeforeAll
    static void start(@TempDir Path directory) {
        broker = new RunningBroker(
                directory,
                Map.of(
                        "listeners", "PLAINTEXT://127.0.0.1:" + ReservedPorts.take(),
                        "flush.mode", "page-cache",
                        "group.share.heartbeat.interval.ms", "50",
                        "group.share.assignment.interval.ms", "0",
                        "group.share.min.record.lock.duration.ms", "1000",
                        "transaction.state.log.num.partitions", "1",
                        "share.coordinator.state.topic.num.partitions", "1"));
        admin = broker.admin();
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    @BeforeEach
    void createTopic(TestInfo test) throws Exception {
        name = test.getTestMethod().orElseThrow().getName();
        create(name, Map.of());
        set("share.auto.offset.reset", "earliest");
    }

    @Test
    void membersShareOnePartitionAndOneThatLeavesGivesItsRecordsBack() {
        send("a", "b");
        try (var second = member()) {
            try (var first = member()) {
                assertThat(next(first).value()).isEqualTo("a");
                assertThat(take(second, AcknowledgeType.ACCEPT)).isEqualTo("b#1");
                awaitLag(1);
            }
            assertThat(take(second, AcknowledgeType.ACCEPT)).isEqualTo("a#2");
        }
        awaitLag(0);
    }

    @Test
    void aRecordIsNotFinishedBeforeItsDeadLetterIsWritten() throws Exception {
        set("errors.deadletterqueue.topic.name", "dlq.late");
        set("errors.deadletterqueue.copy.record.enable", "true");
        set("share.delivery.count.limit", "2");
        send("a", "b", "c".repeat(2_000));
        try (var member = member()) {
            Stream.of(AcknowledgeType.REJECT, AcknowledgeType.RELEASE, AcknowledgeType.RELEASE, AcknowledgeType.REJECT)
                    .forEach(type -> take(member, type));
        }
        awaitLag(3);
        try (var page = URI.create("http://127.0.0.1:%s/metrics"
                        .formatted(broker.broker().httpPort().orElseThrow()))
                .toURL()
                .openStream()) {
            assertThat(new String(page.readAllBytes(), UTF_8))
                    .contains(
                            "highwater_share_dead_letters_waiting{group=\"%s\"} 3".formatted(name),
                            "highwater_share_lag_records{group=\"%1$s\",topic=\"%1$s\",partition=\"0\"} 3"
                                    .formatted(name));
        }

        create("dlq.late", Map.of("errors.deadletterqueue.group.enable", "true", "max.message.bytes", "1000"));

        awaitLag(0);
        assertThat(broker.read(new TopicPartition("dlq.late", 0), 3))
                .extracting(letter -> letter.value()
                        + Stream.of("offset", "delivery.count", "message")
                                .map(key -> new String(
                                        letter.headers()
                                                .lastHeader("__dlq.errors." + key)
                                                .value(),
                                        UTF_8))
                                .toList())
                .containsExactly(
                        "a[0, 1, Offset rejected by client.]",
                        "b[1, 2, Offset delivery count exceeded the threshold.]",
                        "null[2, 1, Offset rejected by client.]");
    }

    @Test
    void aReleasedRecordPausesWhileOthersGoOn() throws Exception {
        set("highwater.share.release.backoff.ms", "200");
        send("a", "b");
        try (var member = member()) {
            var first = next(member);
            long beginNs = System.nanoTime();
            member.acknowledge(first, AcknowledgeType.RELEASE);

            assertThat(List.of(take(member, AcknowledgeType.ACCEPT), take(member, AcknowledgeType.ACCEPT)))
                    .containsExactlyInAnyOrder("b#1", "a#2");
            assertThat(Duration.ofNanos(System.nanoTime() - beginNs)).isGreaterThan(Duration.ofMillis(199));
        }
    }

    @Test
    void aGroupThatBeginsAtTheEndMissesNothingWhileItHasNoMember() throws Exception {
        set("share.auto.offset.reset", "latest");
        send("old");
        try (var member = member()) {
            await().atMost(TIMEOUT)
                    .pollInSameThread()
                    .until(() -> member.poll(Duration.ofMillis(50)).isEmpty() && lag() == 0);
        }
        send("new");

        try (var member = member()) {
            assertThat(take(member, AcknowledgeType.ACCEPT)).isEqualTo("new#1");
        }
    }

    @Test
    void abortedAndDeletedRecordsAreNeitherDeliveredNorLag() throws Exception {
        set("share.isolation.level", "read_committed");
        send("deleted");
        admin.alterShareGroupOffsets(name, Map.of(partition(), 0L)).all().get();
        admin.deleteRecords(Map.of(partition(), RecordsToDelete.beforeOffset(1)))
                .all()
                .get();
        try (var producer = broker.producer(Map.of("transactional.id", name))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(name, "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(name, "committed")).get();
            producer.commitTransaction();
        }

        try (var member = member()) {
            assertThat(take(member, AcknowledgeType.ACCEPT)).isEqualTo("committed#1");
            await().atMost(TIMEOUT)
                    .pollInSameThread()
                    .until(() -> member.poll(Duration.ofMillis(50)).isEmpty() && lag() == 0);
        }
    }

    @Test
    void theRecordOfAMemberThatHangsComesAgainAndEndsAsADeadLetter() throws Exception {
        create("dlq.hanging", TAKES_DEAD_LETTERS);
        set("errors.deadletterqueue.topic.name", "dlq.hanging");
        set("share.record.lock.duration.ms", "1000");
        set("share.delivery.count.limit", "2");
        send("a");
        try (var first = member();
                var second = member()) {
            next(first);
            assertThat(next(second).deliveryCount()).contains((short) 2);

            awaitLag(0);
            assertThat(broker.read(new TopicPartition("dlq.hanging", 0), 1))
                    .singleElement()
                    .extracting(ConsumerRecord::value)
                    .isNull();
        }
    }

    @Test
    void theStateOutlivesThePruningOfItsLogAndARestart() throws Exception {
        admin.alterShareGroupOffsets("idle", Map.of(partition(), 7L)).all().get();
        send(IntStream.rangeClosed(0, 10_500).mapToObj(Integer::toString).toArray(String[]::new));
        try (var member = member()) {
            IntStream.range(0, 10_500).forEach(_ -> take(member, AcknowledgeType.ACCEPT));
        }
        broker.restart();

        var states = new TopicPartition("__share_group_state", 0);
        assertThat(admin.listOffsets(Map.of(states, OffsetSpec.earliest()))
                        .partitionResult(states)
                        .get()
                        .offset())
                .isGreaterThan(10_000);
        assertThat(lag("idle")).isEqualTo(10_501 - 7);
        try (var member = member()) {
            assertThat(next(member).value()).isEqualTo("10500");
        }
    }

    private KafkaShareConsumer<String, String> member() {
        var member = new KafkaShareConsumer<>(
                Map.<String, Object>of(
                        "bootstrap.servers",
                        broker.broker().bootstrapServers(),
                        "group.id",
                        name,
                        "share.acknowledgement.mode",
                        "explicit",
                        "share.acquire.mode",
                        "record_limit",
                        "max.poll.records",
                        1,
                        "fetch.max.wait.ms",
                        20),
                new StringDeserializer(),
                new StringDeserializer());
        member.subscribe(List.of(name));
        return member;
    }

    private static ConsumerRecord<String, String> next(KafkaShareConsumer<String, String> member) {
        return member.poll(TIMEOUT).iterator().next();
    }

    /// Acknowledges the next record, and returns its value and delivery count.
    private static String take(KafkaShareConsumer<String, String> member, AcknowledgeType type) {
        var record = next(member);
        member.acknowledge(record, type);
        assertThat(member.commitSync().values()).containsExactly(Optional.empty());
        return record.value() + "#" + record.deliveryCount().orElseThrow();
    }

    private void send(String... values) {
        try (var producer = broker.producer(Map.of())) {
            for (String value : values) {
                var _ = producer.send(new ProducerRecord<>(name, value));
            }
        }
    }

    private void awaitLag(long expected) {
        await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .untilAsserted(() -> assertThat(lag()).isEqualTo(expected));
    }

    private long lag() throws Exception {
        return lag(name);
    }

    private long lag(String group) throws Exception {
        var info = admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(group)
                .get()
                .get(partition());
        return info == null ? -1 : info.lag().orElse(-1L);
    }

    private TopicPartition partition() {
        return new TopicPartition(name, 0);
    }

    private static void create(String topic, Map<String, String> settings) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(settings)))
                .all()
                .get();
    }

    private void set(String key, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.GROUP, name),
                        List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }
}
