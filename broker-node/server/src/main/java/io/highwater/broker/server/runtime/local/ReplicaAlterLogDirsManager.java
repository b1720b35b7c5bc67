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
        /// @param exchange closes its log and says to the storage which one to open; may block
        void reopen(Partition partition, Runnable exchange);
    }

    /// @param throttle holds all moves together to a rate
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

    /// A partition was opened: goes on with the move that an earlier life began. On the shard of the partition.
    void goOn(Partition partition) {
        storage.copies()
                .unfinishedMove(partition.id(), partition.topicId())
                .ifPresent(target -> begin(partition, target));
    }

    private void begin(Partition partition, Path target) {
        var move = new DirectoryMove(partition, target, storage, background, throttle, reopening);
        partition.moveBegins(move);
        move.begin();
    }

    /// Begins to move the replica of a partition; without effect when it is there or on its way. One that this node
    /// does not have yet will be created there. On the shard of the partition.
    ///
    /// @param wanted a log directory as DescribeLogDirs names it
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
