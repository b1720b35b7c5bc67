package io.highwater.listeners.internal.position;

import io.highwater.listeners.internal.client.DelegatingConsumer;
import io.highwater.outbox.LogText;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records a consumer's positions and its time waiting for Kafka for the [StallMonitor].
///
/// Thread-safety: as the consumer; the monitor's thread may call the methods that are not part of `Consumer`.
public final class MonitoredConsumer extends DelegatingConsumer<byte[], byte[]> {
    static final long UNKNOWN = -1;

    private static final Logger LOG = LoggerFactory.getLogger(MonitoredConsumer.class);
    private static final Duration SAMPLE_PERIOD = Duration.ofSeconds(2);

    /// Minimum duration for a call other than a poll to count as waiting. A busy consumer makes many shorter ones.
    private static final Duration SLOW_CALL = Duration.ofSeconds(1);

    private final LongSupplier nowNs;
    private final Map<TopicPartition, Long> positions = new ConcurrentHashMap<>();
    private final Map<TopicPartition, Integer> leaderEpochs = new ConcurrentHashMap<>();
    private final Map<TopicPartition, Reset> resets = new ConcurrentHashMap<>();
    private volatile boolean closed;
    private long nextSampleNs;

    /// Nesting depth of calls. Rebalance listeners call the consumer inside a poll.
    private int openCalls;

    private long callStartNs;
    private long waitedNs;

    private record Reset(long offset, Runnable beforeCommit) {}

    MonitoredConsumer(Consumer<byte[], byte[]> consumer, LongSupplier nowNs) {
        super(consumer);
        this.nowNs = nowNs;
        this.nextSampleNs = nowNs.getAsLong() + SAMPLE_PERIOD.toNanos();
    }

    /// Returns the recent positions of the partitions that are not paused. A position may be [#UNKNOWN].
    Map<TopicPartition, Long> positions() {
        return Map.copyOf(positions);
    }

    /// Returns the leader epoch that the consumer has last read, or -1 if there is none.
    int leaderEpoch(TopicPartition partition) {
        return leaderEpochs.getOrDefault(partition, -1);
    }

    synchronized Duration waited() {
        return Duration.ofNanos(waitedNs + (openCalls == 0 ? 0 : nowNs.getAsLong() - callStartNs));
    }

    /// Has this offset committed when the consumer stops, unless it then reaches the partition's leader.
    ///
    /// @param beforeCommit runs first, because a commit that times out may still have been stored
    void commitAtStop(TopicPartition partition, long offset, Runnable beforeCommit) {
        resets.put(partition, new Reset(offset, beforeCommit));
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        if (nowNs.getAsLong() - nextSampleNs >= 0) {
            samplePositions();
        }
        var records = timed(() -> delegate.poll(timeout), Duration.ZERO);
        records.nextOffsets().forEach((partition, next) -> {
            positions.put(partition, next.offset());
            next.leaderEpoch().ifPresent(epoch -> leaderEpochs.put(partition, epoch));
        });
        return records;
    }

    /// Starts to track the partition. The container calls this on assignment, and may then block for minutes.
    @Override
    public long position(TopicPartition partition) {
        positions.putIfAbsent(partition, UNKNOWN);
        return super.position(partition);
    }

    @Override
    protected void beforeClose() {
        closed = true;
    }

    /// Returns the offsets that the consumer must commit before it leaves, and reports their losses.
    public Map<TopicPartition, Long> takeResets() {
        var offsets = new HashMap<TopicPartition, Long>();
        resets.forEach((partition, reset) -> {
            try {
                if (delegate.assignment().contains(partition) && !reachesLeader(partition)) {
                    reset.beforeCommit().run();
                    offsets.put(partition, reset.offset());
                }
            } catch (KafkaException e) {
                LOG.warn(
                        "could not reset the offset of {}, its next owner will try again: {}",
                        partition,
                        LogText.of(e));
            }
        });
        resets.clear();
        return offsets;
    }

    /// Whether the leader responds. If so, the consumer's epoch is valid, and the monitor saw a deposed leader.
    private boolean reachesLeader(TopicPartition partition) {
        try {
            retryOnWakeup(() -> delegate.endOffsets(Set.of(partition), ResetPolicy.LOOK_UP_TIMEOUT));
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }

    @Override
    protected <T> T call(Supplier<T> forwarded) {
        return timed(forwarded, SLOW_CALL);
    }

    private <T> T timed(Supplier<T> call, Duration countsFrom) {
        synchronized (this) {
            if (openCalls++ == 0) {
                callStartNs = nowNs.getAsLong();
            }
        }
        try {
            return call.get();
        } finally {
            synchronized (this) {
                var tookNs = nowNs.getAsLong() - callStartNs;
                if (--openCalls == 0 && tookNs >= countsFrom.toNanos()) {
                    waitedNs += tookNs;
                }
            }
        }
    }

    /// Samples the positions. Under the consumer protocol, querying an unknown position can block despite the zero
    /// timeout, so sampling stops after a slow call, and uses at most a fifth of the time.
    private void samplePositions() {
        var startNs = nowNs.getAsLong();
        var partitions = unpaused();
        positions.keySet().retainAll(partitions);
        for (var partition : partitions) {
            try {
                positions.put(partition, delegate.position(partition, Duration.ZERO));
            } catch (TimeoutException | IllegalStateException e) { // still being looked up, or just revoked
                positions.put(partition, UNKNOWN);
                if (nowNs.getAsLong() - startNs >= SLOW_CALL.toNanos()) {
                    break;
                }
            }
        }
        nextSampleNs = startNs + Math.max(SAMPLE_PERIOD.toNanos(), 5 * (nowNs.getAsLong() - startNs));
    }
}
