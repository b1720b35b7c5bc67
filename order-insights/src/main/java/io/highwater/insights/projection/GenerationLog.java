package io.highwater.insights.projection;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// The topic through which all instances agree on the generations. Not thread-safe.
final class GenerationLog implements AutoCloseable {
    static final String TOPIC = "order-insights-generations";

    private static final Logger LOG = LoggerFactory.getLogger(GenerationLog.class);
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final Duration POLL = Duration.ofMillis(100);

    private final Map<String, Object> client;
    private final KafkaConsumer<String, String> consumer;
    private final NavigableMap<Integer, Generation> generations = new TreeMap<>();

    GenerationLog(Map<String, Object> client) {
        this.client = client;
        var settings = new HashMap<>(client);
        settings.putAll(
                Map.of("auto.offset.reset", "earliest", "allow.auto.create.topics", false, "fetch.max.wait.ms", 50));
        this.consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.assign(List.of(PARTITION));
    }

    /// Returns the generation that serves queries: the newest one that has caught up.
    Optional<Generation> serving() {
        return generations.reversed().values().stream()
                .filter(Generation::caughtUp)
                .findFirst();
    }

    Optional<Generation> newest() {
        return generations.reversed().values().stream().findFirst();
    }

    Optional<Generation> building() {
        return newest().filter(generation -> !generation.caughtUp());
    }

    void readToEnd() {
        while (consumer.position(PARTITION)
                < consumer.endOffsets(List.of(PARTITION)).getOrDefault(PARTITION, 0L)) {
            consumer.poll(POLL).forEach(this::apply);
        }
    }

    /// Appends the record and reads it back. Writes are rare, so each uses its own producer.
    void write(Generation generation) throws ExecutionException, InterruptedException {
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(
                            TOPIC, 0, null, JsonMapper.shared().writeValueAsString(generation)))
                    .get();
        }
        readToEnd();
    }

    private void apply(ConsumerRecord<String, String> record) {
        try {
            Optional.ofNullable(JsonMapper.shared().readValue(String.valueOf(record.value()), Generation.class))
                    .ifPresent(generation -> generations.merge(generation.number(), generation, Generation::merge));
        } catch (JacksonException _) {
            LOG.atWarn()
                    .addKeyValue("topic", TOPIC)
                    .addKeyValue("offset", record.offset())
                    .log("skipped a foreign record at offset {} of {}", record.offset(), TOPIC);
        }
    }

    @Override
    public void close() {
        consumer.close();
    }
}
