package io.highwater.broker.server.gauges;

import io.highwater.broker.server.metrics.MetricRegistry;
import io.highwater.broker.server.metrics.Sample;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.partition.Partition;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/// Gauges for open transactions that block `read_committed` consumers.
///
/// @param maxTimeoutMs the maximum transaction timeout, after which a coordinator has aborted any known transaction
public record TransactionGauges(Node node, long maxTimeoutMs) {
    private static final long TIMEOUT_SECONDS = 5;

    /// Extra time for the coordinator to detect a timeout and write its markers, as in Apache Kafka.
    private static final long GRACE_MS = TimeUnit.MINUTES.toMillis(5);

    public void register(MetricRegistry registry) {
        registry.gauge(
                "highwater_partitions_with_late_transactions",
                "Partitions led by this node with a transaction that is open for longer than any may be.",
                () -> sum(partition -> isLate(partition) ? 1 : 0));
        registry.gauge(
                "highwater_last_stable_offset_lag_records",
                "Records in partitions led by this node that wait for the end of a transaction.",
                () -> sum(partition ->
                        partition.highWatermark() - partition.reader().stableOffset()));
    }

    private boolean isLate(Partition partition) {
        long lateMs = partition.shard().nowMs() - maxTimeoutMs - GRACE_MS;
        return partition
                .log()
                .producers()
                .oldestInTransaction()
                .filter(producer -> producer.lastTimestampMs() < lateMs)
                .isPresent();
    }

    private List<Sample> sum(ToLongFunction<Partition> value) {
        List<Long> values = node.partitions()
                .survey(node.shards().first(), partition -> partition.isLeader() ? value.applyAsLong(partition) : 0)
                .toCompletableFuture()
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
        return List.of(Sample.of(values.stream().mapToDouble(Long::doubleValue).sum()));
    }
}
