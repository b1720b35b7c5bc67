package io.highwater.listeners.internal.decode;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.listeners.internal.retry.ServerUnavailableException;
import io.highwater.listeners.internal.topic.TopicProvisioner;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/// Derives message ids from record positions, as `<topic id>-<partition>-<offset>-<timestamp>-<checksum>`. Each id is
/// stored in a header of its record, so that a dead letter keeps it even if the topic is created anew.
///
/// The topic id distinguishes a topic from an earlier one with the same name. Timestamp and checksum distinguish a
/// record from one that had the same offset before the log was truncated.
///
/// Thread-safety: any thread, if no other thread uses the same records.
public final class PositionIds implements AutoCloseable {
    private static final String HEADER = "highwater_id";

    private final Map<String, Object> adminSettings;
    private @Nullable Admin admin;

    PositionIds(Map<String, Object> adminSettings) {
        this.adminSettings = TopicProvisioner.impatient(adminSettings);
    }

    /// Returns the record's position id, or empty if none was assigned.
    static Optional<String> of(ConsumerRecord<?, ?> record) {
        return Records.header(record, HEADER);
    }

    /// Assigns the missing ids. Queries the topic ids each time, as a consumer does not report a recreated topic.
    ///
    /// @throws ServerUnavailableException if the cluster does not respond, or lacks one of the topics
    void assign(List<? extends ConsumerRecord<?, ?>> records) {
        var lacking = records.stream().filter(record -> !hasOwnId(record)).toList();
        if (lacking.isEmpty()) {
            return;
        }
        var topics = describe(lacking.stream().map(ConsumerRecord::topic).collect(Collectors.toSet()));
        for (var record : lacking) {
            var topicId = Objects.requireNonNull(topics.get(record.topic())).topicId();
            var id = "%s-%s-%s-%s-%s"
                    .formatted(topicId, record.partition(), record.offset(), record.timestamp(), checksumOf(record));
            record.headers().remove(HEADER).add(HEADER, id.getBytes(UTF_8));
        }
    }

    /// Whether the id header belongs to this record, and was not copied from another topic or payload.
    private static boolean hasOwnId(ConsumerRecord<?, ?> record) {
        return of(record).filter(id -> id.endsWith(checksumOf(record))).isPresent();
    }

    private static String checksumOf(ConsumerRecord<?, ?> record) {
        var checksum = new CRC32C();
        checksum.update(record.topic().getBytes(UTF_8));
        checksum.update(bytesOf(record.key()));
        checksum.update(bytesOf(record.value()));
        return HexFormat.of().toHexDigits((int) checksum.getValue());
    }

    /// Returns the bytes of a key or value, which may be a string in the record of an untyped listener.
    private static byte[] bytesOf(@Nullable Object content) {
        return content instanceof byte[] bytes
                ? bytes
                : Objects.toString(content, "").getBytes(UTF_8);
    }

    private Map<String, TopicDescription> describe(Set<String> topics) {
        try {
            return admin().describeTopics(topics).allTopicNames().get();
        } catch (ExecutionException | KafkaException | InterruptedException e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new ServerUnavailableException("could not look up the topic id of " + topics, e);
        }
    }

    /// Creates the admin client lazily, because that fails while the broker's host name does not resolve.
    private synchronized Admin admin() {
        if (admin == null) {
            admin = Admin.create(adminSettings);
        }
        return admin;
    }

    @Override
    public synchronized void close() {
        if (admin != null) {
            admin.close(Duration.ZERO);
        }
    }
}
