package io.highwater.outbox.consume.internal.retry;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import org.apache.kafka.clients.consumer.Consumer;

/// The queues of all consumers of an application.
///
/// Thread-safety: any thread.
public final class RetryQueues {
    private final long maxBytes;
    private final LongSupplier nowMs;
    private final Map<RetryQueue, String> groups = new ConcurrentHashMap<>();

    /// @param maxBytes for each consumer; see [RetryQueue]
    public RetryQueues(long maxBytes, LongSupplier nowNs) {
        var startNs = nowNs.getAsLong();
        this.maxBytes = maxBytes;
        this.nowMs = () -> TimeUnit.NANOSECONDS.toMillis(nowNs.getAsLong() - startNs);
    }

    public RetryingConsumer addTo(Consumer<byte[], byte[]> consumer, String group, int maxPollRecords) {
        var queue = new RetryQueue(maxBytes, maxPollRecords, nowMs);
        groups.put(queue, group);
        return new RetryingConsumer(consumer, queue, () -> groups.remove(queue));
    }

    /// How many records wait.
    public int size(String group, String topic) {
        return count(group, topic, PartitionQueue::size);
    }

    /// How many records wait or are deferred.
    public int lag(String group, String topic) {
        return count(group, topic, queue -> queue.size() + queue.deferredCount());
    }

    private int count(String group, String topic, ToIntFunction<PartitionQueue> records) {
        return groups.entrySet().stream()
                .filter(each -> each.getValue().equals(group))
                .mapToInt(each -> each.getKey().count(topic, records))
                .sum();
    }

    /// For health: the partitions that pause.
    public List<String> waitingFor() {
        return groups.entrySet().stream()
                .flatMap(each -> each.getKey().full().stream()
                        .map(partition ->
                                "retries of the group %s: failing records of %s fill highwater.listener.retry-buffer"
                                        .formatted(each.getValue(), partition)))
                .sorted()
                .toList();
    }
}
