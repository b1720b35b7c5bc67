package io.highwater.listeners.internal.readmodel;

import io.highwater.listeners.internal.queue.Workers;
import io.highwater.outbox.consume.ReadModelStatus.State;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// Keeps one consumer at the positions of its read model's current generation. Until that has caught up, the saved
/// progress counts and not the committed offsets, which an instance may still overwrite for an earlier generation.
///
/// Thread-safety: as the consumer.
public final class ReadModelCursor {
    private static final Duration REPORT_PERIOD = Duration.ofMillis(200);

    private final ReadModel model;
    private final Consumer<?, ?> consumer;
    private final Workers workers;

    /// The assigned partitions whose positions are those of `generation`.
    private final Set<TopicPartition> aligned = new HashSet<>();

    private @Nullable Generation generation;
    private long reportNs = System.nanoTime();

    public ReadModelCursor(ReadModel model, Consumer<?, ?> consumer, Workers workers) {
        this.model = model;
        this.consumer = consumer;
        this.workers = workers;
    }

    /// Must be called before each poll, and for each assignment. It drops the records of an earlier generation.
    ///
    /// @return the partitions that must not be fetched yet
    public Set<TopicPartition> align() {
        var assignment = consumer.assignment();
        var next = model.toRead().orElse(null);
        if (next == null) {
            return assignment;
        }
        var isReplaced = generation != null && generation.number != next.number;
        var hasChanged = generation == null || isReplaced;
        generation = next;
        workers.update(queue -> {
            if (hasChanged) {
                queue.beginGeneration(next.number);
            }
            queue.holdRedrives(next.isReplaying());
        });
        if (hasChanged) {
            aligned.clear();
        }
        for (var partition : assignment) {
            if (!aligned.contains(partition)) {
                try {
                    seek(partition, next, isReplaced);
                    aligned.add(partition);
                } catch (IllegalStateException e) {
                    // The client's background thread has just taken the partition away.
                }
            }
        }
        return Set.of();
    }

    /// Committed offsets are valid once a generation has caught up, and for a partition that was added after it began.
    private void seek(TopicPartition partition, Generation next, boolean hasDroppedRecords) {
        var progress = next.partitions.get(partition);
        if (progress != null && (hasDroppedRecords || next.state() == State.BUILDING)) {
            consumer.seek(partition, new OffsetAndMetadata(progress.nextOffset()));
        } else if (hasDroppedRecords) {
            consumer.seekToBeginning(List.of(partition));
        }
    }

    /// Whether [#align] or [#reportIfDue] will soon have work.
    public boolean isChanging() {
        return model.isChanging();
    }

    /// Passes the progress on while the model is being built.
    ///
    /// @param finished supplies the offsets below which all fetched records are finished
    public void reportIfDue(Supplier<Map<TopicPartition, OffsetAndMetadata>> finished) {
        var known = generation;
        if (known == null || known.state() != State.BUILDING || System.nanoTime() - reportNs < 0) {
            return;
        }
        reportNs = System.nanoTime() + REPORT_PERIOD.toNanos();
        finished.get().forEach((partition, next) -> {
            var saved = known.partitions.get(partition);
            if (aligned.contains(partition) && saved != null && next.offset() > saved.nextOffset()) {
                model.reached(known.number, partition, next.offset());
            }
        });
    }

    /// Must be called for partitions that are revoked, and for those that are assigned: under the consumer protocol, a
    /// revoked one stays in the assignment for a moment, and may be aligned once more.
    public void forget(Collection<TopicPartition> partitions) {
        aligned.removeAll(Set.copyOf(partitions));
    }
}
