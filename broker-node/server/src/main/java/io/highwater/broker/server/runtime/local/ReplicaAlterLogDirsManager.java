package io.highwater.broker.server.runtime.local;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.partition.FutureReplica;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.Partitions;
import io.highwater.broker.server.runtime.replication.ReplicationThrottle;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.storage.LogManager;
import java.nio.file.Path;
import java.util.Optional;

/// Moves replicas between this node's log directories. An interrupted move resumes after a restart. Source: KIP-113.
public final class ReplicaAlterLogDirsManager {
    private final LogManager storage;
    private final Background background;
    private final Partitions partitions;
    private final MetadataCache metadata;
    private final Reopening reopening;
    private final ReplicationThrottle throttle;

    /// Closes a partition briefly and reopens it.
    interface Reopening {
        /// @param exchange closes the partition's log, and registers the log to open instead; may block
        void reopen(Partition partition, Runnable exchange);
    }

    /// @param throttle limits the total rate of all moves
    ReplicaAlterLogDirsManager(
            LogManager storage,
            Background background,
            Partitions partitions,
            MetadataCache metadata,
            Reopening reopening,
            ReplicationThrottle throttle) {
        this.storage = storage;
        this.background = background;
        this.partitions = partitions;
        this.metadata = metadata;
        this.reopening = reopening;
        this.throttle = throttle;
    }

    /// Resumes an opened partition's unfinished move from the previous run. Must be called on the partition's
    /// shard.
    void goOn(Partition partition) {
        storage.copies()
                .unfinishedMove(partition.id(), partition.topicId())
                .ifPresent(target -> begin(partition, target));
    }

    private void begin(Partition partition, Path target) {
        var move = new DirectoryMove(partition, target, storage, background, metadata, throttle, reopening);
        partition.moveBegins(move);
        move.begin();
    }

    /// Starts moving a replica, unless it is already in or moving to the directory. A replica that this node does
    /// not have yet will be created there. Must be called on the partition's shard.
    ///
    /// @param wanted the target log directory, as reported by DescribeLogDirs
    public ErrorCode move(TopicPartition id, Path wanted) {
        Optional<Path> found = storage.directories().dataPaths().stream()
                .filter(path -> path.toAbsolutePath().normalize().equals(wanted.normalize()))
                .findFirst();
        return found.map(target -> moveTo(id, target)).orElse(ErrorCode.LOG_DIR_NOT_FOUND);
    }

    private ErrorCode moveTo(TopicPartition id, Path target) {
        if (storage.directories().failed().containsKey(target)) {
            return ErrorCode.KAFKA_STORAGE_ERROR;
        }
        Partition partition = partitions.find(id);
        if (partition == null) {
            return missing(id, target);
        }
        boolean isOnItsWay = partition
                .future()
                .filter(future -> future.directory().equals(target))
                .isPresent();
        if (!isOnItsWay) {
            partition.future().ifPresent(FutureReplica::cancel);
            if (!storage.pathOf(id).equals(Optional.of(target))) {
                begin(partition, target);
            }
        }
        return ErrorCode.NONE;
    }

    private ErrorCode missing(TopicPartition id, Path target) {
        ErrorCode error = metadata.missing(id);
        if (error != ErrorCode.NOT_LEADER_OR_FOLLOWER) {
            return error;
        }
        storage.prefer(id, target);
        return ErrorCode.REPLICA_NOT_AVAILABLE;
    }
}
