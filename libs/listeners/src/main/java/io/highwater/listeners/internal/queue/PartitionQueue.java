package io.highwater.listeners.internal.queue;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// The unfinished records of one partition, in the order of their arrival and by key.
///
/// Thread-safety: none.
final class PartitionQueue {
    private final Set<QueuedRecord> records = new LinkedHashSet<>();
    private final Map<RecordKey, Deque<QueuedRecord>> byKey = new HashMap<>();
    private long bytes;

    /// The first records of the keys that are not running and have not failed.
    final NavigableSet<QueuedRecord> ready = new TreeSet<>(Comparator.comparingLong(head -> head.sequence));

    /// The workers' time that the partition has had.
    final FairShare.Account time = new FairShare.Account();

    boolean isPaused;

    /// The keys that a redrive is about to use, as long as no record of theirs is fetched.
    final Set<RecordKey> watched = new HashSet<>();

    /// Returns whether the record is the first of its key.
    boolean add(QueuedRecord queued) {
        records.add(queued);
        bytes += queued.bytes;
        var ofKey = byKey.computeIfAbsent(queued.key, key -> new ArrayDeque<>(1));
        ofKey.add(queued);
        return ofKey.size() == 1;
    }

    void remove(QueuedRecord queued) {
        records.remove(queued);
        bytes -= queued.bytes;
        var ofKey = Objects.requireNonNull(byKey.get(queued.key));
        ofKey.remove(queued);
        if (ofKey.isEmpty()) {
            byKey.remove(queued.key);
        }
    }

    Optional<QueuedRecord> headOf(RecordKey key) {
        return Optional.ofNullable(byKey.get(key)).map(Deque::getFirst);
    }

    /// Returns the records of one key that can share a transaction, in order.
    Stream<QueuedRecord> batchOf(RecordKey key) {
        return Objects.requireNonNull(byKey.get(key)).stream().takeWhile(queued -> !queued.runsAlone());
    }

    /// Returns the records of all ready keys that can share a transaction, in order.
    Stream<QueuedRecord> batchOfAllKeys() {
        return records.stream()
                .filter(queued -> headOf(queued.key).filter(ready::contains).isPresent())
                .takeWhile(queued -> !queued.runsAlone());
    }

    /// Returns the fetched record with the lowest offset, apart from those of some tenants.
    Optional<ConsumerRecord<byte[], byte[]>> lowest(Set<String> ignoredTenants) {
        return records.stream()
                .filter(queued -> queued.redrive == null && !ignoredTenants.contains(queued.key.tenant()))
                .map(queued -> queued.record)
                .min(Comparator.comparingLong(ConsumerRecord::offset));
    }

    void cancelRedrives() {
        records.stream().flatMap(queued -> Stream.ofNullable(queued.redrive)).forEach(redrive -> redrive.cancel(false));
    }

    int size() {
        return records.size();
    }

    /// Counts the records that have used up an attempt, or wait behind such a record.
    int failingCount() {
        return byKey.values().stream()
                .filter(ofKey -> ofKey.getFirst().usedAttempts() > 0)
                .mapToInt(Deque::size)
                .sum();
    }

    long bytes() {
        return bytes;
    }
}
