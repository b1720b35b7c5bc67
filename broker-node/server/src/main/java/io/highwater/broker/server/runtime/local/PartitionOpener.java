package io.highwater.broker.server.runtime.local;

import io.highwater.broker.log.FlushTask;
import io.highwater.broker.log.LogConfig;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.server.metrics.LogMetrics;
import io.highwater.broker.server.runtime.cluster.OfflinePartitions;
import io.highwater.broker.server.runtime.partition.Flushes;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.Partitions;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.shard.Shards;
import io.highwater.broker.server.runtime.storage.LogManager;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens partition logs and puts the partitions in service. A partition that fails to open goes offline without
/// affecting the others. If the disk is full, opening waits for space.
///
/// Thread-safety: any thread; each partition is opened for its shard.
final class PartitionOpener {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionOpener.class);
    /// The retry interval for opening a partition on a full disk.
    private static final long ROOM_CHECK_MS = 1_000;
    /// Logs opened per background task. The thread hand-off costs more than opening a cleanly closed log.
    private static final int OPENED_TOGETHER = 16;

    private final Shards shards;
    private final Background background;
    private final Flushes flushes;
    private final LogManager storage;
    private final Partitions partitions;
    private final OfflinePartitions offline;
    private final LogMetrics metrics;
    private final Listener listener;

    /// Receives the events of opened partitions, each on its partition's shard.
    interface Listener {
        /// Called when the partition is in service, before it has a role.
        void opened(Partition partition);

        /// Called when the partition's disk has failed.
        void failed(Partition partition);

        /// Called when a read has found corrupt records.
        void damaged(TopicPartition partition);

        /// Called when a checkpoint is due, for example after the log was truncated.
        void cut();
    }

    /// The parameters for opening a partition.
    ///
    /// @param settings the topic's settings
    /// @param isNew whether the topic was just created, so that the partition has no directory yet
    record Request(Uuid topicId, Map<String, String> settings, boolean isNew) {}

    PartitionOpener(
            Shards shards,
            Background background,
            LogManager storage,
            Partitions partitions,
            OfflinePartitions offline,
            LogMetrics metrics,
            Listener listener) {
        this.shards = shards;
        this.background = background;
        this.flushes = new Flushes(background, metrics);
        this.storage = storage;
        this.partitions = partitions;
        this.offline = offline;
        this.metrics = metrics;
        this.listener = listener;
    }

    /// Opens partitions of one topic, and returns one stage for each group that is opened together.
    List<CompletionStage<Void>> open(List<TopicPartition> ids, Request request) {
        var steps = new ArrayList<CompletionStage<Void>>();
        for (Shard shard : shards.all()) {
            List<TopicPartition> here =
                    ids.stream().filter(id -> shards.of(id).equals(shard)).toList();
            for (int from = 0; from < here.size(); from += OPENED_TOGETHER) {
                steps.add(open(shard, here.subList(from, Math.min(here.size(), from + OPENED_TOGETHER)), request));
            }
        }
        return steps;
    }

    /// Opens partitions of one topic that belong to one shard.
    CompletionStage<Void> open(Shard shard, List<TopicPartition> some, Request request) {
        return background
                .submit(
                        shard,
                        () -> some.stream()
                                .map(id -> openLog(id, request, shard.nowMs()))
                                .toList())
                .thenCompose(logs -> {
                    var steps = new ArrayList<CompletionStage<?>>();
                    for (int i = 0; i < logs.size(); i++) {
                        steps.add(begin(shard, some.get(i), logs.get(i), request));
                    }
                    return ScatterGather.allOf(shard, steps);
                });
    }

    private CompletionStage<LogManager.Opened> openLog(TopicPartition id, Request request, long nowMs) {
        try {
            LogConfig config = LogConfig.of(request.settings());
            return CompletableFuture.completedFuture(
                    storage.openLog(id, request.topicId(), config, nowMs, request.isNew()));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletionStage<Void> begin(
            Shard shard, TopicPartition id, CompletionStage<LogManager.Opened> log, Request request) {
        return log.thenCompose(opened -> makeDurable(shard, opened))
                .thenAccept(opened -> {
                    offline.remove(id);
                    add(request, opened, shard);
                })
                .exceptionally(error -> {
                    notOpened(id, cause(error), () -> open(shard, List.of(id), request));
                    return null;
                });
    }

    /// Flushes a recovered log. Its records may be only in the page cache, yet a producer's retry of them is
    /// acknowledged as a duplicate, so they must be durable.
    private CompletionStage<LogManager.Opened> makeDurable(Shard shard, LogManager.Opened opened) {
        PartitionLog log = opened.log();
        Optional<FlushTask> flush = log.recoveryPoint() < log.nextOffset() ? log.prepareFlush() : Optional.empty();
        if (flush.isEmpty()) {
            return CompletableFuture.completedFuture(opened);
        }
        FlushTask task = flush.get();
        return background
                .flush(shard, () -> {
                    try {
                        task.run();
                    } catch (DirectoryFaultException e) {
                        log.abandon();
                        throw e;
                    }
                    return task;
                })
                .thenApply(done -> {
                    log.flushed(done);
                    return opened;
                });
    }

    private void add(Request request, LogManager.Opened opened, Shard shard) {
        var partition = new Partition(
                request.topicId(), opened.log(), opened.highWatermark(), shard, background, flushes, metrics);
        partition.listeners().onFault(cause -> failDirectoryOf(partition, cause));
        partition.listeners().onDamage(() -> listener.damaged(partition.id()));
        partition.listeners().onCheckpointDue(listener::cut);
        partition.throttling().configure(request.settings());
        partition.tiering().mayBeBehind(!request.isNew());
        partition.space().liesIn(opened.space());
        partitions.add(partition);
        listener.opened(partition);
    }

    // --- failures to open

    private static Throwable cause(Throwable error) {
        return error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
    }

    private void notOpened(TopicPartition id, Throwable cause, Runnable again) {
        if (cause instanceof DiskFullException) {
            waitForRoom(id, cause, again);
        } else {
            giveUp(id, cause);
        }
    }

    /// Takes the partition offline until the next start, and its log directory too if that has failed.
    void giveUp(TopicPartition id, Throwable error) {
        Throwable cause = cause(error);
        LOG.atError()
                .addKeyValue("partition", id)
                .setCause(cause)
                .log("a partition could not be opened; it is offline");
        offline.add(List.of(id));
        if (cause instanceof DirectoryFaultException fault
                && !fault.isPermission()
                && !(fault instanceof DiskFullException)) {
            storage.fail(id, cause);
            failWholeDirectory(id, cause);
        }
    }

    private void waitForRoom(TopicPartition id, Throwable cause, Runnable again) {
        if (!offline.contains(id)) {
            LOG.atWarn()
                    .addKeyValue("partition", id)
                    .addKeyValue("error", cause.getMessage())
                    .log("the disk is full; the partition is opened as soon as there is room");
        }
        offline.suspend(id);
        shards.of(id).schedule(ROOM_CHECK_MS, () -> {
            // The partition is no longer in the offline set if its topic was deleted meanwhile.
            if (offline.contains(id)) {
                again.run();
            }
        });
    }

    // --- disk failures after opening

    /// Fails the partition's whole log directory, because it is unreliable after one I/O error. A permission error,
    /// which shows only when a file is first accessed, fails just the partition.
    private void failDirectoryOf(Partition failed, Throwable cause) {
        offline.add(List.of(failed.id()));
        listener.failed(failed);
        if (!(cause instanceof DirectoryFaultException fault && fault.isPermission())) {
            storage.fail(failed.id(), cause);
            failWholeDirectory(failed.id(), cause);
        }
    }

    private void failWholeDirectory(TopicPartition failed, Throwable cause) {
        Optional<Path> directory = storage.pathOf(failed);
        if (directory.isPresent()) {
            partitions.askAll(shards.of(failed), partition -> {
                if (storage.pathOf(partition.id()).equals(directory)) {
                    partition.fault(cause);
                }
                return partition.id();
            });
        }
    }
}
