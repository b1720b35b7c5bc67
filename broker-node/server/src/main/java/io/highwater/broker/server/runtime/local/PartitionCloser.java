package io.highwater.broker.server.runtime.local;

import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.server.runtime.cluster.OfflinePartitions;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.Partitions;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import io.highwater.broker.server.runtime.shard.Shards;
import io.highwater.broker.server.runtime.storage.LogManager;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Closes the partitions at shutdown, and checkpoints their offsets.
public final class PartitionCloser {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionCloser.class);

    private final Shards shards;
    private final Background background;
    private final LogManager storage;
    private final Partitions partitions;
    private final OfflinePartitions offline;

    public PartitionCloser(
            Shards shards,
            Background background,
            LogManager storage,
            Partitions partitions,
            OfflinePartitions offline) {
        this.shards = shards;
        this.background = background;
        this.storage = storage;
        this.partitions = partitions;
        this.offline = offline;
    }

    /// Closes all partitions. Blocking; must not be called on a shard.
    ///
    /// @return the partitions whose logs may not be safely on disk
    public Set<TopicPartition> closeAll() {
        List<Partition> all = stopAll().join();
        Set<TopicPartition> unclean = offline.all();
        background.inParallel(all, partition -> {
            if (!close(partition)) {
                unclean.add(partition.id());
            }
        });
        storage.checkpoint(all.stream().map(Partition::position).toList());
        return unclean;
    }

    private CompletableFuture<List<Partition>> stopAll() {
        return partitions
                .askAll(shards.first(), partition -> partition)
                .thenCompose(all -> ScatterGather.allOf(
                                shards.first(),
                                all.stream()
                                        .<CompletionStage<?>>map(
                                                partition -> partition.shard().ask(partition::stop))
                                        .toList())
                        .thenApply(_ -> all))
                .toCompletableFuture();
    }

    private boolean close(Partition partition) {
        boolean failed = partition.log().hasFailed();
        try {
            partition.log().close();
            if (!failed) {
                storage.noteClosed(
                        partition.id(), partition.topicId(), partition.log().closed());
            }
            return !failed;
        } catch (DirectoryFaultException e) {
            LOG.atError()
                    .addKeyValue("partition", partition.id())
                    .setCause(e)
                    .log("a log could not be closed cleanly; the next start will check it");
            return false;
        }
    }
}
