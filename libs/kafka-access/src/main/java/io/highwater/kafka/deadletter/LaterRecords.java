package io.highwater.kafka.deadletter;

import io.highwater.kafka.internal.Scan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/// Finds, for some keys of one partition, the last record that would overtake a dead letter. It keeps two numbers for
/// each key, and none of the records.
///
/// Thread-safety: none.
final class LaterRecords {

    private final TopicPartition partition;
    private final Predicate<ConsumerRecord<byte[], byte[]>> overtakes;
    private final Map<Long, Key> keys = new HashMap<>();
    private long nextOffset = Long.MAX_VALUE;
    private long readFrom;
    private boolean isComplete;

    private static final class Key {
        private long firstOffset = Long.MAX_VALUE;
        private long lastOffset = -1;
    }

    /// @param overtakes called with each record of the watched keys
    LaterRecords(TopicPartition partition, Predicate<ConsumerRecord<byte[], byte[]>> overtakes) {
        this.partition = partition;
        this.overtakes = overtakes;
    }

    /// Looks for a key from this offset on. Must be called before [#catchUp].
    void watch(long keyHash, long offset) {
        var key = keys.computeIfAbsent(keyHash, _ -> new Key());
        key.firstOffset = Math.min(key.firstOffset, offset);
        nextOffset = Math.min(nextOffset, Math.max(0, offset));
    }

    /// Reads up to the end of the partition, or until the scan times out.
    void catchUp(Scan scan) {
        var whole =
                keys.isEmpty() ? null : scan.wholeOf(List.of(partition.topic())).get(partition);
        if (whole == null) {
            isComplete = false;
            return;
        }
        var range = new Scan.Range(Math.max(nextOffset, whole.start()), whole.end());
        var unread = scan.read(Map.of(partition, range), this::visit).get(partition);
        // Retention may have removed records before or during the scan.
        var start = scan.wholeOf(List.of(partition.topic()))
                .getOrDefault(partition, whole)
                .start();
        readFrom = start > nextOffset ? start : readFrom;
        isComplete = unread == null;
        nextOffset = unread == null ? whole.end() : unread.start();
    }

    private boolean visit(ConsumerRecord<byte[], byte[]> record) {
        var key = record.key() == null ? null : keys.get(DeadLetterId.keyHashOf(record));
        if (key != null && overtakes.test(record)) {
            key.lastOffset = record.offset();
        }
        return true;
    }

    /// Returns the lowest offset from which a watched key is looked for.
    long firstOffsetOf(long keyHash) {
        return Objects.requireNonNull(keys.get(keyHash)).firstOffset;
    }

    /// Returns the offset of a watched key's last overtaking record, or -1.
    long lastOffsetOf(long keyHash) {
        return Objects.requireNonNull(keys.get(keyHash)).lastOffset;
    }

    /// Whether the last scan has reached the end of the partition.
    boolean isComplete() {
        return isComplete;
    }

    /// Whether retention has removed records from this offset on before they were read.
    boolean hasMissedFrom(long offset) {
        return offset < readFrom;
    }

    long nextOffset() {
        return nextOffset;
    }
}
