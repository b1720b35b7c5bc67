package io.highwater.relay.quarantine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.relay.forwarding.QuarantineRecords;
import io.highwater.relay.source.KafkaClients;
import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.RetainedTopics;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import tools.jackson.databind.json.JsonMapper;

/// Reads and writes the quarantine topic and the decisions topic. Every call throws a `KafkaException` or an
/// `ExecutionException` if the cluster rejects it or does not respond within seconds.
///
/// Thread-safety: none.
final class QuarantineTopics implements AutoCloseable {
    private static final int ROWS_HELD = 10_000;

    private final RelaySettings settings;
    private final String rowsTopic;
    private final String decisionsTopic;
    private final Admin admin;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Map<String, Uuid> topicIds = new HashMap<>();
    private final Map<TopicPartition, Long> nextOffsets = new HashMap<>();
    private OpenRows open = new OpenRows(ROWS_HELD);

    QuarantineTopics(RelaySettings settings) {
        this.settings = settings;
        rowsTopic = settings.quarantineTopic();
        decisionsTopic = settings.decisionsTopic();
        consumer = KafkaClients.consumer(settings, "relay-quarantine");
        admin = KafkaClients.admin(settings);
    }

    /// Reads the new records of both topics, and returns the unresolved rows.
    OpenRows openRows() throws ExecutionException, InterruptedException {
        var topics = new HashMap<String, TopicDescription>();
        var ids = new HashMap<String, Uuid>();
        for (var answer : admin.describeTopics(List.of(decisionsTopic, rowsTopic))
                .topicNameValues()
                .values()) {
            ifExists(answer).ifPresent(topic -> {
                topics.put(topic.name(), topic);
                ids.put(topic.name(), topic.topicId());
            });
        }
        if (!ids.equals(topicIds)) {
            for (var name : ids.keySet()) {
                RetainedTopics.keep(admin, name);
            }
            topicIds.clear();
            topicIds.putAll(ids);
            readAnew(new OpenRows(ROWS_HELD));
        }
        Optional.ofNullable(topics.get(decisionsTopic)).ifPresent(topic -> readOn(topic, this::noteDecision));
        Optional.ofNullable(topics.get(rowsTopic)).ifPresent(topic -> readOn(topic, this::noteRow));
        if (open.needsRereading()) {
            readAnew(open.withReceiptsOnly());
            return openRows();
        }
        return open;
    }

    private void readAnew(OpenRows empty) {
        open = empty;
        nextOffsets.clear();
    }

    private void readOn(TopicDescription topic, Consumer<ConsumerRecord<byte[], byte[]>> reader) {
        var partitions = topic.partitions().stream()
                .map(info -> new TopicPartition(topic.name(), info.partition()))
                .toList();
        consumer.assign(partitions);
        consumer.endOffsets(partitions).forEach((partition, end) -> {
            var from = nextOffsets.getOrDefault(partition, 0L);
            KafkaClients.read(consumer, partition, from, end, record -> {
                reader.accept(record);
                nextOffsets.put(partition, record.offset() + 1);
                return true;
            });
            nextOffsets.merge(partition, end, Math::max);
        });
    }

    private void noteRow(ConsumerRecord<byte[], byte[]> record) {
        var partition = new TopicPartition(record.topic(), record.partition());
        Receipt.of(record)
                .ifPresentOrElse(
                        open::add,
                        () -> open.add(new OpenRows.Entry(
                                QuarantinedRow.of(record),
                                partition,
                                record.offset(),
                                QuarantineRecords.heldNumber(record))));
    }

    private void noteDecision(ConsumerRecord<byte[], byte[]> record) {
        Decision.of(record).ifPresent(open::add);
    }

    /// Fetches a row's complete quarantine record, or returns empty if it was deleted from the topic.
    Optional<ConsumerRecord<byte[], byte[]>> recordOf(OpenRows.Entry entry) {
        var found = new HashMap<Long, ConsumerRecord<byte[], byte[]>>();
        KafkaClients.read(consumer, entry.partition(), entry.offset(), entry.offset() + 1, record -> {
            found.put(record.offset(), record);
            return false;
        });
        return Optional.ofNullable(found.get(entry.offset()));
    }

    /// Describes a topic, or returns empty if it does not exist.
    Optional<TopicDescription> describe(String topic) throws ExecutionException, InterruptedException {
        return describe(admin, topic);
    }

    static Optional<TopicDescription> describe(Admin admin, String topic)
            throws ExecutionException, InterruptedException {
        return ifExists(admin.describeTopics(List.of(topic))
                .topicNameValues()
                .values()
                .iterator()
                .next());
    }

    private static Optional<TopicDescription> ifExists(Future<TopicDescription> answer)
            throws ExecutionException, InterruptedException {
        try {
            return Optional.of(answer.get());
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof UnknownTopicOrPartitionException) {
                return Optional.empty();
            }
            throw failed;
        }
    }

    /// Sends `rows`, then the decision, so a failure in between leaves the row unresolved and never loses it.
    void write(List<ProducerRecord<byte[], byte[]>> rows, Decision decision)
            throws ExecutionException, InterruptedException {
        if (!topicIds.containsKey(decisionsTopic)) {
            RetainedTopics.create(admin, decisionsTopic);
        }
        var client = KafkaClients.settings(settings);
        client.put(ProducerConfig.CLIENT_ID_CONFIG, "relay-quarantine");
        client.put(ProducerConfig.ACKS_CONFIG, "all");
        client.put(ProducerConfig.LINGER_MS_CONFIG, 0);
        client.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, 10_000);
        client.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, 5_000);
        client.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, 10_000);
        try (var producer = new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (var row : rows) {
                producer.send(row).get();
            }
            var json = JsonMapper.shared().writeValueAsBytes(decision);
            producer.send(new ProducerRecord<>(decisionsTopic, decision.id().getBytes(UTF_8), json))
                    .get();
        }
        open.add(decision);
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
        consumer.close();
    }
}
