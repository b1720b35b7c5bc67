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
    /// Copies that grew in an earlier life, by the directory that they are in.
    private final Map<UnfinishedCopy, LogDirectory> unfinished = new ConcurrentHashMap<>();

    /// One future log.
    public record Copy(LogDirectory directory, Path path, PartitionLog log) {}

    /// @param closed hears of logs that were closed well and will be opened again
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

    /// Goes on with the copy that an earlier life began in another directory, or begins an empty one. No checkpoint
    /// tells of copies: all that is there is checked.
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

    /// The copy is not wanted any more.
    ///
    /// @return what is to be deleted
    public Runnable drop(Copy copy) {
        copy.log().abandon();
        return () -> copy.directory().deleteCopy(copy.path());
    }

    /// The partition's own log and its copy were closed well: the copy takes its place. Should the machine stop in
    /// between, the partition is there twice rather than nowhere, and the next start knows which one is newer.
    ///
    /// @return what is to be deleted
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
            // The next start may find the copy and delete the other log: whatever fails now, that one takes no more
            // records.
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

    /// Deletes copies of partitions that went elsewhere, or were deleted, while this node was away.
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
