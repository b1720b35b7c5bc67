package io.highwater.outbox.consume.internal.retry;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// The unfinished records of one partition. A record is waiting, deferred, or delivered to the container. During a
/// retry it is both waiting and delivered.
///
/// Thread-safety: none.
final class PartitionQueue {
    private final NavigableMap<Long, WaitingRecord> byOffset = new TreeMap<>();
    private final Map<RecordKey, NavigableSet<WaitingRecord>> byKey = new HashMap<>();

    /// The first record of each key that is not running, ordered by due time.
    private final NavigableSet<WaitingRecord> heads = new TreeSet<>(
            Comparator.<WaitingRecord>comparingLong(head -> head.dueMs).thenComparingLong(WaitingRecord::offset));

    private final Set<RecordKey> running;
    private List<ConsumerRecord<?, ?>> delivered = List.of();

    /// The rest of a batch that has ended early, in order. None of these records' keys is waiting.
    private final List<ConsumerRecord<?, ?>> deferred = new ArrayList<>();

    private long deferredSinceMs;
    private long bytes;

    /// Whether records also wait for a worker, and not only because of a failure.
    private boolean hasWorkers;

    /// @param running the keys that workers are handling, shared with the consumer's other partitions
    PartitionQueue(Set<RecordKey> running) {
        this.running = running;
    }

    /// Queues the records whose key is waiting, and returns the others as delivered.
    ///
    /// @param fetched the records of a poll; must not be empty
    List<ConsumerRecord<?, ?>> admit(List<? extends ConsumerRecord<?, ?>> fetched, long nowMs) {
        removeFrom(fetched.getFirst().offset());
        var free = new ArrayList<ConsumerRecord<?, ?>>();
        for (var record : fetched) {
            if (!byKey.isEmpty() && byKey.containsKey(RecordKey.of(record))) {
                add(record, nowMs);
            } else {
                free.add(record);
            }
        }
        delivered = List.copyOf(free);
        return free;
    }

    /// Queues all fetched records, of which there must be at least one, for the workers.
    void enqueue(List<? extends ConsumerRecord<?, ?>> fetched, long nowMs) {
        hasWorkers = true;
        removeFrom(fetched.getFirst().offset());
        fetched.forEach(record -> add(record, nowMs));
    }

    /// Removes the records from this offset on, which are fetched again after a seek or a rebalance.
    private void removeFrom(long offset) {
        List.copyOf(byOffset.tailMap(offset).values()).forEach(this::remove);
    }

    /// Returns the earliest due time, or `Long.MAX_VALUE` if no record is waiting.
    long nextDueMs() {
        return heads.isEmpty() ? Long.MAX_VALUE : heads.first().dueMs;
    }

    List<ConsumerRecord<?, ?>> deliverNext(int maxRecords) {
        delivered = next(maxRecords);
        return new ArrayList<>(delivered);
    }

    List<ConsumerRecord<?, ?>> startNext(int maxRecords) {
        var records = next(maxRecords);
        running.add(RecordKey.of(heads.removeFirst().record));
        return records;
    }

    /// Requeues a key whose worker has finished, behind the keys that are already due.
    void requeue(RecordKey key, long nowMs) {
        headOf(key).ifPresent(head -> postpone(head, Math.max(head.dueMs, nowMs)));
    }

    Optional<WaitingRecord> headOf(RecordKey key) {
        return Optional.ofNullable(byKey.get(key)).map(NavigableSet::first);
    }

    /// Returns records of the key that is due first. A failed record is returned alone, or it would fail its batch.
    private List<ConsumerRecord<?, ?>> next(int maxRecords) {
        var head = heads.first();
        return Objects.requireNonNull(byKey.get(RecordKey.of(head.record))).stream()
                .limit(head.failures() > 0 ? 1 : maxRecords)
                .<ConsumerRecord<?, ?>>map(waiting -> waiting.record)
                .toList();
    }

    List<ConsumerRecord<?, ?>> deliverDeferred() {
        delivered = List.copyOf(deferred);
        deferred.clear();
        return new ArrayList<>(delivered);
    }

    /// Ends the delivery. Failed records and later ones of their keys wait; other unfinished ones are deferred.
    void settle(LongPredicate isUnfinished, LongPredicate hasFailed, long nowMs) {
        for (var record : delivered) {
            if (!isUnfinished.test(record.offset())) {
                find(record.offset()).ifPresent(this::remove);
            } else if (hasFailed.test(record.offset()) || byKey.containsKey(RecordKey.of(record))) {
                add(record, nowMs);
            } else {
                deferred.add(record);
                deferredSinceMs = nowMs;
            }
        }
        delivered = List.of();
    }

    boolean hasDelivered() {
        return !delivered.isEmpty();
    }

    void redeliverAt(long dueMs) {
        delivered.forEach(record -> find(record.offset()).ifPresent(waiting -> postpone(waiting, dueMs)));
        settle(offset -> true, offset -> true, dueMs);
    }

    Optional<WaitingRecord> find(long offset) {
        return Optional.ofNullable(byOffset.get(offset));
    }

    void postpone(WaitingRecord waiting, long dueMs) {
        change(waiting, ofKey -> waiting.dueMs = dueMs);
    }

    void remove(WaitingRecord waiting) {
        if (byOffset.remove(waiting.offset(), waiting)) { // A worker may outlast a revocation or a seek.
            bytes -= waiting.bytes;
            change(waiting, ofKey -> ofKey.remove(waiting));
        }
    }

    /// Returns the lowest unfinished offset, or `Long.MAX_VALUE` if all records are finished.
    long firstUnfinishedOffset() {
        return Math.min(
                byOffset.isEmpty() ? Long.MAX_VALUE : byOffset.firstKey(),
                Math.min(firstOffsetOf(delivered), firstOffsetOf(deferred)));
    }

    private static long firstOffsetOf(List<ConsumerRecord<?, ?>> records) {
        return records.isEmpty() ? Long.MAX_VALUE : records.getFirst().offset();
    }

    int deferredCount() {
        return deferred.size();
    }

    long deferredSinceMs() {
        return deferredSinceMs;
    }

    int size() {
        return byOffset.size();
    }

    /// Counts the records that have failed, or wait behind a failed record.
    int failingCount() {
        return hasWorkers
                ? byKey.values().stream()
                        .filter(ofKey -> ofKey.first().failures() > 0)
                        .mapToInt(Set::size)
                        .sum()
                : size();
    }

    long bytes() {
        return bytes;
    }

    private void add(ConsumerRecord<?, ?> record, long nowMs) {
        var waiting = new WaitingRecord(record, nowMs);
        if (byOffset.putIfAbsent(record.offset(), waiting) == null) {
            bytes += waiting.bytes;
            change(waiting, ofKey -> ofKey.add(waiting));
        }
    }

    /// Changes the records of a key, and updates the key's entry in `heads`.
    private void change(WaitingRecord waiting, Consumer<Set<WaitingRecord>> change) {
        var key = RecordKey.of(waiting.record);
        var ofKey =
                byKey.computeIfAbsent(key, unused -> new TreeSet<>(Comparator.comparingLong(WaitingRecord::offset)));
        if (!ofKey.isEmpty()) {
            heads.remove(ofKey.first());
        }
        change.accept(ofKey);
        if (ofKey.isEmpty()) {
            byKey.remove(key);
        } else if (!running.contains(key)) {
            heads.add(ofKey.first());
        }
    }
}
