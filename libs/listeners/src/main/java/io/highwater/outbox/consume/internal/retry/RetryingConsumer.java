package io.highwater.outbox.consume.internal.retry;

import io.highwater.outbox.consume.internal.client.DelegatingConsumer;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Puts a [RetryQueue] between a consumer and its container. A poll returns a due record like any other, so
/// interceptors, filters and pauses apply to it. Every offset commit is limited by the queue.
///
/// Thread-safety: as the consumer.
public sealed class RetryingConsumer extends DelegatingConsumer<byte[], byte[]> permits ConcurrentConsumer {
    /// Minimum poll timeout. Under the consumer protocol, a poll waits for the client's background thread.
    private static final long MIN_POLL_MS = 5;

    private final RetryQueue queue;
    private final Runnable onClose;
    private final Set<TopicPartition> pausedForPoll = new HashSet<>();

    /// Revoked partitions. Under the consumer protocol they briefly keep positions beyond the dropped records.
    private final Set<TopicPartition> revoked = new HashSet<>();

    private final TimeSlice retrySlice = new TimeSlice();
    private final TimeSlice deferredSlice = new TimeSlice();

    RetryingConsumer(Consumer<byte[], byte[]> consumer, RetryQueue queue, Runnable onClose) {
        super(consumer);
        this.queue = queue;
        this.onClose = onClose;
    }

    public RetryQueue retryQueue() {
        return queue;
    }

    /// Returns the delegate for keep-alive polls, which must not deliver records or use up a time slice.
    public Consumer<byte[], byte[]> withoutQueue() {
        return delegate;
    }

    @Override
    protected ConsumerRebalanceListener decorate(ConsumerRebalanceListener container) {
        return new Revocations(container);
    }

    /// Called on a revocation, while the queue still has the records of these partitions.
    protected void beforeRevocation(Collection<TopicPartition> partitions) {}

    @Override
    protected void beforeClose() {
        onClose.run();
    }

    @Override
    public void commitSync() {
        commitSync(finishedOffsets());
    }

    @Override
    public void commitSync(Duration timeout) {
        commitSync(finishedOffsets(), timeout);
    }

    @Override
    public void commitAsync() {
        commitAsync(null);
    }

    @Override
    public void commitAsync(@Nullable OffsetCommitCallback callback) {
        commitAsync(finishedOffsets(), callback);
    }

    /// Returns the offsets that are safe to commit. The consumer's positions may lie beyond unfinished records.
    public Map<TopicPartition, OffsetAndMetadata> finishedOffsets() {
        var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
        for (var partition : assignment()) {
            committable(partition, new OffsetAndMetadata(0)).ifPresent(offset -> offsets.put(partition, offset));
        }
        return offsets;
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        var wanted = unpaused();
        // A container pauses while it retains records, so those of unpaused partitions are finished or filtered.
        queue.complete(wanted);
        var records = next(wanted, timeout);
        // An empty poll would make the container publish an idle event in the middle of a backlog.
        while (records.isEmpty() && !queue.withDeferred(unpaused()).isEmpty()) {
            records = next(unpaused(), timeout);
        }
        return records;
    }

    private ConsumerRecords<byte[], byte[]> next(Set<TopicPartition> wanted, Duration timeout) {
        var queued = retrySlice.take(queue.nowMs(), () -> queue.deliverDue(wanted));
        if (queued.isEmpty()) {
            queued = deferredSlice.take(queue.nowMs(), () -> queue.deliverDeferred(wanted));
        } else {
        }
        return queued.isEmpty()
                ? admit(fetch(wanted, timeout))
                : batchOf(Map.of(RecordKey.partitionOf(queued.getFirst()), queued));
    }

    private ConsumerRecords<byte[], byte[]> fetch(Set<TopicPartition> wanted, Duration timeout) {
        var deferred = queue.withDeferred(wanted);
        var untilDue = Duration.ofMillis(
                Math.max(MIN_POLL_MS, deferred.isEmpty() ? queue.nextDueMs(wanted) - queue.nowMs() : 0));
        pausedForPoll.addAll(deferred);
        var fetched = pollUnlessFull(wanted, untilDue.compareTo(timeout) < 0 ? untilDue : timeout);
        if (!fetched.isEmpty()) {
        } else if (deferred.isEmpty()) {
            retrySlice.resume();
        } else {
            deferredSlice.resume();
        }
        return fetched;
    }

    /// Polls with the full partitions paused. That lasts only for the poll, to preserve the application's pauses.
    ConsumerRecords<byte[], byte[]> pollUnlessFull(Set<TopicPartition> wanted, Duration timeout) {
        queue.full().stream().filter(wanted::contains).forEach(pausedForPoll::add);
        try {
            delegate.pause(List.copyOf(pausedForPoll));
            return delegate.poll(timeout);
        } finally {
            queue.assign(delegate.assignment());
            pausedForPoll.forEach(this::resume);
            pausedForPoll.clear();
        }
    }

    private ConsumerRecords<byte[], byte[]> admit(ConsumerRecords<byte[], byte[]> fetched) {
        var free = new LinkedHashMap<TopicPartition, List<ConsumerRecord<?, ?>>>();
        fetched.partitions()
                .forEach(partition -> free.put(partition, queue.admit(partition, fetched.records(partition))));
        free.values().removeIf(List::isEmpty);
        var batch = batchOf(free);
        return batch.count() == fetched.count() ? fetched : batch;
    }

    private void resume(TopicPartition partition) {
        try {
            delegate.resume(List.of(partition));
        } catch (IllegalStateException e) {
            // The partition was revoked, which has also ended its pause.
        }
    }

    /// Corrects the container's offsets, which are too high while a record waits, and too low if it finishes last.
    @Override
    protected Map<TopicPartition, OffsetAndMetadata> toCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        var safe = new HashMap<>(offsets);
        offsets.forEach((partition, acknowledged) -> {
            if (queue.isReordered(partition)) {
                safe.remove(partition);
                committable(partition, acknowledged).ifPresent(offset -> safe.put(partition, offset));
            }
        });
        return safe;
    }

    /// Returns the offset to commit, or empty if the partition was revoked, or its position is being looked up.
    private Optional<OffsetAndMetadata> committable(TopicPartition partition, OffsetAndMetadata acknowledged) {
        if (revoked.contains(partition)) {
            return Optional.empty();
        }
        try {
            var offset = queue.committableOffset(partition, position(partition, Duration.ZERO));
            // A leader epoch is valid only for its own offset.
            return Optional.of(
                    offset == acknowledged.offset()
                            ? acknowledged
                            : new OffsetAndMetadata(offset, acknowledged.metadata()));
        } catch (IllegalStateException | TimeoutException e) {
            return Optional.empty();
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // The queue returns this consumer's own byte array records.
    private static ConsumerRecords<byte[], byte[]> batchOf(Map<TopicPartition, List<ConsumerRecord<?, ?>>> records) {
        return new ConsumerRecords(records, Map.of());
    }

    /// Drops revoked records, like the container. An eager rebalance can revoke and reassign within one poll.
    private final class Revocations implements ConsumerRebalanceListener {
        private final ConsumerRebalanceListener container;

        Revocations(ConsumerRebalanceListener container) {
            this.container = container;
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            revoked.removeAll(partitions);
            container.onPartitionsAssigned(partitions);
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            beforeRevocation(partitions);
            forgetAfter(() -> container.onPartitionsRevoked(partitions), partitions);
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            forgetAfter(() -> container.onPartitionsLost(partitions), partitions);
        }

        private void forgetAfter(Runnable lastCommit, Collection<TopicPartition> partitions) {
            try {
                lastCommit.run();
            } finally {
                queue.revoke(partitions);
                pausedForPoll.removeAll(partitions);
                revoked.addAll(partitions);
            }
        }
    }
}
