package io.highwater.relay.quarantine;

import io.highwater.relay.forwarding.QuarantineCause.Reason;
import io.highwater.relay.forwarding.QuarantineRecords;
import io.highwater.relay.source.KafkaClients;
import io.highwater.relay.source.RelaySettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/// Reads one source's held rows from the quarantine topic, without those that a [Receipt] or a [Decision] has
/// closed. Reads up to the high watermark, because another source's open transaction can precede this source's records.
///
/// Thread-safety: none. Calls throw a `KafkaException` or an `ExecutionException` if the cluster fails.
final class HeldRowReader implements AutoCloseable {
    private static final int PAGE_BYTES = 2 * 1024 * 1024;

    private final String source;
    private final RelaySettings settings;
    private final TopicPartition partition;
    private final Map<TopicPartition, Long> nextOffsets = new HashMap<>();
    private final Map<String, Long> releasedByTopic = new HashMap<>();
    private final Map<String, Decision> decisions = new HashMap<>();
    private final Map<String, Uuid> topicIds = new HashMap<>();
    private long highestNumber;
    private long knownEnd;
    private @Nullable Admin admin;
    private @Nullable KafkaConsumer<byte[], byte[]> consumer;

    /// A held row that is neither released nor discarded.
    record Open(String id, String topic, Reason reason, long number, ConsumerRecord<byte[], byte[]> record) {
        long offset() {
            return record.offset();
        }
    }

    HeldRowReader(String source, RelaySettings settings) {
        this.source = source;
        this.settings = settings;
        this.partition = new TopicPartition(settings.quarantineTopic(), 0);
    }

    /// Returns the highest number in any row or receipt read so far. Receipts can outlive their rows.
    long highestNumber() {
        return highestNumber;
    }

    /// Returns an offset that no future held row lies before.
    long knownEnd() {
        return knownEnd;
    }

    /// Reads the new receipts and decisions, and returns whether there was a decision about the source.
    boolean catchUp() throws ExecutionException, InterruptedException {
        var before = decisions.size();
        ends(settings.decisionsTopic())
                .forEach((part, end) -> readOn(
                        part,
                        end,
                        record -> Decision.of(record)
                                .filter(decision -> source.equals(decision.source()))
                                .ifPresent(decision -> decisions.put(decision.id(), decision))));
        readOn(
                partition,
                end(),
                record -> Receipt.of(record)
                        .filter(receipt -> receipt.source().equals(source))
                        .ifPresent(this::note));
        return decisions.size() > before;
    }

    private void note(Receipt receipt) {
        releasedByTopic.merge(receipt.topic(), receipt.upTo(), Math::max);
        highestNumber = Math.max(highestNumber, receipt.upTo());
    }

    private void readOn(TopicPartition part, long end, Consumer<ConsumerRecord<byte[], byte[]>> reader) {
        var from = nextOffsets.getOrDefault(part, 0L);
        if (from < end) {
            KafkaClients.read(consumer(), part, from, end, record -> {
                reader.accept(record);
                return true;
            });
            nextOffsets.put(part, end);
        }
    }

    /// Returns the offset before which the quarantine's retention has removed all records.
    long startOffset() {
        return consumer().beginningOffsets(List.of(partition)).getOrDefault(partition, 0L);
    }

    /// Returns the topic's next open rows: at most `maxRows`, and about two megabytes.
    List<Open> page(String topic, long fromOffset, int maxRows) throws ExecutionException, InterruptedException {
        var page = new ArrayList<Open>();
        var bytes = new AtomicLong();
        read(fromOffset, open -> {
            if (open.topic().equals(topic)) {
                page.add(open);
                bytes.addAndGet(open.record().serializedValueSize());
            }
            return page.size() < maxRows && bytes.get() < PAGE_BYTES;
        });
        return page;
    }

    /// Passes `reader` the open rows from that offset on, until it returns false.
    void read(long fromOffset, Predicate<Open> reader) throws ExecutionException, InterruptedException {
        var end = end();
        if (fromOffset < end) {
            KafkaClients.read(
                    consumer(),
                    partition,
                    fromOffset,
                    end,
                    record -> ifOpen(record).map(reader::test).orElse(true));
        }
    }

    private Optional<Open> ifOpen(ConsumerRecord<byte[], byte[]> record) {
        var number = QuarantineRecords.heldNumber(record).orElse(0);
        if (number == 0) {
            return Optional.empty();
        }
        var row = QuarantinedRow.of(record);
        if (!row.source().equals(source)) {
            return Optional.empty();
        }
        highestNumber = Math.max(highestNumber, number);
        var reason =
                row.reason().startsWith(Reason.FORBIDDEN_TOPIC.name()) ? Reason.FORBIDDEN_TOPIC : Reason.UNKNOWN_TOPIC;
        return number <= releasedByTopic.getOrDefault(row.topic(), 0L) || isDecided(row)
                ? Optional.empty()
                : Optional.of(new Open(row.id(), row.topic(), reason, number, record));
    }

    private boolean isDecided(QuarantinedRow row) {
        return !decisions.isEmpty()
                && Stream.of(row.id(), row.withDistinctId().id())
                        .map(decisions::get)
                        .anyMatch(decision -> decision != null
                                && decision.covers(row)
                                && !row.at().isAfter(decision.quarantinedAt()));
    }

    /// Returns those of the topics that exist and that the relay may describe.
    List<String> describable(List<String> topics) throws ExecutionException, InterruptedException {
        var found = new ArrayList<String>();
        for (var answer : admin().describeTopics(topics).topicNameValues().values()) {
            try {
                found.add(answer.get().name());
            } catch (ExecutionException failed) {
                if (!(failed.getCause() instanceof UnknownTopicOrPartitionException
                        || failed.getCause() instanceof TopicAuthorizationException)) {
                    throw failed;
                }
            }
        }
        return found;
    }

    private long end() throws ExecutionException, InterruptedException {
        knownEnd = ends(partition.topic()).getOrDefault(partition, 0L);
        return knownEnd;
    }

    /// Returns the high watermarks of a topic that may not exist yet.
    ///
    /// @throws KafkaException if the topic was deleted since the last call, which voids all offsets
    private Map<TopicPartition, Long> ends(String topic) throws ExecutionException, InterruptedException {
        var id = QuarantineTopics.describe(admin(), topic).map(TopicDescription::topicId);
        if (topicIds.containsKey(topic) && !id.equals(Optional.of(topicIds.get(topic)))) {
            throw new KafkaException("topic %s was deleted".formatted(topic));
        }
        id.ifPresent(known -> topicIds.put(topic, known));
        return id.isPresent() ? KafkaClients.highWatermarks(admin(), topic) : Map.of();
    }

    private Admin admin() {
        if (admin == null) {
            admin = KafkaClients.admin(settings);
        }
        return admin;
    }

    private KafkaConsumer<byte[], byte[]> consumer() {
        if (consumer == null) {
            consumer = KafkaClients.consumer(settings, "relay-held-" + source);
        }
        return consumer;
    }

    /// Closes the clients. The next call opens new ones.
    @Override
    public void close() {
        if (admin != null) {
            admin.close(Duration.ZERO);
            admin = null;
        }
        if (consumer != null) {
            consumer.close();
            consumer = null;
        }
    }
}
