package io.highwater.outbox.consume.internal.retry;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/// The records that one consumer has fetched and not finished. It decides which are delivered next, which partitions
/// must pause, and how far offsets may be committed. Pure: no I/O, and the time is an argument.
///
/// Thread-safety: any thread.
public final class RetryQueue {
    /// What has made the container drop a batch may happen again.
    private static final long REDELIVERY_DELAY_MS = 1_000;

    private final long maxBytes;
    private final int maxPollRecords;
    private final LongSupplier nowMs;
    private final Map<TopicPartition, PartitionQueue> partitions = new HashMap<>();

    /// Where the container has acknowledged an unfinished record. A partition stays here when it is revoked, because
    /// the container may commit that later, even after the partition has come back.
    private final Set<TopicPartition> reordered = new HashSet<>();

    /// The keys that workers have. A key stays here when its partition is revoked, because that may come back at once.
    private final Set<RecordKey> running = new HashSet<>();

    /// @param maxBytes of heap for waiting records, from which on partitions are [#full]
    /// @param nowMs    not negative, and never goes back
    RetryQueue(long maxBytes, int maxPollRecords, LongSupplier nowMs) {
        this.maxBytes = maxBytes;
        this.maxPollRecords = maxPollRecords;
        this.nowMs = nowMs;
    }

    /// What was delivered of these partitions is finished.
    public synchronized void complete(Collection<TopicPartition> delivered) {
        queuesOf(delivered).forEach(queue -> queue.settle(offset -> false, offset -> false, nowMs()));
    }

    /// As [#complete], except for the unfinished records. Those that need not wait are deferred: they come again in
    /// their order, before their partition is read on.
    ///
    /// @param failed those of the unfinished ones whose keys must wait; they are due at once
    public synchronized void completeExcept(
            Collection<TopicPartition> delivered,
            Collection<? extends ConsumerRecord<?, ?>> unfinished,
            Collection<? extends ConsumerRecord<?, ?>> failed) {
        var unfinishedOffsets = offsetsOf(unfinished);
        var failedOffsets = offsetsOf(failed);
        reordered.addAll(unfinishedOffsets.keySet());
        for (var partition : delivered) {
            queueOf(partition)
                    .ifPresent(queue -> queue.settle(
                            unfinishedOffsets.getOrDefault(partition, Set.of())::contains,
                            failedOffsets.getOrDefault(partition, Set.of())::contains,
                            nowMs()));
        }
    }

    private static Map<TopicPartition, Set<Long>> offsetsOf(Collection<? extends ConsumerRecord<?, ?>> records) {
        return records.stream()
                .collect(Collectors.groupingBy(
                        RecordKey::partitionOf, Collectors.mapping(ConsumerRecord::offset, Collectors.toSet())));
    }

    /// For a listener of single records: this one is finished, and so are those that were delivered before it.
    synchronized void completeThrough(ConsumerRecord<?, ?> record) {
        queueOf(RecordKey.partitionOf(record)).ifPresent(queue -> queue.completeBefore(record.offset() + 1));
    }

    /// For a listener of single records: this one waits, and is due at once.
    ///
    /// @return false if it is not known as delivered, as after a revocation
    public synchronized boolean hold(ConsumerRecord<?, ?> record) {
        var partition = RecordKey.partitionOf(record);
        var queue = partitions.get(partition);
        if (queue == null || !queue.hold(record.offset(), nowMs())) {
            return false;
        }
        reordered.add(partition);
        return true;
    }

    /// As [#hold], if an earlier record of its key waits. After a failed commit, the container brings a record again
    /// that waits already.
    synchronized boolean holdIfKeyWaits(ConsumerRecord<?, ?> record) {
        var queue = partitions.get(RecordKey.partitionOf(record));
        if (queue == null) {
            return false;
        }
        queue.completeBefore(record.offset());
        return queue.isBehindOther(record) && (hold(record) || find(record).isPresent());
    }

    /// Whether the listener has not finished what was delivered of these partitions.
    public synchronized boolean hasDelivered(Collection<TopicPartition> delivered) {
        return queuesOf(delivered).anyMatch(PartitionQueue::hasDelivered);
    }

    /// For a container that has dropped its batch: a retry must not count as finished, or its key would go on.
    public synchronized void redeliver() {
        queuesOf(reordered).forEach(queue -> queue.redeliverAt(nowMs() + REDELIVERY_DELAY_MS));
    }

    /// Empty if it does not wait: its partition was revoked while it was handled.
    public synchronized Optional<WaitingRecord> find(ConsumerRecord<?, ?> record) {
        return queueOf(RecordKey.partitionOf(record)).flatMap(queue -> queue.find(record.offset()));
    }

    public synchronized void postpone(WaitingRecord waiting, long delayMs) {
        queueOf(RecordKey.partitionOf(waiting.record)).ifPresent(queue -> queue.postpone(waiting, nowMs() + delayMs));
    }

    /// For one that has become a dead letter.
    public synchronized void remove(WaitingRecord waiting) {
        queueOf(RecordKey.partitionOf(waiting.record)).ifPresent(queue -> queue.remove(waiting));
    }

    /// Forgets their records. The next owner reads them again.
    synchronized void revoke(Collection<TopicPartition> revoked) {
        revoked.forEach(partitions::remove);
    }

    /// These partitions share the limit. All others count as revoked.
    synchronized void assign(Set<TopicPartition> assignment) {
        partitions.keySet().retainAll(assignment);
        assignment.forEach(this::queueFor);
    }

    /// Keeps the records whose key waits, and delivers the others.
    synchronized List<ConsumerRecord<?, ?>> admit(
            TopicPartition partition, List<? extends ConsumerRecord<?, ?>> fetched) {
        return fetched.isEmpty() ? List.of() : queueFor(partition).admit(fetched, nowMs());
    }

    /// Keeps all records for the workers of a [ConcurrentConsumer].
    synchronized void enqueue(TopicPartition partition, List<? extends ConsumerRecord<?, ?>> fetched) {
        if (!fetched.isEmpty()) {
            reordered.add(partition);
            queueFor(partition).enqueue(fetched, nowMs());
        }
    }

    /// Returns records of one key, which counts as running until [#endKey]; none if nothing is due.
    synchronized List<ConsumerRecord<?, ?>> startKey(Set<TopicPartition> among) {
        return dueFirst(among).map(queue -> queue.startNext(maxPollRecords)).orElse(List.of());
    }

    /// A worker has finished this record.
    public synchronized void completeRecord(ConsumerRecord<?, ?> record) {
        findSame(record).ifPresent(this::remove);
    }

    synchronized void postponeKey(RecordKey key, long delayMs) {
        queueOf(key.partition()).flatMap(queue -> queue.headOf(key)).ifPresent(head -> postpone(head, delayMs));
    }

    synchronized void endKey(RecordKey key) {
        running.remove(key);
        queueOf(key.partition()).ifPresent(queue -> queue.requeue(key, nowMs()));
    }

    /// False after a revocation or a seek, and when the record is finished.
    public synchronized boolean contains(ConsumerRecord<?, ?> record) {
        return findSame(record).isPresent();
    }

    /// Empty if the record was fetched anew, because earlier ones of its key may have come again with it.
    private Optional<WaitingRecord> findSame(ConsumerRecord<?, ?> record) {
        return find(record).filter(waiting -> waiting.record.equals(record));
    }

    synchronized int runningCount() {
        return running.size();
    }

    synchronized Set<TopicPartition> runningPartitions() {
        return running.stream().map(RecordKey::partition).collect(Collectors.toSet());
    }

    /// When the next record of these partitions is due; `Long.MAX_VALUE` if none waits.
    synchronized long nextDueMs(Set<TopicPartition> among) {
        return queuesOf(among).mapToLong(PartitionQueue::nextDueMs).min().orElse(Long.MAX_VALUE);
    }

    /// Records of one key; none if nothing is due in these partitions.
    synchronized List<ConsumerRecord<?, ?>> deliverDue(Set<TopicPartition> among) {
        return dueFirst(among).map(queue -> queue.deliverNext(maxPollRecords)).orElse(List.of());
    }

    private Optional<PartitionQueue> dueFirst(Set<TopicPartition> among) {
        return queuesOf(among)
                .min(Comparator.comparingLong(PartitionQueue::nextDueMs))
                .filter(queue -> queue.nextDueMs() <= nowMs());
    }

    /// The records of the partition that has been deferred longest; none if these partitions have none.
    synchronized List<ConsumerRecord<?, ?>> deliverDeferred(Set<TopicPartition> among) {
        return queuesOf(withDeferred(among))
                .min(Comparator.comparingLong(PartitionQueue::deferredSinceMs))
                .map(PartitionQueue::deliverDeferred)
                .orElse(List.of());
    }

    /// Those of the partitions that have deferred records, and therefore must not be fetched.
    synchronized List<TopicPartition> withDeferred(Set<TopicPartition> among) {
        return among.stream()
                .filter(partition ->
                        queueOf(partition).map(PartitionQueue::deferredCount).orElse(0) > 0)
                .toList();
    }

    /// The partitions that have used their equal share, once the limit is reached. The others can still fill theirs,
    /// so less than twice the limit waits, and one poll for each partition.
    synchronized Set<TopicPartition> full() {
        if (partitions.values().stream().mapToLong(PartitionQueue::bytes).sum() < maxBytes) {
            return Set.of();
        }
        return partitions.entrySet().stream()
                .filter(each -> each.getValue().bytes() * partitions.size() >= maxBytes)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /// Those of the [#full] partitions whose records mostly wait because of failures, and not for a worker.
    synchronized List<TopicPartition> fullOfFailures() {
        return full().stream()
                .filter(partition -> 2 * queueFor(partition).failingCount()
                        >= queueFor(partition).size())
                .toList();
    }

    /// Whether the container's acknowledgements do not tell how far a partition is finished.
    synchronized boolean isReordered(TopicPartition partition) {
        return reordered.contains(partition);
    }

    /// @param position the next offset that the consumer will fetch
    synchronized long committableOffset(TopicPartition partition, long position) {
        return Math.min(
                position,
                queueOf(partition).map(PartitionQueue::firstUnfinishedOffset).orElse(position));
    }

    synchronized int count(String topic, ToIntFunction<PartitionQueue> records) {
        return partitions.entrySet().stream()
                .filter(each -> each.getKey().topic().equals(topic))
                .mapToInt(each -> records.applyAsInt(each.getValue()))
                .sum();
    }

    /// How many records wait or are running.
    public synchronized int size() {
        return partitions.values().stream().mapToInt(PartitionQueue::size).sum();
    }

    long nowMs() {
        return nowMs.getAsLong();
    }

    private PartitionQueue queueFor(TopicPartition partition) {
        return partitions.computeIfAbsent(partition, unused -> new PartitionQueue(running));
    }

    private Optional<PartitionQueue> queueOf(TopicPartition partition) {
        return Optional.ofNullable(partitions.get(partition));
    }

    private Stream<PartitionQueue> queuesOf(Collection<TopicPartition> some) {
        return some.stream().map(this::queueOf).flatMap(Optional::stream);
    }
}
