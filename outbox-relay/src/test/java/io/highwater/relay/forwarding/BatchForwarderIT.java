package io.highwater.relay.forwarding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.debezium.engine.RecordChangeEvent;
import io.highwater.broker.server.Broker;
import io.highwater.broker.server.config.BrokerConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a real producer with rows that the broker rejects.
@Tag("full")
class BatchForwarderIT {
    @TempDir
    private static Path directory;

    private static Broker broker;
    private static Admin admin;

    private final Heard heard = new Heard();
    private final Confirmed confirmed = new Confirmed();

    @BeforeAll
    static void start() throws ExecutionException, InterruptedException {
        broker = Broker.start(BrokerConfig.of(Map.of(
                "listeners", "PLAINTEXT://localhost:0",
                "log.dirs", directory.toString(),
                "auto.create.topics.enable", "false",
                "highwater.http.port", "-1")));
        admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
        create("outbox_quarantine", Map.of("max.message.bytes", "100000"));
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    /// A producer retries records for a deleted topic until it is recreated, which blocks all later rows.
    @Test
    void aTopicThatIsDeletedUnderItsRowsEndsTheRunAndIsNamed() throws Exception {
        create("deleted", Map.of());
        try (var producer = producer()) {
            var forwarder = forwarder(producer);
            forwarder.handleBatch(rows("deleted", "{}"), new Confirmed());
            admin.deleteTopics(List.of("deleted")).all().get();

            assertThatThrownBy(() -> forwarder.handleBatch(rows("deleted", "{}"), confirmed))
                    .isInstanceOf(ForwardingFailedException.class)
                    .hasMessage("topic deleted was deleted");

            assertThat(confirmed.marks()).isEmpty();
            producer.close(Duration.ZERO);
        }
    }

    @Test
    void aRowAboveTheLimitOfAllTopicsIsQuarantinedAsAnExcerptAndTheOthersGoOn() throws Exception {
        create("limited", Map.of("max.message.bytes", "100000"));
        try (var producer = producer()) {
            forwarder(producer).handleBatch(rows("limited", "{}", "x".repeat(200_000), "{}"), confirmed);
        }

        assertThat(heard.events()).containsExactly("pending", "sent", "quarantined TOO_LARGE", "sent", "settled");
        assertThat(confirmed.marks()).containsExactly("processed", "processed", "processed", "finished");
        var quarantine = new TopicPartition("outbox_quarantine", 0);
        var end = admin.listOffsets(Map.of(quarantine, OffsetSpec.latest())).partitionResult(quarantine);
        assertThat(end.get().offset()).isOne();
    }

    /// The broker rejects the producer's whole batch for one record without a key.
    @Test
    void aRowWithoutAKeyForACompactedTopicIsQuarantinedAlone() throws Exception {
        create("compacted", Map.of("cleanup.policy", "compact"));
        create("keyless_quarantine", Map.of());
        var events = new ArrayList<>(rows("compacted", "{}", "{}"));
        events.add(1, () -> OutboxEvents.inserted(OutboxEvents.binaryRow("compacted")));
        try (var producer = producer()) {
            producer.partitionsFor("compacted");
            forwarder(producer, "keyless_quarantine").handleBatch(events, confirmed);
        }

        assertThat(heard.events())
                .containsExactly("pending", "sent", "quarantined REFUSED_BY_BROKER", "sent", "settled");
        assertThat(confirmed.marks()).containsExactly("processed", "processed", "processed", "finished");
    }

    private BatchForwarder forwarder(KafkaProducer<byte[], byte[]> producer) {
        return forwarder(producer, "outbox_quarantine");
    }

    private BatchForwarder forwarder(KafkaProducer<byte[], byte[]> producer, String quarantine) {
        return new BatchForwarder(
                producer,
                new OutboxEventRouter(_ -> false),
                topic -> exists(topic) ? TopicLookup.Presence.PRESENT : TopicLookup.Presence.ABSENT,
                new QuarantineRecords(quarantine, "orders"),
                new BlockedTopics(),
                heard,
                new ForwardingTimeouts(Duration.ofMinutes(1), Duration.ofMillis(100)));
    }

    private static KafkaProducer<byte[], byte[]> producer() {
        return new KafkaProducer<>(Map.of(
                ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, broker.bootstrapServers(),
                ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class,
                ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class,
                ProducerConfig.LINGER_MS_CONFIG, 100,
                ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, Integer.MAX_VALUE));
    }

    private static void create(String topic, Map<String, String> settings)
            throws ExecutionException, InterruptedException {
        admin.createTopics(List.of(new NewTopic(topic, Optional.of(1), Optional.empty()).configs(settings)))
                .all()
                .get();
    }

    private static boolean exists(String topic) {
        try {
            return admin.listTopics().names().get().contains(topic);
        } catch (ExecutionException | InterruptedException failed) {
            throw new IllegalStateException(failed);
        }
    }

    private static List<RecordChangeEvent<SourceRecord>> rows(String topic, String... payloads) {
        return Stream.of(payloads)
                .map(payload -> {
                    var row = OutboxEvents.rowWith("topic", topic);
                    row.put("payload", payload);
                    return OutboxEvents.inserted(row);
                })
                .<RecordChangeEvent<SourceRecord>>map(event -> () -> event)
                .toList();
    }
}
