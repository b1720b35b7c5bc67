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

/// Puts a [RetryQueue] between a consumer and its container. A record that is due comes out of a poll like any other,
/// so interceptors, filters and pauses apply to it, and every commit passes the queue.
///
/// Thread-safety: as the consumer.
public sealed class RetryingConsumer extends DelegatingConsumer<byte[], byte[]> permits ConcurrentConsumer {
    /// Under the consumer protocol, a poll needs a moment of the client's background thread.
    private static final long MIN_POLL_MS = 5;

    private final RetryQueue queue;
    private final Runnable onClose;
    private final Set<TopicPartition> pausedForPoll = new HashSet<>();

    /// Under the consumer protocol they keep their positions for a moment, beyond the records that were forgotten.
    private final Set<TopicPartition> revoked = new HashSet<>();

    private final TimeSlice retrySlice = new TimeSlice();
    private final TimeSlice deferredSlice = new TimeSlice();
    private int pollSize;

    RetryingConsumer(Consumer<byte[], byte[]> consumer, RetryQueue queue, Runnable onClose) {
        super(consumer);
        this.queue = queue;
        this.onClose = onClose;
    }

    public RetryQueue retryQueue() {
        return queue;
    }

    /// How many records the current batch had before any were deferred.
    public int pollSize() {
        return pollSize;
    }

    /// For polls beside a handler. They must neither deliver records nor use up the turn of new ones.
    public Consumer<byte[], byte[]> withoutQueue() {
        return delegate;
    }

    @Override
    protected ConsumerRebalanceListener decorate(ConsumerRebalanceListener container) {
        return new Revocations(container);
    }

    /// Runs while the queue still has the records of these partitions.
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

    /// What is committed in place of the positions, which lie beyond the unfinished records.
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
        // A container pauses while it still has records. So it has finished these, though perhaps by a filter.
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
            pollSize = queued.size();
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
            pollSize = fetched.count();
        } else if (deferred.isEmpty()) {
            retrySlice.resume();
        } else {
            deferredSlice.resume();
        }
        return fetched;
    }

    /// Partitions pause only for the poll, so that this never undoes a pause of the application, nor the reverse.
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
            // It was revoked, and its pause has gone with it.
        }
    }

    /// The container's offset is too high while a record waits, and too low when that record is finished last.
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

    /// Empty if the partition was revoked, or its position is being looked up.
    private Optional<OffsetAndMetadata> committable(TopicPartition partition, OffsetAndMetadata acknowledged) {
        if (revoked.contains(partition)) {
            return Optional.empty();
        }
        try {
            var offset = queue.committableOffset(partition, position(partition, Duration.ZERO));
            // A leader epoch is true only for its own offset.
            return Optional.of(
                    offset == acknowledged.offset()
                            ? acknowledged
                            : new OffsetAndMetadata(offset, acknowledged.metadata()));
        } catch (IllegalStateException | TimeoutException e) {
            return Optional.empty();
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // The queue gives back what this consumer has fetched.
    private static ConsumerRecords<byte[], byte[]> batchOf(Map<TopicPartition, List<ConsumerRecord<?, ?>>> records) {
        return new ConsumerRecords(records, Map.of());
    }

    /// An eager rebalance takes a partition and gives it back within one poll. The container drops its records then.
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
