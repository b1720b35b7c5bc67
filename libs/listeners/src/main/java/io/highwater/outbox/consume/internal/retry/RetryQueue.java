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

/// The records that one consumer has fetched and not finished. The queue decides which are delivered next, which
/// partitions must pause, and how far offsets may be committed. It does no I/O, and its clock is injected.
///
/// Thread-safety: any thread.
public final class RetryQueue {
    /// Delay before a dropped batch is redelivered, because the cause may recur.
    private static final long REDELIVERY_DELAY_MS = 1_000;

    private final long maxBytes;
    private final int maxPollRecords;
    private final LongSupplier nowMs;
    private final Map<TopicPartition, PartitionQueue> partitions = new HashMap<>();

    /// Partitions in which the container has acknowledged an unfinished record. A revoked partition stays in the
    /// set, because the container may commit that acknowledgment later, even after the partition is reassigned.
    private final Set<TopicPartition> reordered = new HashSet<>();

    /// The keys that workers are handling. They outlast a revocation, as the partition may be reassigned at once.
    private final Set<RecordKey> running = new HashSet<>();

    /// @param maxBytes the heap size of the waiting records at which partitions become [#full]
    /// @param nowMs a monotonic clock that is never negative
    RetryQueue(long maxBytes, int maxPollRecords, LongSupplier nowMs) {
        this.maxBytes = maxBytes;
        this.maxPollRecords = maxPollRecords;
        this.nowMs = nowMs;
    }

    /// Marks all delivered records of these partitions as finished.
    public synchronized void complete(Collection<TopicPartition> delivered) {
        queuesOf(delivered).forEach(queue -> queue.settle(offset -> false, offset -> false, nowMs()));
    }

    /// Marks the delivered records as finished, except for `unfinished`. Of these, records that need not wait are
    /// deferred: they are redelivered in order, before more is fetched from their partition.
    ///
    /// @param failed the unfinished records whose keys must wait; they are due immediately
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

    /// Whether these partitions have delivered records that the listener has not finished.
    public synchronized boolean hasDelivered(Collection<TopicPartition> delivered) {
        return queuesOf(delivered).anyMatch(PartitionQueue::hasDelivered);
    }

    /// Requeues a batch that the container has dropped. If a retry counted as finished, its key would continue.
    public synchronized void redeliver() {
        queuesOf(reordered).forEach(queue -> queue.redeliverAt(nowMs() + REDELIVERY_DELAY_MS));
    }

    /// Returns the record's entry, or empty if it is not waiting, as after a revocation during its handling.
    public synchronized Optional<WaitingRecord> find(ConsumerRecord<?, ?> record) {
        return queueOf(RecordKey.partitionOf(record)).flatMap(queue -> queue.find(record.offset()));
    }

    public synchronized void postpone(WaitingRecord waiting, long delayMs) {
        queueOf(RecordKey.partitionOf(waiting.record)).ifPresent(queue -> queue.postpone(waiting, nowMs() + delayMs));
    }

    /// Removes a record that is finished or has become a dead letter.
    public synchronized void remove(WaitingRecord waiting) {
        queueOf(RecordKey.partitionOf(waiting.record)).ifPresent(queue -> queue.remove(waiting));
    }

    /// Drops the records of revoked partitions. The next owner fetches them again.
    synchronized void revoke(Collection<TopicPartition> revoked) {
        revoked.forEach(partitions::remove);
    }

    /// Sets the partitions that share the memory limit. All others count as revoked.
    synchronized void assign(Set<TopicPartition> assignment) {
        partitions.keySet().retainAll(assignment);
        assignment.forEach(this::queueFor);
    }

    /// Queues the records whose key is waiting, and returns the others as delivered.
    synchronized List<ConsumerRecord<?, ?>> admit(
            TopicPartition partition, List<? extends ConsumerRecord<?, ?>> fetched) {
        return fetched.isEmpty() ? List.of() : queueFor(partition).admit(fetched, nowMs());
    }

    /// Queues all records for the workers of a [ConcurrentConsumer].
    synchronized void enqueue(TopicPartition partition, List<? extends ConsumerRecord<?, ?>> fetched) {
        if (!fetched.isEmpty()) {
            reordered.add(partition);
            queueFor(partition).enqueue(fetched, nowMs());
        }
    }

    /// Returns records of one key, which counts as running until [#endKey], or an empty list if no key is due.
    synchronized List<ConsumerRecord<?, ?>> startKey(Set<TopicPartition> among) {
        return dueFirst(among).map(queue -> queue.startNext(maxPollRecords)).orElse(List.of());
    }

    /// Removes a record that a worker has finished.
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

    /// Whether the record is still queued. False after a revocation or a seek, and once it is finished.
    public synchronized boolean contains(ConsumerRecord<?, ?> record) {
        return findSame(record).isPresent();
    }

    /// Finds this very object. A refetched copy does not match, as earlier records of its key may precede it.
    private Optional<WaitingRecord> findSame(ConsumerRecord<?, ?> record) {
        return find(record).filter(waiting -> waiting.record.equals(record));
    }

    synchronized int runningCount() {
        return running.size();
    }

    synchronized Set<TopicPartition> runningPartitions() {
        return running.stream().map(RecordKey::partition).collect(Collectors.toSet());
    }

    /// Returns the earliest due time in these partitions, or `Long.MAX_VALUE` if no record is waiting.
    synchronized long nextDueMs(Set<TopicPartition> among) {
        return queuesOf(among).mapToLong(PartitionQueue::nextDueMs).min().orElse(Long.MAX_VALUE);
    }

    /// Delivers records of one due key, or none if no key of these partitions is due.
    synchronized List<ConsumerRecord<?, ?>> deliverDue(Set<TopicPartition> among) {
        return dueFirst(among).map(queue -> queue.deliverNext(maxPollRecords)).orElse(List.of());
    }

    private Optional<PartitionQueue> dueFirst(Set<TopicPartition> among) {
        return queuesOf(among)
                .min(Comparator.comparingLong(PartitionQueue::nextDueMs))
                .filter(queue -> queue.nextDueMs() <= nowMs());
    }

    /// Delivers the deferred records of the partition that has waited longest, if any.
    synchronized List<ConsumerRecord<?, ?>> deliverDeferred(Set<TopicPartition> among) {
        return queuesOf(withDeferred(among))
                .min(Comparator.comparingLong(PartitionQueue::deferredSinceMs))
                .map(PartitionQueue::deliverDeferred)
                .orElse(List.of());
    }

    /// Returns the partitions that have deferred records, and therefore must not be fetched.
    synchronized List<TopicPartition> withDeferred(Set<TopicPartition> among) {
        return among.stream()
                .filter(partition ->
                        queueOf(partition).map(PartitionQueue::deferredCount).orElse(0) > 0)
                .toList();
    }

    /// Returns the partitions that have used their equal share, once the memory limit is reached. The others can
    /// still fill theirs, so the queue holds less than twice the limit, plus one poll per partition.
    synchronized Set<TopicPartition> full() {
        if (partitions.values().stream().mapToLong(PartitionQueue::bytes).sum() < maxBytes) {
            return Set.of();
        }
        return partitions.entrySet().stream()
                .filter(each -> each.getValue().bytes() * partitions.size() >= maxBytes)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /// Returns the [#full] partitions whose records mostly wait because of failures, and not for a worker.
    synchronized List<TopicPartition> fullOfFailures() {
        return full().stream()
                .filter(partition -> 2 * queueFor(partition).failingCount()
                        >= queueFor(partition).size())
                .toList();
    }

    /// Whether the container's acknowledgments may include unfinished records of this partition.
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

    /// Returns the number of waiting and running records.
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
