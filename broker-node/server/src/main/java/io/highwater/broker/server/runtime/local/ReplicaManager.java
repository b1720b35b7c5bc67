package io.highwater.broker.server.runtime.local;

import io.highwater.broker.core.controller.config.ConfigDescriptions;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.core.controller.image.TopicImage;
import io.highwater.broker.log.LogConfig;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.server.metrics.LogMetrics;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.cluster.OfflinePartitions;
import io.highwater.broker.server.runtime.cluster.Stalls;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import io.highwater.broker.server.runtime.partition.FutureReplica;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.Partitions;
import io.highwater.broker.server.runtime.partition.Removal;
import io.highwater.broker.server.runtime.replication.ReplicationSetup;
import io.highwater.broker.server.runtime.replication.ReplicationThrottle;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.shard.Shards;
import io.highwater.broker.server.runtime.storage.LogManager;
import io.highwater.broker.server.runtime.transaction.TransactionCoordinatorService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reconciles this node's partitions with the metadata image: opens new ones, closes and deletes removed ones, and
/// applies changed roles and settings. Files are opened and deleted in the background.
public final class ReplicaManager {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaManager.class);

    private final Shards shards;
    private final Background background;
    private final LogManager storage;
    private final Partitions partitions;
    private final GroupCoordinatorService groups;
    private final ConfigDescriptions configs;
    private final OfflinePartitions offline;
    private final Stalls stalls;
    private final ReplicaRoles roles;
    private final ReplicaAlterLogDirsManager moves;
    private final Opened listener;
    private final PartitionOpener opener;
    /// The latest image. A partition that was slow to open must use it, not the image that triggered the opening.
    private volatile MetadataImage image = MetadataImage.EMPTY;

    /// @param onDamage notified of partitions in which a read found corruption
    /// @param writeCheckpoints called when a checkpoint is due, for example after a truncation; may block
    /// @param moveThrottle limits the total rate of all moves between log directories
    public ReplicaManager(
            int nodeId,
            Shards shards,
            Background background,
            LogManager storage,
            Partitions partitions,
            GroupCoordinatorService groups,
            TransactionCoordinatorService transactions,
            ConfigDescriptions configs,
            LogMetrics metrics,
            MetadataCache metadata,
            ReplicationSetup replication,
            ReplicationThrottle moveThrottle,
            Consumer<TopicPartition> onDamage,
            Runnable writeCheckpoints) {
        this.shards = shards;
        this.background = background;
        this.storage = storage;
        this.partitions = partitions;
        this.groups = groups;
        this.configs = configs;
        this.offline = metadata.offline();
        this.stalls = metadata.stalls();
        this.roles = new ReplicaRoles(
                nodeId,
                List.of(
                        groups.coordinators(),
                        groups.shareGroups().states().coordinators(),
                        transactions.coordinators()),
                configs,
                replication,
                metadata.reports());
        this.moves =
                new ReplicaAlterLogDirsManager(storage, background, partitions, metadata, this::reopen, moveThrottle);
        this.listener = new Opened(onDamage, writeCheckpoints);
        this.opener = new PartitionOpener(shards, background, storage, partitions, offline, metrics, listener);
    }

    /// Handles the events of opened partitions.
    private final class Opened implements PartitionOpener.Listener {
        private final Consumer<TopicPartition> onDamage;
        private final Runnable writeCheckpoints;
        private final AtomicBoolean isCheckpointDue = new AtomicBoolean();

        Opened(Consumer<TopicPartition> onDamage, Runnable writeCheckpoints) {
            this.onDamage = onDamage;
            this.writeCheckpoints = writeCheckpoints;
        }

        @Override
        public void opened(Partition partition) {
            String name = partition.id().toString();
            partition
                    .stall()
                    .onChange(stall ->
                            stall.ifPresentOrElse(reason -> stalls.begin(name, reason), () -> stalls.end(name)));
            roles.assume(partition, image);
            moves.goOn(partition);
        }

        @Override
        public void failed(Partition partition) {
            roles.end(partition);
        }

        @Override
        public void damaged(TopicPartition partition) {
            onDamage.accept(partition);
        }

        /// Coalesces checkpoint writes: one file covers all partitions, and many may be truncated at once.
        @Override
        public void cut() {
            if (isCheckpointDue.compareAndSet(false, true)) {
                background.run(() -> {
                    isCheckpointDue.set(false);
                    writeCheckpoints.run();
                });
            }
        }
    }

    public ReplicaAlterLogDirsManager moves() {
        return moves;
    }

    // --- applying an image

    /// Applies the next image, and completes on `home` when it has taken effect. A partition that cannot be opened
    /// is logged and stays offline, without affecting the others.
    ///
    /// Images are ignored until this process is registered: an earlier image may name this node as leader in an
    /// epoch that has ended.
    public CompletionStage<Void> follow(Shard home, MetadataImage after) {
        MetadataImage before = image;
        if (before.brokers().isEmpty() && !roles.isKnown(after)) {
            return CompletableFuture.completedFuture(null);
        }
        image = after;
        // Deletions first: a recreated topic reuses the old directory name.
        return removeDeleted(before, after)
                .thenCompose(_ -> update(home, before, after))
                .thenCompose(_ -> background.submit(home, () -> {
                    storage.forceNames();
                    return null;
                }));
    }

    private CompletionStage<Void> removeDeleted(MetadataImage before, MetadataImage after) {
        var steps = new ArrayList<CompletionStage<?>>();
        var names = new ArrayList<String>();
        for (TopicImage topic : before.topicsNotIn(after)) {
            if (after.topic(topic.id()).isEmpty()) {
                names.add(topic.name());
                topic.partitions()
                        .forEach(partition ->
                                steps.add(remove(new TopicPartition(topic.name(), partition.partition()))));
            }
        }
        if (!names.isEmpty()) {
            groups.topicsDeleted(names);
        }
        return ScatterGather.allOf(shards.first(), steps);
    }

    private CompletionStage<Void> update(Shard home, MetadataImage before, MetadataImage after) {
        var steps = new ArrayList<CompletionStage<?>>();
        // The partitions in the first image existed before this process started.
        boolean isNew = !before.brokers().isEmpty();
        // Settings first: `min.insync.replicas` must apply to the ISR changes that follow it.
        if (!before.configs().equals(after.configs())) {
            reconfigure(before, after);
        }
        // Then the brokers: a leader must not propose a replica for the ISR that the same operation has fenced.
        if (!before.brokers().equals(after.brokers())) {
            steps.add(partitions.askAll(home, partition -> {
                if (!roles.isKnown(before)) {
                    roles.assume(partition, after);
                }
                roles.brokersChanged(partition, after);
                return partition.id();
            }));
        }
        for (TopicImage topic : after.topicsNotIn(before)) {
            TopicImage old = before.topic(topic.id()).orElse(null);
            if (!Objects.equals(old, topic)) {
                update(old, topic, after, isNew, steps);
            }
        }
        return ScatterGather.allOf(home, steps);
    }

    private void update(
            @Nullable TopicImage old,
            TopicImage topic,
            MetadataImage after,
            boolean isNew,
            List<CompletionStage<?>> steps) {
        var arriving = new ArrayList<TopicPartition>();
        for (PartitionImage partition : topic.partitions()) {
            PartitionImage was =
                    old == null ? null : old.partition(partition.partition()).orElse(null);
            if (was != null && partition.equals(was)) {
                continue;
            }
            boolean wasHere = was != null && roles.isReplica(was);
            var id = new TopicPartition(topic.name(), partition.partition());
            if (!roles.isReplica(partition)) {
                if (wasHere) {
                    steps.add(remove(id));
                }
            } else if (wasHere) {
                steps.add(assume(id, after));
            } else {
                arriving.add(id);
            }
        }
        Map<String, String> settings = configs.topicConfig(after, topic.name());
        steps.addAll(opener.open(arriving, new PartitionOpener.Request(topic.id(), settings, isNew)));
    }

    private CompletionStage<Void> assume(TopicPartition id, MetadataImage decided) {
        return shards.of(id).ask(() -> {
            Partition partition = partitions.find(id);
            if (partition != null) {
                roles.assume(partition, decided);
            }
            return CompletableFuture.completedFuture(null);
        });
    }

    private void reconfigure(MetadataImage before, MetadataImage after) {
        for (TopicImage topic : after.topics()) {
            if (before.topic(topic.id()).isEmpty()) {
                continue;
            }
            try {
                reconfigure(topic, configs.topicConfig(after, topic.name()), configs.minInSync(after, topic.name()));
            } catch (IllegalArgumentException e) {
                LOG.atError()
                        .addKeyValue("topic", topic.name())
                        .setCause(e)
                        .log("the new settings of a topic are invalid on this node; it keeps the old ones");
            }
        }
    }

    private void reconfigure(TopicImage topic, Map<String, String> settings, int minInsyncReplicas) {
        LogConfig config = LogConfig.of(settings);
        for (PartitionImage partition : topic.partitions()) {
            var id = new TopicPartition(topic.name(), partition.partition());
            shards.of(id).run(() -> {
                Partition here = partitions.find(id);
                if (here != null) {
                    here.reconfigure(config, minInsyncReplicas);
                    here.throttling().configure(settings);
                }
            });
        }
    }

    // --- removing partitions

    /// Stops and deletes a partition. A failure is only logged, so that it does not delay the others.
    private CompletionStage<Void> remove(TopicPartition id) {
        Shard shard = shards.of(id);
        return shard.ask(() -> {
                    Partition partition = partitions.remove(id);
                    offline.remove(id);
                    if (partition == null) {
                        // A partition that failed to open still has a directory.
                        return delete(shard, id, () -> {});
                    }
                    partition.future().ifPresent(FutureReplica::cancel);
                    return stop(partition)
                            .thenCompose(
                                    _ -> delete(shard, id, () -> partition.log().abandon()));
                })
                .exceptionally(error -> {
                    LOG.atError()
                            .addKeyValue("partition", id)
                            .setCause(error)
                            .log("a deleted partition could not be removed from the disk");
                    return null;
                });
    }

    private CompletionStage<Void> stop(Partition partition) {
        CompletionStage<Void> stopped = partition.stop();
        roles.end(partition);
        return stopped;
    }

    private CompletionStage<Void> delete(Shard shard, TopicPartition id, Runnable letGo) {
        return background
                .submit(shard, () -> {
                    letGo.run();
                    return storage.delete(id);
                })
                .thenAccept(deletion -> {
                    background.run(new Removal(id, deletion));
                    // After a crash, a checkpoint that still lists the partition would suggest a lost directory.
                    listener.cut();
                });
    }

    // --- moving between log directories

    /// Closes a partition briefly and reopens it, in the role that it has by then.
    ///
    /// @param exchange closes the partition's log, and registers the log to open instead; may block
    private void reopen(Partition partition, Runnable exchange) {
        TopicPartition id = partition.id();
        Shard shard = partition.shard();
        offline.suspend(id);
        partitions.remove(id);
        stop(partition)
                .thenCompose(_ -> background.submit(shard, () -> {
                    exchange.run();
                    return id;
                }))
                .thenCompose(_ -> opener.open(
                        shard,
                        List.of(id),
                        new PartitionOpener.Request(
                                partition.topicId(), configs.topicConfig(image, id.topic()), false)))
                .thenCompose(_ -> isWanted(partition) ? CompletableFuture.completedFuture(null) : remove(id))
                .exceptionally(error -> {
                    opener.giveUp(id, error);
                    return null;
                });
    }

    /// Whether the partition is still assigned here; it may have been deleted or reassigned while it was closed.
    private boolean isWanted(Partition partition) {
        return image.topic(partition.topicId())
                .flatMap(topic -> topic.partition(partition.id().partition()))
                .filter(roles::isReplica)
                .isPresent();
    }
}
