package io.highwater.testkit.internal.isolated;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.testkit.internal.bridge.StoredRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/// The test kit's own Kafka clients, which are created lazily. Thread-safe.
final class KitClients {
    /// The client id whose requests the [FaultInjector] ignores.
    static final String CLIENT_ID = "highwater-test-kit";

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

    private final String bootstrapServers;
    private @Nullable KafkaConsumer<byte[], byte[]> consumer;
    private @Nullable KafkaProducer<String, byte[]> producer;

    KitClients(String bootstrapServers) {
        this.bootstrapServers = bootstrapServers;
    }

    String bootstrapServers() {
        return bootstrapServers;
    }

    void createTopic(String topic, int partitions) {
        try (var admin = Admin.create(settings())) {
            var created = admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1)));
            await(created.all(), "create the topic " + topic);
        } catch (IllegalStateException failed) {
            if (!(failed.getCause() instanceof TopicExistsException)) {
                throw failed;
            }
        }
    }

    synchronized void send(String topic, String key, byte[] value, Map<String, String> headers) {
        if (producer == null) {
            var settings = settings();
            settings.put("linger.ms", "0");
            producer = new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer());
        }
        var record = new ProducerRecord<>(topic, key, value);
        headers.forEach((name, text) -> record.headers().add(name, text.getBytes(UTF_8)));
        await(producer.send(record), "send to the topic " + topic);
    }

    synchronized List<TopicPartition> partitions() {
        return consumer().listTopics().values().stream()
                .flatMap(List::stream)
                .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                .toList();
    }

    /// Returns the last stable offset of every partition.
    synchronized Map<TopicPartition, Long> endOffsets() {
        return consumer().endOffsets(partitions());
    }

    /// Returns whether the topic has a record beyond the last stable offset.
    synchronized boolean hasOpenTransaction(String topic) {
        var latest = partitionsOf(topic).stream().collect(Collectors.toMap(each -> each, _ -> OffsetSpec.latest()));
        try (var admin = Admin.create(settings())) {
            var ends = await(admin.listOffsets(latest).all(), "list the offsets of the topic " + topic);
            var stable = consumer().endOffsets(latest.keySet());
            return ends.entrySet().stream()
                    .anyMatch(end -> stable.getOrDefault(end.getKey(), 0L)
                            < end.getValue().offset());
        }
    }

    private List<TopicPartition> partitionsOf(String topic) {
        return partitions().stream()
                .filter(partition -> partition.topic().equals(topic))
                .toList();
    }

    /// Reads the committed records of a topic from `nextOffsets` to its present end, and advances `nextOffsets`.
    synchronized List<StoredRecord> readOn(String topic, Map<TopicPartition, Long> nextOffsets) {
        var records = new ArrayList<StoredRecord>();
        consumer().endOffsets(partitionsOf(topic)).forEach((partition, end) -> {
            long next = nextOffsets.getOrDefault(partition, 0L);
            if (next != end) {
                // The position is beyond the end offset if the topic was deleted and recreated.
                read(partition, next > end ? 0 : next, end, records);
                nextOffsets.put(partition, end);
            }
        });
        return records;
    }

    private void read(TopicPartition partition, long from, long end, List<StoredRecord> records) {
        var reader = consumer();
        reader.assign(List.of(partition));
        reader.seek(partition, from);
        long beganNs = System.nanoTime();
        while (reader.position(partition) < end) {
            if (System.nanoTime() - beganNs > READ_TIMEOUT.toNanos()) {
                throw new IllegalStateException("The test kit cannot read %s to offset %s".formatted(partition, end));
            }
            for (var record : reader.poll(Duration.ofMillis(100))) {
                if (record.offset() < end) {
                    records.add(stored(record));
                }
            }
        }
    }

    private static StoredRecord stored(ConsumerRecord<byte[], byte[]> record) {
        var headers = new LinkedHashMap<String, String>();
        var headerBytes = new HashMap<String, byte @Nullable []>();
        for (var header : record.headers()) {
            headerBytes.put(header.key(), header.value());
            headers.put(header.key(), header.value() == null ? "" : new String(header.value(), UTF_8));
        }
        return new StoredRecord(
                record.topic(),
                record.partition(),
                record.offset(),
                Instant.ofEpochMilli(record.timestamp()),
                record.key(),
                record.value(),
                Collections.unmodifiableMap(headers),
                headerBytes);
    }

    private KafkaConsumer<byte[], byte[]> consumer() {
        if (consumer == null) {
            var settings = settings();
            settings.put("isolation.level", "read_committed");
            settings.put("auto.offset.reset", "earliest");
            settings.put("allow.auto.create.topics", "false");
            // The consumer prefetches, and its next request would queue behind that fetch.
            settings.put("fetch.max.wait.ms", "0");
            consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        }
        return consumer;
    }

    private Map<String, Object> settings() {
        return new HashMap<>(Map.of(
                "bootstrap.servers", bootstrapServers,
                "client.id", CLIENT_ID,
                "retry.backoff.ms", "5",
                "metric.reporters", "",
                "enable.metrics.push", "false"));
    }

    private static <T> T await(Future<T> result, String action) {
        try {
            return result.get();
        } catch (ExecutionException failed) {
            var cause = failed.getCause() == null ? failed : failed.getCause();
            throw new IllegalStateException("Cannot %s: %s".formatted(action, cause.getMessage()), cause);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Cannot %s: interrupted".formatted(action), interrupted);
        }
    }

    synchronized void close() {
        if (producer != null) {
            producer.close(Duration.ZERO);
        }
        if (consumer != null) {
            consumer.close();
        }
    }
}
