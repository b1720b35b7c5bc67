package io.highwater.relay.healing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.relay.forwarding.ForwardingFailedException;
import io.highwater.relay.forwarding.OutboxRow;
import io.highwater.relay.source.Clients;
import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.Source;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells a heal which rows are in their topics already. Rows come oldest first, and a record has its row's time,
/// so a topic is read once, from the time of its first row. In doubt a row counts as not sent.
///
/// Thread-safety: none; owned by the engine's thread.
final class SentRows {
    private static final Logger LOG = LoggerFactory.getLogger(SentRows.class);

    /// About 7 MB.
    private static final int MOST_RECORDS = 100_000;

    private final Source source;
    private final RelaySettings settings;
    private final Set<String> readTopics = new HashSet<>();
    private final Set<UUID> digests = new HashSet<>();

    SentRows(Source source, RelaySettings settings) {
        this.source = source;
        this.settings = settings;
    }

    /// @throws ForwardingFailedException if the cluster does not answer
    boolean contains(OutboxRow row) {
        if (readTopics.add(row.topic())) {
            read(row.topic(), row.created());
        }
        return digests.contains(digest(row.topic(), row.id(), row.created().toString()));
    }

    /// With the time, because a service may write one message twice on purpose.
    private static UUID digest(String topic, String id, String time) {
        return UUID.nameUUIDFromBytes(String.join(" ", topic, id, time).getBytes(UTF_8));
    }

    private void read(String topic, Instant from) {
        try (var admin = Clients.admin(settings);
                var consumer = Clients.consumer(settings, "relay-heal-" + source.name())) {
            var ends = Clients.highWatermarks(admin, topic);
            var firsts = Clients.offsets(admin, ends.keySet(), OffsetSpec.forTimestamp(from.toEpochMilli()));
            ends.forEach((partition, end) -> {
                var first = firsts.getOrDefault(partition, -1L);
                if (first >= 0) {
                    Clients.read(consumer, partition, first, end, this::note);
                }
            });
            if (digests.size() >= MOST_RECORDS) {
                mayRepeat(topic, "there are more than %s records to compare".formatted(MOST_RECORDS));
            }
        } catch (ExecutionException | KafkaException failed) {
            switch (failed instanceof ExecutionException ? failed.getCause() : failed) {
                case UnknownTopicOrPartitionException _ -> {}
                case AuthorizationException _ -> mayRepeat(topic, "the relay may not read the topic");
                case null, default -> throw new ForwardingFailedException(Clients.complaint(settings, failed), failed);
            }
        } catch (InterruptedException stopped) {
            throw new InterruptException(stopped);
        }
    }

    private boolean note(ConsumerRecord<byte[], byte[]> record) {
        digests.add(digest(record.topic(), header(record, "ce_id"), header(record, "ce_time")));
        return digests.size() < MOST_RECORDS;
    }

    private static String header(ConsumerRecord<byte[], byte[]> record, String name) {
        var header = record.headers().lastHeader(name);
        return header == null || header.value() == null ? "" : new String(header.value(), UTF_8);
    }

    private void mayRepeat(String topic, String why) {
        LOG.atWarn()
                .addKeyValue("source", source.name())
                .addKeyValue("topic", topic)
                .log("{}: the heal may send rows a second time to {}: {}", source.name(), topic, why);
    }
}
