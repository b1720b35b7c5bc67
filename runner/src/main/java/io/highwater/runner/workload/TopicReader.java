package io.highwater.runner.workload;

import io.highwater.runner.PlatformException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/// Reads the committed records of some topics, each call on from where the last has ended.
///
/// Thread-safety: none.
public final class TopicReader {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Map<String, Object> settings;
    private final Set<String> topics;
    private final Map<TopicPartition, Long> positions = new HashMap<>();

    /// @param cluster the Kafka client properties
    public TopicReader(Map<String, Object> cluster, Set<String> topics) {
        this.topics = topics;
        this.settings = new HashMap<>(cluster);
        settings.put("isolation.level", "read_committed");
        settings.put("auto.offset.reset", "earliest");
        settings.put("fetch.max.bytes", 4 << 20);
    }

    /// Leaves out all that the topics have now.
    public void skip() {
        withEnds((_, ends) -> positions.putAll(ends));
    }

    /// Passes on the records up to the topics' present ends. Within a call, a repeated message id is left out.
    ///
    /// @throws PlatformException if the cluster does not answer
    public void read(Consumer<ConsumerRecord<String, String>> reader) {
        var seen = new HashSet<String>();
        withEnds((consumer, ends) -> {
            consumer.assign(ends.keySet());
            ends.keySet().forEach(partition -> consumer.seek(partition, positions.getOrDefault(partition, 0L)));
            var giveUpAt = Instant.now().plus(TIMEOUT);
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                if (Instant.now().isAfter(giveUpAt)) {
                    throw new PlatformException("the cluster does not deliver the records of " + topics);
                }
                for (var message : consumer.poll(Duration.ofMillis(200))) {
                    giveUpAt = Instant.now().plus(TIMEOUT);
                    String id = header(message, "ce_id");
                    if (id.isEmpty() || seen.add(id)) {
                        reader.accept(message);
                    }
                }
            }
            ends.keySet().forEach(partition -> positions.put(partition, consumer.position(partition)));
        });
    }

    /// Returns the header's value; empty if the record has none.
    public static String header(ConsumerRecord<?, ?> message, String name) {
        var header = message.headers().lastHeader(name);
        return header == null || header.value() == null ? "" : new String(header.value(), StandardCharsets.UTF_8);
    }

    private void withEnds(BiConsumer<KafkaConsumer<String, String>, Map<TopicPartition, Long>> work) {
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            var partitions = consumer.listTopics().values().stream()
                    .flatMap(List::stream)
                    .filter(partition -> topics.contains(partition.topic()))
                    .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                    .toList();
            work.accept(consumer, consumer.endOffsets(partitions));
        } catch (KafkaException e) {
            throw new PlatformException("the cluster does not answer: " + e.getMessage(), e);
        }
    }
}
