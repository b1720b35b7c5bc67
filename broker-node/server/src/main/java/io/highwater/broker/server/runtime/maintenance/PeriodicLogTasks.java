package io.highwater.broker.server.runtime.maintenance;

import io.highwater.broker.server.runtime.partition.Partitions;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Periodically deletes old segments and writes checkpoints, which keeps recovery after a crash short.
///
/// Thread-safety: owned by the first shard.
public final class PeriodicLogTasks {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicLogTasks.class);
    private static final long CHECKPOINT_MS = 60_000;

    private final Shard shard;
    private final Background background;
    private final Partitions partitions;
    private final CheckpointWriter checkpoints;
    private final long retentionCheckMs;
    private final long producerCheckMs;
    private final LongSupplier producerExpirationMs;
    private volatile boolean stopped;
    private Shard.@Nullable Timer checkpoint;
    private Shard.@Nullable Timer retention;
    private Shard.@Nullable Timer producers;

    public PeriodicLogTasks(
            Shard shard,
            Background background,
            Partitions partitions,
            CheckpointWriter checkpoints,
            long retentionCheckMs,
            long producerCheckMs,
            LongSupplier producerExpirationMs) {
        this.producerCheckMs = producerCheckMs;
        this.shard = shard;
        this.background = background;
        this.partitions = partitions;
        this.checkpoints = checkpoints;
        this.retentionCheckMs = retentionCheckMs;
        this.producerExpirationMs = producerExpirationMs;
    }

    public void start() {
        shard.execute(() -> {
            retention = shard.schedule(retentionCheckMs, this::applyRetention);
            producers = shard.schedule(producerCheckMs, this::expireProducers);
            checkpoint = shard.schedule(CHECKPOINT_MS, this::writeCheckpoints);
        });
    }

    /// Stops the tasks, and waits for a checkpoint in progress. The final one is written when the logs are closed.
    public void stop() {
        stopped = true;
        checkpoints.close();
        shard.execute(() -> {
            if (retention != null && producers != null && checkpoint != null) {
                retention.cancel();
                producers.cancel();
                checkpoint.cancel();
            }
        });
    }

    private void applyRetention() {
        long expirationMs = producerExpirationMs.getAsLong();
        partitions
                .survey(shard, partition -> {
                    partition.maintenance().cleanUp(expirationMs);
                    return partition.id();
                })
                .whenComplete((_, _) -> {
                    if (!stopped) {
                        retention = shard.schedule(retentionCheckMs, this::applyRetention);
                    }
                });
    }

    private void expireProducers() {
        long expirationMs = producerExpirationMs.getAsLong();
        partitions
                .survey(
                        shard,
                        partition -> partition.isInUse()
                                ? partition
                                        .maintenance()
                                        .forgetProducers(partition.shard().nowMs(), expirationMs)
                                : 0)
                .whenComplete((_, _) -> {
                    if (!stopped) {
                        producers = shard.schedule(producerCheckMs, this::expireProducers);
                    }
                });
    }

    private void writeCheckpoints() {
        background
                .submit(shard, () -> {
                    checkpoints.write();
                    return true;
                })
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        LOG.atError().setCause(failure).log("checkpoints could not be written");
                    }
                    scheduleCheckpoint();
                });
    }

    private void scheduleCheckpoint() {
        if (!stopped) {
            checkpoint = shard.schedule(CHECKPOINT_MS, this::writeCheckpoints);
        }
    }
}
