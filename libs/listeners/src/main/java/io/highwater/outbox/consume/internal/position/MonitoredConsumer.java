package io.highwater.outbox.consume.internal.position;

import io.highwater.outbox.LogText;
import io.highwater.outbox.consume.internal.client.DelegatingConsumer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Shows the [StallMonitor] where a consumer is, and how long it has waited for Kafka. Time in handlers does not count.
///
/// Thread-safety: as the consumer; the monitor's thread may call the methods that are not the consumer's.
final class MonitoredConsumer extends DelegatingConsumer<byte[], byte[]> {
    static final long UNKNOWN = -1;

    private static final Logger LOG = LoggerFactory.getLogger(MonitoredConsumer.class);
    private static final Duration SAMPLE_PERIOD = Duration.ofSeconds(2);

    private final LongSupplier nowNs;
    private final Map<TopicPartition, Long> positions = new ConcurrentHashMap<>();
    private final Map<TopicPartition, Integer> leaderEpochs = new ConcurrentHashMap<>();
    private final Map<TopicPartition, OffsetAndMetadata> lastCommit = new ConcurrentHashMap<>();
    private volatile boolean closed;
    private long sampledNs;

    /// Rebalance listeners make calls inside of a poll.
    private int openCalls;

    private long countedUntilNs;
    private long waitedNs;

    MonitoredConsumer(Consumer<byte[], byte[]> consumer, LongSupplier nowNs) {
        super(consumer);
        this.nowNs = nowNs;
        this.sampledNs = nowNs.getAsLong();
    }

    /// The recent positions of the partitions that are not paused. They may be [#UNKNOWN].
    Map<TopicPartition, Long> positions() {
        return Map.copyOf(positions);
    }

    /// The one that it has last read or committed; -1 if there was none.
    int leaderEpoch(TopicPartition partition) {
        return leaderEpochs.getOrDefault(partition, -1);
    }

    Duration waited() {
        return Duration.ofNanos(countCalls(0));
    }

    /// Has this offset committed when the consumer stops, whatever its container commits.
    void commitAtStop(TopicPartition partition, long offset) {
        lastCommit.put(partition, new OffsetAndMetadata(offset));
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        // A poll beside a slow handler does not wait, and has paused everything.
        if (timeout.isPositive() && nowNs.getAsLong() - sampledNs >= SAMPLE_PERIOD.toNanos()) {
            samplePositions();
        }
        var records = super.poll(timeout);
        noteEpochs(records.nextOffsets());
        return records;
    }

    /// The container asks this when it gets a partition, and may then wait inside of a poll for minutes.
    @Override
    public long position(TopicPartition partition) {
        positions.putIfAbsent(partition, UNKNOWN);
        return super.position(partition);
    }

    @Override
    protected Map<TopicPartition, OffsetAndMetadata> toCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        noteEpochs(offsets);
        var commit = new HashMap<>(offsets);
        commit.replaceAll(lastCommit::getOrDefault);
        return commit;
    }

    /// Only a member can change the offsets of a group that is not empty.
    @Override
    public void unsubscribe() {
        lastCommit.keySet().retainAll(delegate.assignment());
        try {
            if (!lastCommit.isEmpty()) {
                delegate.commitSync(Map.copyOf(lastCommit), ResetPolicy.LOOK_UP_TIMEOUT);
            }
        } catch (KafkaException e) {
            LOG.warn(
                    "could not reset the offsets of {}, their next owner will try again: {}",
                    lastCommit.keySet(),
                    LogText.of(e));
        }
        super.unsubscribe();
    }

    @Override
    protected void beforeClose() {
        closed = true;
    }

    @Override
    protected <T> T call(Supplier<T> forwarded) {
        countCalls(1);
        try {
            return forwarded.get();
        } finally {
            countCalls(-1);
        }
    }

    /// Returns the nanoseconds for which any call has been open.
    private synchronized long countCalls(int change) {
        var untilNs = nowNs.getAsLong();
        if (openCalls > 0) {
            waitedNs += untilNs - countedUntilNs;
        }
        countedUntilNs = untilNs;
        openCalls += change;
        return waitedNs;
    }

    private void samplePositions() {
        sampledNs = nowNs.getAsLong();
        var partitions = new HashSet<>(delegate.assignment());
        partitions.removeAll(delegate.paused());
        positions.keySet().retainAll(partitions);
        for (var partition : partitions) {
            try {
                positions.put(partition, delegate.position(partition, Duration.ZERO));
            } catch (TimeoutException | IllegalStateException e) { // It is being looked up, or was just revoked.
                positions.put(partition, UNKNOWN);
            }
        }
    }

    private void noteEpochs(Map<TopicPartition, OffsetAndMetadata> offsets) {
        offsets.forEach(
                (partition, offset) -> offset.leaderEpoch().ifPresent(epoch -> leaderEpochs.put(partition, epoch)));
    }
}
