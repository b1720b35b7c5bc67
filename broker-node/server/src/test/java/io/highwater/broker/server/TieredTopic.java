package io.highwater.broker.server;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;

/// A single-partition topic with small segments, and its clients. Record `n` has the key `n` and a timestamp that is
/// `n` milliseconds after [#beginMs].
final class TieredTopic implements AutoCloseable {
    static final Map<String, String> NODE =
            Map.of("remote.log.storage.system.enable", "true", "remote.log.manager.task.interval.ms", "50");

    final TopicPartition partition;
    final Admin admin;
    final long beginMs = System.currentTimeMillis() - 600_000;

    private final String servers;
    private int written;

    TieredTopic(String servers, String name) {
        this.servers = servers;
        this.partition = new TopicPartition(name, 0);
        this.admin = Admin.create(Map.of("bootstrap.servers", servers));
    }

    static ConditionFactory soon() {
        return await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(20));
    }

    /// Creates the topic with tiering disabled.
    TieredTopic create(Integer... replicas) throws Exception {
        var topic = new NewTopic(partition.topic(), Map.of(0, List.of(replicas)));
        admin.createTopics(List.of(topic.configs(Map.of("segment.bytes", "1048576", "min.insync.replicas", "1"))))
                .all()
                .get();
        return this;
    }

    /// Enables tiering and waits until the records are only in the remote store.
    void tier() throws Exception {
        set("remote.storage.enable=true", "local.retention.ms=1");
        awaitCold();
    }

    void awaitCold() {
        soon().until(() -> offset(OffsetSpec.earliestLocal()) == offset(OffsetSpec.latest()));
    }

    void set(String... settings) throws Exception {
        var changes = Stream.of(settings)
                .map(setting -> setting.split("=", 2))
                .map(pair -> new AlterConfigOp(new ConfigEntry(pair[0], pair[1]), AlterConfigOp.OpType.SET))
                .toList();
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, partition.topic()), changes))
                .all()
                .get();
    }

    long offset(OffsetSpec which) throws Exception {
        return admin.listOffsets(Map.of(partition, which))
                .partitionResult(partition)
                .get()
                .offset();
    }

    KafkaProducer<String, String> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(client(settings), new StringSerializer(), new StringSerializer());
    }

    /// Writes records of 10 kB, about 100 to a segment.
    void write(int count) {
        try (var producer = producer(Map.of("batch.size", 50_000))) {
            write(producer, count);
        }
    }

    void write(KafkaProducer<String, String> producer, int count) {
        for (int end = written + count; written < end; written++) {
            var _ = producer.send(new ProducerRecord<>(
                    partition.topic(), 0, beginMs + written, Integer.toString(written), "x".repeat(10_000)));
        }
        producer.flush();
    }

    /// Returns the keys of the committed records from `offset` to the log end.
    List<Integer> read(long offset) throws Exception {
        return read(offset, offset(OffsetSpec.latest()), Map.of("fetch.max.wait.ms", 50));
    }

    /// Returns the keys of the committed records from `offset` until at least `end`.
    List<Integer> read(long offset, long end, Map<String, Object> fetchSettings) {
        return read(offset, end, fetchSettings, new ArrayList<>());
    }

    /// Collects the keys in `keys`, where they remain available if the read fails.
    List<Integer> read(long offset, long end, Map<String, Object> fetchSettings, List<Integer> keys) {
        var settings = client(fetchSettings);
        settings.putAll(Map.of("isolation.level", "read_committed", "auto.offset.reset", "none"));
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, offset);
            soon().pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(50)).forEach(record -> keys.add(Integer.valueOf(record.key())));
                return consumer.position(partition) >= end;
            });
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
        return keys;
    }

    static List<Integer> numbers(long from, int end) {
        return IntStream.range((int) from, end).boxed().toList();
    }

    Map<String, Object> client(Map<String, Object> settings) {
        var all = new HashMap<>(settings);
        all.put("bootstrap.servers", servers);
        return all;
    }

    @Override
    public void close() {
        admin.close();
    }
}
