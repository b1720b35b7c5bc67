package io.highwater.relay.offset;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.relay.lease.Claim;
import io.highwater.relay.lease.SourceIdentity;
import io.highwater.relay.source.KafkaClients;
import io.highwater.relay.source.RetainedTopics;
import io.highwater.relay.source.Source;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.source.SourceRecord;

/// Stores the offsets of all sources in a compacted topic, in the transactions of their rows. Keys and values are the
/// engine's own JSON, as in its {@link OffsetFile}.
///
/// A header holds the offset's [SourceIdentity], so a source's newest offset is the [Claim] to its name.
///
/// An offset goes to a partition on the same broker as its rows, so it needs no extra request. A sequence number
/// identifies the newest one. Older relays write to the first partition without a sequence number: such an offset
/// counts as the newest, and is rewritten with a number before any other is written.
///
/// Thread-safety: {@link #record} must be called on the engine's thread.
public final class OffsetTopic {
    /// The topic's name. Its internal-topic prefix keeps rows from targeting it, and excludes it from cluster
    /// copies.
    public static final String NAME = "__outbox_positions";

    private static final int FIRST_PARTITION = 0;
    /// Limited because a start reads all partitions, and fails while any has no leader.
    private static final int MOST_PARTITIONS = 6;
    private static final byte[] NONE = {};
    private static final String SERVER = "hw_database";
    private static final String OWNER = "hw_owner";
    private static final String SEQUENCE = "hw_sequence";

    /// Without compaction, retention would eventually delete the offset of an idle source.
    private static final Map<String, String> NEEDED = Map.of("cleanup.policy", "compact");

    /// Uses small segments, because a start reads all uncompacted records and the active segment is never
    /// compacted.
    private static final Map<String, String> PREFERRED_CONFIG =
            Map.of("cleanup.policy", "compact", "segment.bytes", Integer.toString(8 * 1024 * 1024));

    /// Another source's open transaction blocks reads of later records until it times out.
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final int LOOKS_FOR_NEW_TOPIC = 50;
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

    private final Source source;
    private final SourceIdentity owner;
    private final Map<String, Object> client;
    private final JsonConverter json = new JsonConverter();
    /// The sequence number of the last offset.
    private long sequence;

    public OffsetTopic(Source source, SourceIdentity owner, Map<String, Object> client) {
        this.source = source;
        this.owner = owner;
        this.client = client;
        json.configure(Map.of("schemas.enable", "false"), false);
    }

    /// Returns the offset record that marks everything up to this row as sent.
    public ProducerRecord<byte[], byte[]> record(int partition, SourceRecord last) {
        return record(partition, key(last.sourcePartition()), json.fromConnectData(NAME, null, last.sourceOffset()));
    }

    private ProducerRecord<byte[], byte[]> record(int partition, byte[] key, byte[] position) {
        var record = new ProducerRecord<>(NAME, partition, key, position);
        record.headers().add(SERVER, owner.server().getBytes(UTF_8));
        record.headers().add(OWNER, owner.text().getBytes(UTF_8));
        sequence++;
        record.headers().add(SEQUENCE, Long.toString(sequence).getBytes(UTF_8));
        return record;
    }

    /// Returns the key under which the engine stores this source's offset.
    public byte[] key() {
        return key(Map.of("server", source.name()));
    }

    private byte[] key(Map<String, ?> partition) {
        return json.fromConnectData(NAME, null, List.of(source.slot(), partition));
    }

    public boolean exists(Admin admin) throws ExecutionException, InterruptedException {
        return admin.listTopics().names().get().contains(NAME);
    }

    /// Creates the topic unless it exists. Falls back to a minimal configuration, because managed clusters reject
    /// reserved settings and values below their minimum.
    public void create(Admin admin) throws ExecutionException, InterruptedException {
        if (exists(admin)) {
            return;
        }
        var brokers = admin.describeCluster().nodes().get().size();
        try {
            RetainedTopics.create(admin, NAME, Math.clamp(brokers, 1, MOST_PARTITIONS), PREFERRED_CONFIG);
        } catch (ExecutionException failed) {
            if (!RetainedTopics.isAboutSettings(failed.getCause())) {
                throw failed;
            }
            RetainedTopics.create(admin, NAME, 1, NEEDED);
        }
    }

    /// The source's state in the topic.
    ///
    /// @param position the newest offset, which may be another owner's
    /// @param sequence the highest sequence number
    /// @param isNumbered false if the newest offset has no sequence number
    public record Stored(Optional<Claim> claim, Optional<ByteBuffer> position, long sequence, boolean isNumbered) {}

    /// @param isolation `READ_COMMITTED` waits for open transactions
    public Stored read(Admin admin, IsolationLevel isolation) throws ExecutionException, InterruptedException {
        var records = lastRecords(admin, isolation);
        var newest = records.stream()
                .max(Comparator.comparingLong(record -> sequenceOf(record).orElse(Long.MAX_VALUE)));
        return new Stored(
                newest.map(record -> new Claim(ownerOf(record), Instant.ofEpochMilli(record.timestamp()))),
                newest.filter(record -> Arrays.equals(record.key(), key()))
                        .map(ConsumerRecord::value)
                        .filter(value -> value.length > 0)
                        .map(ByteBuffer::wrap),
                records.stream()
                        .flatMapToLong(record -> sequenceOf(record).stream())
                        .max()
                        .orElse(0),
                newest.stream().allMatch(record -> sequenceOf(record).isPresent()));
    }

    /// Takes over the claim. Must precede any offset write, because sequence numbers continue from the stored ones.
    ///
    /// @param stored the committed state, read after `producer` has fenced the source's previous writer
    public OffsetResolver.InCluster continueFrom(Stored stored, Producer<byte[], byte[]> producer) {
        sequence = stored.sequence();
        var found = stored.position();
        var cluster = new OffsetResolver.InCluster() {
            @Override
            public Optional<ByteBuffer> read() {
                return found;
            }

            @Override
            public void write(Optional<ByteBuffer> position) {
                producer.beginTransaction();
                awaitAcknowledgement(producer.send(record(
                        FIRST_PARTITION, key(), position.map(ByteBuffer::array).orElse(NONE))));
                producer.commitTransaction();
            }
        };
        if (!stored.isNumbered()
                || stored.claim().filter(claim -> !claim.owner().equals(owner)).isPresent()) {
            cluster.write(found);
        }
        return cluster;
    }

    /// Waits for the record. Otherwise the client may send the commit before it, and the cluster rejects that.
    private static void awaitAcknowledgement(Future<RecordMetadata> sent) {
        try {
            sent.get(5, TimeUnit.SECONDS);
        } catch (ExecutionException refused) {
            throw refused.getCause() instanceof KafkaException cause ? cause : new KafkaException(refused.getCause());
        } catch (java.util.concurrent.TimeoutException _) {
            throw new TimeoutException("the broker has not acknowledged the position");
        } catch (InterruptedException stopped) {
            throw new InterruptException(stopped);
        }
    }

    private static OptionalLong sequenceOf(ConsumerRecord<byte[], byte[]> record) {
        return header(record, SEQUENCE).stream().mapToLong(Long::parseLong).findAny();
    }

    /// Returns the record's owner. A record without an owner header identifies only its server.
    private SourceIdentity ownerOf(ConsumerRecord<byte[], byte[]> record) {
        return header(record, OWNER)
                .map(SourceIdentity::parse)
                .orElseGet(() -> new SourceIdentity(
                        header(record, SERVER).orElse(""), owner.started(), owner.slot(), owner.database()));
    }

    private static Optional<String> header(ConsumerRecord<byte[], byte[]> record, String name) {
        return Optional.ofNullable(record.headers().lastHeader(name)).map(header -> new String(header.value(), UTF_8));
    }

    /// Whether the record claims this source's name, for any slot.
    private boolean claimsName(ConsumerRecord<byte[], byte[]> record) {
        return record.headers().lastHeader(OWNER) != null
                && new String(record.key(), UTF_8).endsWith(":\"" + source.name() + "\"}]");
    }

    /// Returns this source's last record in each partition that has one.
    private Collection<ConsumerRecord<byte[], byte[]>> lastRecords(Admin admin, IsolationLevel isolation)
            throws ExecutionException, InterruptedException {
        var ends = ends(admin);
        var settings = new HashMap<>(client);
        settings.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
        settings.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
        settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, isolation.toString());
        settings.put(ConsumerConfig.CLIENT_ID_CONFIG, "relay-positions-" + source.name());
        // Closing the consumer waits for pending fetches on fully read partitions.
        settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 20);
        var deadline = System.nanoTime() + TIMEOUT.toNanos();
        var key = key();
        var found = new HashMap<Integer, ConsumerRecord<byte[], byte[]>>();
        try (var consumer = new KafkaConsumer<byte[], byte[]>(settings)) {
            consumer.assign(ends.keySet());
            consumer.seekToBeginning(ends.keySet());
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                if (System.nanoTime() > deadline) {
                    throw new TimeoutException("%s cannot be read to its end".formatted(NAME));
                }
                for (var record : consumer.poll(Duration.ofMillis(100))) {
                    if (Arrays.equals(record.key(), key) || claimsName(record)) {
                        found.put(record.partition(), record);
                    }
                }
            }
        }
        return found.values();
    }

    /// Returns the high watermarks. Retries, because a new topic's metadata may not have reached every broker.
    private static Map<TopicPartition, Long> ends(Admin admin) throws ExecutionException, InterruptedException {
        for (var attempt = 1; ; attempt++) {
            try {
                return KafkaClients.highWatermarks(admin, NAME);
            } catch (ExecutionException failed) {
                if (attempt == LOOKS_FOR_NEW_TOPIC
                        || !(failed.getCause() instanceof UnknownTopicOrPartitionException)) {
                    throw failed;
                }
                Thread.sleep(BETWEEN_LOOKS);
            }
        }
    }
}
