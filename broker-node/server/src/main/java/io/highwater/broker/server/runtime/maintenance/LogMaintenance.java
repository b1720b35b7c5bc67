package io.highwater.broker.server.runtime.maintenance;

import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.server.metrics.CompactionMetrics;
import io.highwater.broker.server.metrics.LogMetrics;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.partition.Partitions;
import io.highwater.broker.server.runtime.peer.Peers;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shards;
import io.highwater.broker.server.runtime.storage.LogManager;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// Runs all background work on the logs of a node.
public final class LogMaintenance implements AutoCloseable {
    private final CheckpointWriter checkpoints;
    private final PeriodicLogTasks maintenance;
    private final LogCleanerManager compactor;
    private final Scrubber scrubber;

    /// @param retentionCheckMs the interval between retention checks
    /// @param producerExpirationMs supplies the current time after which an idle producer expires
    /// @param compaction supplies the current log cleaner settings
    /// @param scrubBytesPerSecond the rate at which the scrubber reads closed segments; 0 disables it
    /// @param scrubIntervalMs the pause between scrubber passes
    public record Settings(
            long retentionCheckMs,
            long producerCheckMs,
            LongSupplier producerExpirationMs,
            Supplier<CompactionSetup> compaction,
            long scrubBytesPerSecond,
            long scrubIntervalMs) {}

    /// @param random generates the secrets for hashing keys
    public LogMaintenance(
            int nodeId,
            Settings settings,
            Shards shards,
            Background background,
            Partitions partitions,
            LogManager storage,
            MetadataCache metadata,
            Peers peers,
            LogMetrics metrics,
            CompactionMetrics compactionMetrics,
            RandomGenerator random) {
        this.checkpoints = new CheckpointWriter(shards.first(), partitions, storage);
        this.maintenance = new PeriodicLogTasks(
                shards.first(),
                background,
                partitions,
                checkpoints,
                settings.retentionCheckMs(),
                settings.producerCheckMs(),
                settings.producerExpirationMs());
        this.compactor = new LogCleanerManager(
                settings.compaction(), shards.first(), partitions, storage, checkpoints, compactionMetrics, random);
        var repair = new DamageRepair(nodeId, shards, background, partitions, metadata, peers, metrics);
        this.scrubber = new Scrubber(
                shards,
                background,
                partitions,
                metrics,
                repair::begin,
                settings.scrubBytesPerSecond(),
                settings.scrubIntervalMs());
    }

    public CheckpointWriter checkpoints() {
        return checkpoints;
    }

    /// Schedules an early scrub of a partition after a failed read.
    public void suspect(TopicPartition partition) {
        scrubber.hurry(partition);
    }

    /// Starts all tasks except compaction.
    public void start() {
        maintenance.start();
        scrubber.start();
    }

    /// Starts the log cleaner threads.
    public void compact() {
        compactor.start();
    }

    /// Stops all tasks, including checkpoints: the final ones are written when the logs are closed. Blocks until
    /// the log cleaner has released the logs.
    @Override
    public void close() {
        scrubber.close();
        compactor.close();
        maintenance.stop();
    }
}
