package io.highwater.broker.server.runtime.replication;

import io.highwater.broker.core.replication.ReplicationEvent;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.Partitions;
import io.highwater.broker.server.runtime.shard.Shard;
import org.jspecify.annotations.Nullable;

/// Checks this node's leader partitions for lagging followers, at half the interval of the maximum lag. A single-node
/// cluster has no followers and skips the check.
///
/// Thread-safety: owned by the first shard.
public final class ReplicaLagCheck implements AutoCloseable {
    private final Shard shard;
    private final MetadataCache metadata;
    private final Partitions partitions;
    private final long intervalMs;
    private volatile boolean closed;
    private Shard.@Nullable Timer timer;

    /// @param maxLagMs `replica.lag.time.max.ms`
    public ReplicaLagCheck(Shard shard, MetadataCache metadata, Partitions partitions, long maxLagMs) {
        this.shard = shard;
        this.metadata = metadata;
        this.partitions = partitions;
        this.intervalMs = Math.max(1, maxLagMs / 2);
    }

    public void start() {
        shard.execute(this::schedule);
    }

    private void schedule() {
        if (!closed) {
            timer = shard.schedule(intervalMs, this::check);
        }
    }

    private void check() {
        if (metadata.image().brokers().size() > 1) {
            partitions.survey(shard, ReplicaLagCheck::check);
        }
        schedule();
    }

    private static boolean check(Partition partition) {
        partition
                .leading()
                .filter(leading -> leading.rules().hasFollowers())
                .ifPresent(leading ->
                        leading.on(new ReplicationEvent.Tick(partition.shard().monotonicMs())));
        return true;
    }

    @Override
    public void close() {
        closed = true;
        shard.execute(() -> {
            if (timer != null) {
                timer.cancel();
            }
        });
    }
}
