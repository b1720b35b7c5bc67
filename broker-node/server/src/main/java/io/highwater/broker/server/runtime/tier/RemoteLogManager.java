package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.LogFile;
import io.highwater.broker.server.metrics.MetricRegistry;
import io.highwater.broker.server.metrics.Sample;
import io.highwater.broker.server.metrics.TierMetrics;
import io.highwater.broker.server.runtime.cluster.DynamicBrokerConfig;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.RemoteTier;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.storage.LogDirectories;
import io.highwater.broker.server.store.ObjectStore;
import io.highwater.broker.server.store.StoreException;
import io.highwater.broker.settings.Settings;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import java.util.function.IntSupplier;

/// Runs a node's tiered storage: serves its partitions, checks the object store periodically, and removes deleted
/// topics from it. The node starts even if the store is unavailable, and accepts writes after a [StoreWait].
///
/// Thread-safety: any thread.
public final class RemoteLogManager implements AutoCloseable {
    private static final String NAME = "tiered storage";
    private static final int CATALOGUE_CALLS = 8;
    private static final int DELETIONS = 4;
    private static final long RETRY_MS = 2_000;

    private final Setup node;
    private final TieringContext context;
    private final TopicFolders topics;
    private final AtomicLong scratchFiles = new AtomicLong();
    private volatile boolean closed;

    /// @param shard the shard that runs the timers
    public record Setup(
            Shard shard,
            Background background,
            LogDirectories directories,
            MetadataCache metadata,
            DynamicBrokerConfig live) {}

    public RemoteLogManager(Setup node, ObjectStore store, MetricRegistry registry) {
        this.node = node;
        DynamicBrokerConfig live = node.live();
        this.context = new TieringContext(
                new Archive(
                        store,
                        node.directories().clusterId(),
                        node.directories().metadataId(),
                        this::scratchFile),
                lane(() -> CATALOGUE_CALLS, () -> -1),
                lane(
                        () -> live.get(Settings.REMOTE_COPIERS),
                        () -> live.get(Settings.REMOTE_COPY_RATE).doubleValue()),
                lane(
                        () -> live.get(Settings.REMOTE_READERS),
                        () -> live.get(Settings.REMOTE_FETCH_RATE).doubleValue()),
                lane(() -> DELETIONS, () -> -1),
                new ChunkCache(live.get(Settings.REMOTE_CACHE_BYTES), node.background()::run),
                new StallReporter(node.shard(), node.metadata().stalls()),
                new TierMetrics(registry),
                node.metadata(),
                live);
        this.topics = new TopicFolders(node, context.archive());
        registry.gauge(
                "highwater_remote_unknown_folders",
                "Folders with records in the store that belong to no tiered partition.",
                () -> List.of(Sample.of(topics.unknownCount())));
        registry.gauge(
                "highwater_remote_cache_bytes",
                "Disk space that downloaded records take.",
                () -> List.of(Sample.of((double) context.cache().sizeInBytes())));
        registry.gauge(
                "highwater_remote_stalled",
                "Partitions whose tiering keeps failing, and 1 for a store that cannot be used.",
                () -> List.of(Sample.of(context.stallReporter().count())));
    }

    private ThrottledExecutor lane(IntSupplier width, DoubleSupplier bytesPerSecond) {
        return new ThrottledExecutor(node.shard(), node.background(), width, bytesPerSecond);
    }

    /// Opens an unlinked file, whose space is freed when its last reader closes it, or after a crash.
    private LogFile scratchFile() {
        LogDirectories directories = node.directories();
        Path emptiest = directories.dataPaths().stream()
                .filter(directory -> !directories.failed().containsKey(directory))
                .max(Comparator.comparingLong(
                        directory -> directories.disk(directory).usableBytes(directory)))
                .orElseThrow(() -> new StoreException("all log directories have failed"));
        Disk disk = directories.disk(emptiest);
        Path path = emptiest.resolve(".highwater_download_" + scratchFiles.incrementAndGet());
        LogFile file = disk.open(path);
        try {
            disk.delete(path);
            return file;
        } catch (DirectoryFaultException e) {
            file.close();
            throw e;
        }
    }

    /// Creates a partition's remote tier. Must be called on the partition's shard.
    public RemoteTier open(Partition partition) {
        return new PartitionTier(partition, context);
    }

    /// Records the topic deletions in a committed image. Completes on the first shard when a snapshot may replace
    /// their metadata records.
    public CompletionStage<Void> follow(MetadataImage image) {
        return topics.follow(image);
    }

    /// Starts the periodic checks; called when the node has joined its cluster.
    public void start() {
        node.shard().execute(this::check);
    }

    private void check() {
        if (closed) {
            return;
        }
        context.cache().expire(node.shard().monotonicMs());
        context.deletions()
                .submit(node.shard(), 0, () -> {
                    context.archive().verify();
                    return topics.check();
                })
                .whenComplete((isSettled, error) -> {
                    long intervalMs = node.live().get(Settings.REMOTE_INTERVAL_MS);
                    if (error == null) {
                        context.stallReporter().end(NAME);
                    } else {
                        context.stallReporter().begin(NAME, error);
                    }
                    node.shard()
                            .schedule(
                                    error == null && isSettled ? intervalMs : Math.min(intervalMs, RETRY_MS),
                                    this::check);
                });
    }

    @Override
    public void close() {
        closed = true;
        context.stallReporter().close();
        List.of(context.catalogue(), context.uploads(), context.downloads(), context.deletions())
                .forEach(ThrottledExecutor::close);
        context.cache().close();
    }
}
