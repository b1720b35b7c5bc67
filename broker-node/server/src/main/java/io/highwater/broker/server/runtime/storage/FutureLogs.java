package io.highwater.broker.server.runtime.storage;

import io.highwater.broker.log.LogConfig;
import io.highwater.broker.log.LogState;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.log.directory.HostedPartition;
import io.highwater.broker.log.directory.LogDirectory;
import io.highwater.broker.log.directory.UnfinishedCopy;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// Manages future logs: copies that are built in another log directory, and will replace a partition's current log.
///
/// Thread-safety: any thread but a shard, because all methods block.
public final class FutureLogs {
    private final LogDirectories directories;
    private final Placements placements;
    private final Consumer<HostedPartition> closed;
    private final SecureRandom random;
    /// The unfinished copies from the previous run, with their log directories.
    private final Map<UnfinishedCopy, LogDirectory> unfinished = new ConcurrentHashMap<>();

    /// One future log.
    public record Copy(LogDirectory directory, Path path, PartitionLog log) {}

    /// @param closed notified of logs that were closed cleanly and will be reopened
    FutureLogs(
            LogDirectories directories, Placements placements, Consumer<HostedPartition> closed, SecureRandom random) {
        this.directories = directories;
        this.placements = placements;
        this.closed = closed;
        this.random = random;
    }

    void found(UnfinishedCopy copy, LogDirectory directory) {
        unfinished.put(copy, directory);
    }

    /// Returns the target log directory of a move that the previous run did not finish.
    public Optional<Path> unfinishedMove(TopicPartition partition, Uuid topicId) {
        return unfinished(partition, topicId).map(found -> found.getValue().path());
    }

    private Optional<Map.Entry<UnfinishedCopy, LogDirectory>> unfinished(TopicPartition partition, Uuid topicId) {
        if (unfinished.isEmpty()) {
            return Optional.empty();
        }
        return unfinished.entrySet().stream()
                .filter(found -> found.getKey().topicId().equals(topicId)
                        && found.getKey().partition() == partition.partition())
                .filter(found -> !placements.isIn(found.getValue(), partition))
                .findFirst();
    }

    /// Resumes the previous run's copy in another log directory, or creates an empty one. Copies have no
    /// checkpoints, so their whole content is recovered.
    public Copy open(TopicPartition partition, Uuid topicId, Path target, LogConfig config, long nowMs) {
        LogDirectory directory =
                directories.online(target).orElseThrow(() -> new DirectoryOfflineException(partition, List.of(target)));
        Path path = unfinished(partition, topicId)
                .filter(found -> unfinished.remove(found.getKey(), directory))
                .map(found -> found.getKey().path())
                .orElseGet(() -> directory.createCopy(partition, topicId, random));
        PartitionLog log =
                PartitionLog.open(directory.disk(), path, partition, config, LogState.NEW, nowMs, RecoveryReport::tell);
        return new Copy(directory, path, log);
    }

    /// Abandons a copy, and returns a task that deletes its files.
    public Runnable drop(Copy copy) {
        copy.log().abandon();
        return () -> copy.directory().deleteCopy(copy.path());
    }

    /// Replaces the partition's log with its copy; both must have been closed cleanly. A crash in between leaves
    /// the partition in both directories rather than in none, and the next start can identify the newer one.
    ///
    /// @return a task that deletes the obsolete files
    public Runnable adopt(Uuid topicId, Copy copy, long highWatermark) {
        TopicPartition partition = copy.log().partition();
        synchronized (placements) {
            LogDirectory before = placements
                    .of(partition)
                    .filter(placement -> placement.topicId().equals(topicId))
                    .map(Placements.Placement::directory)
                    .orElse(null);
            if (before == null) {
                return () -> copy.directory().deleteCopy(copy.path());
            }
            before.expectSuccessor(partition);
            Path path = copy.directory().adopt(partition, copy.path());
            // The next start may find the copy and delete the old log, so the old log must accept no more records, even
            // if a later step fails.
            placements.put(partition, copy.directory(), topicId);
            closed.accept(hosted(topicId, copy.log(), path, highWatermark));
            LogDirectory inUse = copy.directory();
            try {
                inUse.force();
                inUse = before;
                placements.renamed(before);
                return before.delete(partition, random);
            } catch (DirectoryFaultException e) {
                directories.fail(inUse.path(), e);
                return () -> {};
            }
        }
    }

    static HostedPartition hosted(Uuid topicId, PartitionLog log, Path path, long highWatermark) {
        var state = new LogState(log.logStartOffset(), log.nextOffset(), true);
        return new HostedPartition(log.partition(), path, topicId, state, highWatermark);
    }

    /// Deletes the copies of partitions that were reassigned or deleted while this node was down.
    void deleteLost() {
        var wanted = new HashSet<UnfinishedCopy>();
        placements.forEach((partition, placement) ->
                unfinished(partition, placement.topicId()).ifPresent(found -> wanted.add(found.getKey())));
        unfinished.forEach((copy, directory) -> {
            if (!wanted.contains(copy) && unfinished.remove(copy, directory)) {
                directory.deleteCopy(copy.path());
            }
        });
    }
}
