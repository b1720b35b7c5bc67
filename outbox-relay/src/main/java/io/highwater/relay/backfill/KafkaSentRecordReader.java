package io.highwater.relay.backfill;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.relay.forwarding.ForwardingFailedException;
import io.highwater.relay.source.KafkaClients;
import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.Source;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads committed records from Kafka.
///
/// Thread-safety: none; owned by the engine's thread.
final class KafkaSentRecordReader implements SentRecordReader {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaSentRecordReader.class);

    private final Source source;
    private final RelaySettings settings;
    private final Set<String> warnedTopics = new HashSet<>();
    private @Nullable KafkaConsumer<byte[], byte[]> consumer;

    KafkaSentRecordReader(Source source, RelaySettings settings) {
        this.source = source;
        this.settings = settings;
    }

    @Override
    public Topic open(String topic, Instant from) {
        try (var admin = KafkaClients.admin(settings)) {
            var ends = KafkaClients.highWatermarks(admin, topic);
            var firsts = KafkaClients.offsets(admin, ends.keySet(), OffsetSpec.forTimestamp(from.toEpochMilli()));
            var starts = KafkaClients.offsets(admin, ends.keySet(), OffsetSpec.earliest());
            // Older rows may have gone to a since deleted topic. This read also tests the Read permission.
            var begun = cursors(starts, ends).stream()
                    .flatMap(cursor -> cursor.read(1).stream())
                    .map(Sent::created)
                    .max(Comparator.naturalOrder())
                    .orElse(Instant.MAX);
            var drops = starts.values().stream().anyMatch(start -> start > 0) || mayBeCompacted(admin, topic);
            return new Topic(List.copyOf(cursors(firsts, ends)), drops ? Instant.MAX : begun);
        } catch (ExecutionException | KafkaException failed) {
            switch (failed instanceof ExecutionException ? failed.getCause() : failed) {
                case UnknownTopicOrPartitionException _ -> {}
                case AuthorizationException _ -> mayRepeat(topic, "the relay may not read the topic");
                case null, default ->
                    throw new ForwardingFailedException(KafkaClients.complaint(settings, failed), failed);
            }
            return new Topic(List.of(), Instant.MIN);
        } catch (InterruptedException stopped) {
            throw new InterruptException(stopped);
        }
    }

    private static boolean mayBeCompacted(Admin admin, String topic) throws ExecutionException, InterruptedException {
        try {
            return admin
                    .describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, topic)))
                    .all()
                    .get()
                    .values()
                    .stream()
                    .map(config -> config.get("cleanup.policy"))
                    .anyMatch(policy -> policy == null || !"delete".equals(policy.value()));
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof RetriableException) {
                throw failed;
            }
            return true;
        }
    }

    private List<Cursor> cursors(Map<TopicPartition, Long> firsts, Map<TopicPartition, Long> ends) {
        return firsts.entrySet().stream()
                .filter(first -> first.getValue() >= 0)
                .map(first -> new Cursor(first.getKey(), first.getValue(), ends.getOrDefault(first.getKey(), 0L)))
                .toList();
    }

    private final class Cursor implements Partition {
        private final TopicPartition partition;
        private final long end;
        private long offset;

        Cursor(TopicPartition partition, long offset, long end) {
            this.partition = partition;
            this.offset = offset;
            this.end = end;
        }

        @Override
        public List<Sent> next(int most) {
            try {
                return read(most);
            } catch (KafkaException failed) {
                throw new ForwardingFailedException(KafkaClients.complaint(settings, failed), failed);
            }
        }

        List<Sent> read(int most) {
            if (consumer == null) {
                consumer = KafkaClients.consumer(settings, "relay-heal-" + source.name());
            }
            var found = new ArrayList<Sent>();
            KafkaClients.read(consumer, partition, offset, end, record -> {
                if (record.offset() < end) {
                    found.add(new Sent(header(record, "ce_id"), created(record), record.offset()));
                }
                return found.size() < most;
            });
            offset = found.size() < most ? end : found.getLast().offset() + 1;
            return found;
        }
    }

    private static Instant created(ConsumerRecord<byte[], byte[]> record) {
        try {
            return Instant.parse(header(record, "ce_time"));
        } catch (DateTimeException _) { // a record from another producer
            return Instant.ofEpochMilli(record.timestamp());
        }
    }

    private static String header(ConsumerRecord<byte[], byte[]> record, String name) {
        var header = record.headers().lastHeader(name);
        return header == null || header.value() == null ? "" : new String(header.value(), UTF_8);
    }

    @Override
    public void mayRepeat(String topic, String why) {
        if (warnedTopics.add(topic)) {
            LOG.atWarn()
                    .addKeyValue("source", source.name())
                    .addKeyValue("topic", topic)
                    .log("{}: the backfill may send rows a second time to {}: {}", source.name(), topic, why);
        }
    }

    @Override
    public void close() {
        if (consumer != null) {
            consumer.close();
        }
    }
}
