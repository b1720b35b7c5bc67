package io.highwater.relay.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/// Where the positions of all sources are in a cluster that has transactions: a compacted topic, written to in the
/// transactions of the rows. Keys and values are the engine's own JSON, as in its {@link PositionFile}.
///
/// A position is good only for the database it was taken in, which its header names: a new database begins with small
/// positions again, and would be passed over up to the old one.
///
/// Thread-safety: {@link #record} belongs to the engine's thread.
final class PositionTopic {
    /// With the prefix of internal topics, so that no row can name it and no copy of a cluster contains it.
    static final String NAME = "__outbox_positions";

    private static final TopicPartition PARTITION = new TopicPartition(NAME, 0);
    private static final byte[] NONE = {};
    private static final String DATABASE = "hw_database";

    /// Without compaction, the position of a quiet source would be deleted one day.
    private static final Map<String, String> NEEDED = Map.of("cleanup.policy", "compact");

    /// A start reads everything that is not compacted yet, and the last segment never is.
    private static final Map<String, String> PREFERRED_CONFIG =
            Map.of("cleanup.policy", "compact", "segment.bytes", Integer.toString(8 * 1024 * 1024));

    /// Another source's transaction may be open in the topic, and hides what comes after it until it times out.
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Source source;
    private final byte[] database;
    private final Map<String, Object> client;
    private final JsonConverter json = new JsonConverter();

    /// @param database what tells the source's database server from every other
    PositionTopic(Source source, String database, Map<String, Object> client) {
        this.source = source;
        this.database = database.getBytes(UTF_8);
        this.client = client;
        json.configure(Map.of("schemas.enable", "false"), false);
    }

    /// Says that everything up to this row has been sent.
    ProducerRecord<byte[], byte[]> record(SourceRecord last) {
        return record(key(last.sourcePartition()), json.fromConnectData(NAME, null, last.sourceOffset()));
    }

    private ProducerRecord<byte[], byte[]> record(byte[] key, byte[] position) {
        var record = new ProducerRecord<>(NAME, 0, key, position);
        record.headers().add(DATABASE, database);
        return record;
    }

    /// Under which the engine keeps the position of this source.
    byte[] key() {
        return key(Map.of("server", source.name()));
    }

    private byte[] key(Map<String, ?> partition) {
        return json.fromConnectData(NAME, null, List.of(source.slot(), partition));
    }

    /// Managed clusters refuse settings of a topic that they reserve for themselves, or values that are too small for
    /// them. Then the topic does without.
    void create(Admin admin) throws ExecutionException, InterruptedException {
        if (admin.listTopics().names().get().contains(NAME)) {
            return;
        }
        try {
            KeptTopics.create(admin, NAME, PREFERRED_CONFIG);
        } catch (ExecutionException failed) {
            if (!isAboutSettings(failed.getCause())) {
                throw failed;
            }
            KeptTopics.create(admin, NAME, NEEDED);
        }
    }

    /// Whether the cluster refused a topic for its settings.
    static boolean isAboutSettings(@Nullable Throwable failure) {
        return failure instanceof PolicyViolationException
                || failure instanceof InvalidConfigurationException
                || failure instanceof InvalidRequestException;
    }

    /// @param producer its transactions are initialized, so an earlier writer for this source is fenced
    AgreedPosition.InCluster in(Admin admin, Producer<byte[], byte[]> producer) {
        return new AgreedPosition.InCluster() {
            @Override
            public Optional<ByteBuffer> read() throws ExecutionException, InterruptedException {
                return lastCommitted(admin);
            }

            @Override
            public void write(Optional<ByteBuffer> position) {
                producer.beginTransaction();
                var _ = producer.send(
                        record(key(), position.map(ByteBuffer::array).orElse(NONE)));
                producer.commitTransaction();
            }
        };
    }

    /// Empty if there is none, or only another database's.
    private Optional<ByteBuffer> lastCommitted(Admin admin) throws ExecutionException, InterruptedException {
        var end = admin.listOffsets(Map.of(PARTITION, OffsetSpec.latest()))
                .partitionResult(PARTITION)
                .get()
                .offset();
        var settings = new HashMap<>(client);
        settings.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
        settings.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
        settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        settings.put(ConsumerConfig.CLIENT_ID_CONFIG, "relay-positions-" + source.name());
        var deadline = System.nanoTime() + PATIENCE.toNanos();
        var key = key();
        var found = Optional.<ByteBuffer>empty();
        try (var consumer = new KafkaConsumer<byte[], byte[]>(settings)) {
            consumer.assign(List.of(PARTITION));
            consumer.seekToBeginning(List.of(PARTITION));
            while (consumer.position(PARTITION) < end) {
                if (System.nanoTime() > deadline) {
                    throw new TimeoutException("%s cannot be read to its end".formatted(NAME));
                }
                for (var record : consumer.poll(Duration.ofMillis(100))) {
                    if (Arrays.equals(record.key(), key)) {
                        var origin = record.headers().lastHeader(DATABASE);
                        found = origin != null && Arrays.equals(origin.value(), database)
                                ? Optional.of(record.value())
                                        .filter(value -> value.length > 0)
                                        .map(ByteBuffer::wrap)
                                : Optional.empty();
                    }
                }
            }
        }
        return found;
    }
}
