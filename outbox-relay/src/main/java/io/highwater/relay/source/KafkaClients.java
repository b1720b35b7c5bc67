package io.highwater.relay.source;

import io.highwater.kafka.internal.Complaint;
import io.highwater.kafka.internal.ConnectTimeouts;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/// Creates the relay's Kafka clients, whose calls time out after some seconds.
public final class KafkaClients {
    private static final int ANSWER_WITHIN_MS = 5_000;

    /// Longer than the timeout of a relay's abandoned transaction, which blocks reads of later records.
    private static final Duration PROGRESS_WITHIN = Duration.ofSeconds(20);

    private KafkaClients() {}

    /// Returns a new map with the connection and security settings.
    public static Map<String, Object> settings(RelaySettings settings) {
        var client = new HashMap<String, Object>(settings.producer());
        client.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, settings.bootstrapServers());
        client.putIfAbsent(CommonClientConfigs.RECONNECT_BACKOFF_MAX_MS_CONFIG, "1000");
        ConnectTimeouts.addDefaults(client);
        return client;
    }

    public static Admin admin(RelaySettings settings) {
        return Admin.create(withTimeouts(settings));
    }

    /// Creates a `read_committed` consumer that has no group and does not auto-create topics.
    public static KafkaConsumer<byte[], byte[]> consumer(RelaySettings settings, String clientId) {
        var client = withTimeouts(settings);
        client.put(ConsumerConfig.CLIENT_ID_CONFIG, clientId);
        client.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        client.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        client.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        // A fetch that waits at the end of a partition delays the next request to the same broker.
        client.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 20);
        return new KafkaConsumer<>(client, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private static Map<String, Object> withTimeouts(RelaySettings settings) {
        var client = settings(settings);
        client.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, ANSWER_WITHIN_MS);
        client.put(CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, ANSWER_WITHIN_MS);
        return client;
    }

    /// Passes `reader` the records from offset `from` to at least `end`, or until it returns false.
    ///
    /// @throws TimeoutException if the consumer makes no progress
    public static void read(
            Consumer<byte[], byte[]> consumer,
            TopicPartition partition,
            long from,
            long end,
            Predicate<ConsumerRecord<byte[], byte[]>> reader) {
        consumer.assign(List.of(partition));
        consumer.seek(partition, from);
        var progressNs = System.nanoTime();
        for (var offset = from; offset < end; ) {
            for (var record : consumer.poll(Duration.ofMillis(100))) {
                if (!reader.test(record)) {
                    return;
                }
            }
            var reached = consumer.position(partition);
            if (reached != offset) {
                offset = reached;
                progressNs = System.nanoTime();
            } else if (System.nanoTime() - progressNs > PROGRESS_WITHIN.toNanos()) {
                throw new TimeoutException("%s cannot be read to its end".formatted(partition));
            }
        }
    }

    /// Returns all high watermarks. Unlike `read_committed` end offsets, they lie beyond open transactions.
    public static Map<TopicPartition, Long> highWatermarks(Admin admin, String topic)
            throws ExecutionException, InterruptedException {
        var partitions = admin.describeTopics(List.of(topic)).allTopicNames().get().values().stream()
                .flatMap(description -> description.partitions().stream())
                .map(info -> new TopicPartition(topic, info.partition()))
                .toList();
        return offsets(admin, partitions, OffsetSpec.latest());
    }

    public static Map<TopicPartition, Long> offsets(Admin admin, Iterable<TopicPartition> partitions, OffsetSpec spec)
            throws ExecutionException, InterruptedException {
        var asked = new HashMap<TopicPartition, OffsetSpec>();
        partitions.forEach(partition -> asked.put(partition, spec));
        var offsets = new HashMap<TopicPartition, Long>();
        admin.listOffsets(asked).all().get().forEach((partition, found) -> offsets.put(partition, found.offset()));
        return offsets;
    }

    /// Returns why the cluster is currently unusable, or empty if it is usable. Blocks for some seconds at most.
    public static Optional<String> problem(RelaySettings settings) {
        try (var admin = admin(settings)) {
            admin.describeCluster().nodes().get();
            return Optional.empty();
        } catch (ExecutionException | KafkaException failed) {
            return Optional.of(complaint(settings, failed));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.of("the relay is stopping");
        }
    }

    /// Explains a client's failure and its remedy.
    public static String complaint(RelaySettings settings, Throwable failed) {
        return Complaint.of(
                failed,
                settings.bootstrapServers(),
                settings.producer().getOrDefault(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, "PLAINTEXT"));
    }
}
