package io.highwater.listeners.internal.position;

import io.highwater.listeners.internal.position.PositionTable.Passed;
import io.highwater.listeners.internal.queue.RecordKey;
import io.highwater.outbox.internal.tenant.TenantDatabase;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;

/// Recognizes the records that one consumer reads again after its group had finished them, as after a reset of its
/// offsets. For those whose inbox rows have expired, this takes the inbox's place. A record that is read for the first
/// time costs no query.
///
/// Thread-safety: [#fetched] and [#revoked] by the consumer's thread, the rest by any.
public final class PassedOffsets {
    private final String group;
    private final PositionTracker tracker;
    private final PositionTable table;
    private final TopicIds topicIds;
    private final Map<TopicPartition, Long> nextFetched = new HashMap<>();

    /// The passed offsets of each topic, as they were when the consumer last began or went back in it.
    private volatile Map<Source, Map<Integer, Passed>> loaded = new ConcurrentHashMap<>();

    private record Source(TenantDatabase database, String topic) {}

    PassedOffsets(String group, PositionTracker tracker, PositionTable table, TopicIds topicIds) {
        this.group = group;
        this.tracker = tracker;
        this.table = table;
        this.topicIds = topicIds;
    }

    /// Must be called for each poll, before its records are handled.
    public void fetched(ConsumerRecords<?, ?> records) {
        for (var partition : records.partitions()) {
            var fetched = records.records(partition);
            var expected = nextFetched.put(partition, fetched.getLast().offset() + 1);
            if (expected == null || fetched.getFirst().offset() < expected) {
                topicIds.forget();
                loaded = new ConcurrentHashMap<>();
            }
        }
    }

    public void revoked(Collection<TopicPartition> partitions) {
        partitions.forEach(nextFetched::remove);
    }

    /// Returns those of the records that the group has finished before. It must be called outside a transaction.
    ///
    /// @throws ServerUnavailableException if the cluster does not respond
    public Reread among(List<? extends ConsumerRecord<?, ?>> records) {
        var partitions = new HashMap<TopicPartition, String>();
        for (var record : records) {
            var ofTopic = loaded.computeIfAbsent(
                    new Source(table.database(), record.topic()),
                    _ -> new ConcurrentHashMap<>(tracker.passed(group, record.topic())));
            var passed = ofTopic.getOrDefault(record.partition(), Passed.NONE);
            if (passed.contains(record.offset())) {
                partitions.put(RecordKey.partitionOf(record), topicIds.of(record.topic()));
            } else if (record.offset() < passed.firstOffset()) {
                var place = new GroupPartition(group, RecordKey.partitionOf(record));
                tracker.beginBackfill(place, record.offset(), topicIds);
                ofTopic.put(record.partition(), new Passed(record.offset(), passed.nextOffset()));
            }
        }
        return new Reread(partitions);
    }

    /// Returns the answer for records that must not count as finished, whatever their offsets.
    public Reread none() {
        return new Reread(Map.of());
    }

    /// The partitions in which a transaction reads records again.
    public final class Reread {
        private final Map<TopicPartition, String> topicIdsOf;

        private Reread(Map<TopicPartition, String> topicIdsOf) {
            this.topicIdsOf = topicIdsOf;
        }

        public boolean isEmpty() {
            return topicIdsOf.isEmpty();
        }

        /// Queries for which records the inbox may have deleted its rows by now.
        public Predicate<ConsumerRecord<?, ?>> forgotten() {
            if (isEmpty()) {
                return _ -> false;
            }
            var horizons = table.horizons(group, topicIdsOf);
            return record -> Optional.ofNullable(horizons.get(RecordKey.partitionOf(record)))
                    .filter(horizon -> horizon.covers(record))
                    .isPresent();
        }
    }
}
