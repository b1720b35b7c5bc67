package io.highwater.broker.server.runtime.maintenance;

import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.Partitions;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.storage.LogManager;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Writes the offset checkpoints of all logs. Writes are serialized, so that an older state never replaces a newer one.
///
/// Thread-safety: any thread but a shard, because it blocks.
public final class CheckpointWriter {
    private final Shard shard;
    private final Partitions partitions;
    private final LogManager storage;
    private final ReentrantLock writing = new ReentrantLock();
    private boolean closed;
    private volatile Map<TopicPartition, LogManager.Position> written = Map.of();

    public CheckpointWriter(Shard shard, Partitions partitions, LogManager storage) {
        this.shard = shard;
        this.partitions = partitions;
        this.storage = storage;
    }

    /// Writes the checkpoints if any offset has changed. Failed writes are retried by the next call.
    public void write() {
        writing.lock();
        try {
            if (closed) {
                return;
            }
            List<LogManager.Position> positions = partitions
                    .survey(shard, Partition::position)
                    .toCompletableFuture()
                    .join();
            if (!Set.copyOf(positions).equals(Set.copyOf(written.values()))) {
                written = storage.checkpoint(positions).stream()
                        .collect(Collectors.toUnmodifiableMap(LogManager.Position::partition, Function.identity()));
            }
        } finally {
            writing.unlock();
        }
    }

    /// Returns the recovery point that this process last checkpointed, which would apply after a crash; 0 if none.
    long recoveryPoint(Partition partition) {
        return Optional.ofNullable(written.get(partition.id()))
                .filter(position -> position.topicId().equals(partition.topicId()))
                .map(LogManager.Position::recoveryPoint)
                .orElse(0L);
    }

    /// Returns the log start offset that this process last checkpointed, which would apply after a crash; 0 if
    /// none.
    public long logStartOffset(TopicPartition partition) {
        return Optional.ofNullable(written.get(partition))
                .map(LogManager.Position::logStartOffset)
                .orElse(0L);
    }

    /// Disables further writes; the final checkpoints are written when the logs are closed.
    public void close() {
        writing.lock();
        try {
            closed = true;
        } finally {
            writing.unlock();
        }
    }
}
