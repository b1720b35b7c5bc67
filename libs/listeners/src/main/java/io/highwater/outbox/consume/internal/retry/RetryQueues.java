package io.highwater.outbox.consume.internal.retry;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;

/// The retry queues of all consumers of an application.
///
/// Thread-safety: any thread.
public final class RetryQueues {
    private final long maxBytes;
    private final LongSupplier nowMs;
    private final Map<RetryQueue, String> groups = new ConcurrentHashMap<>();

    /// @param maxBytes the memory limit of each consumer's [RetryQueue]
    public RetryQueues(long maxBytes, LongSupplier nowNs) {
        var startNs = nowNs.getAsLong();
        this.maxBytes = maxBytes;
        this.nowMs = () -> TimeUnit.NANOSECONDS.toMillis(nowNs.getAsLong() - startNs);
    }

    public RetryingConsumer addTo(Consumer<byte[], byte[]> consumer, String group, int maxPollRecords) {
        var queue = newQueue(group, maxPollRecords);
        return new RetryingConsumer(consumer, queue, () -> groups.remove(queue));
    }

    public ConcurrentConsumer addTo(
            Consumer<byte[], byte[]> consumer, String group, int maxPollRecords, KeyHandler handler) {
        var queue = newQueue(group, maxPollRecords);
        return new ConcurrentConsumer(consumer, queue, () -> groups.remove(queue), handler, group);
    }

    private RetryQueue newQueue(String group, int maxPollRecords) {
        var queue = new RetryQueue(maxBytes, maxPollRecords, nowMs);
        groups.put(queue, group);
        return queue;
    }

    /// Returns the number of records that wait because of failures.
    public int size(String group, String topic) {
        return count(group, topic, PartitionQueue::failingCount);
    }

    /// Returns the number of keys that workers are handling.
    public int running(String group) {
        return queuesOf(group).mapToInt(RetryQueue::runningCount).sum();
    }

    /// Returns the number of waiting, running and deferred records.
    public int lag(String group, String topic) {
        return count(group, topic, queue -> queue.size() + queue.deferredCount());
    }

    private int count(String group, String topic, ToIntFunction<PartitionQueue> records) {
        return queuesOf(group).mapToInt(queue -> queue.count(topic, records)).sum();
    }

    private Stream<RetryQueue> queuesOf(String group) {
        return groups.entrySet().stream()
                .filter(each -> each.getValue().equals(group))
                .map(Map.Entry::getKey);
    }

    /// Describes the partitions that are paused because failed records fill the buffer, for the health indicator.
    public List<String> waitingFor() {
        return groups.entrySet().stream()
                .flatMap(each -> each.getKey().fullOfFailures().stream()
                        .map(partition ->
                                "retries of the group %s: failing records of %s fill highwater.listener.retry-buffer"
                                        .formatted(each.getValue(), partition)))
                .sorted()
                .toList();
    }
}
