package io.highwater.broker.server.runtime.maintenance;

import io.highwater.broker.log.ScrubTask;
import io.highwater.broker.log.segment.DamagedRange;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.server.metrics.LogMetrics;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.Partitions;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.shard.Shards;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds corruption in data that clients may never read: repeatedly scans the flushed and active segments at a limited
/// rate. A corrupt range is reported and no longer served; the rest of its segment still is.
///
/// Kafka has no equivalent: there, corruption below the recovery point is found only when a consumer reads it.
///
/// Thread-safety: owned by the first shard.
public final class Scrubber implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    /// The read size. At the default rate, that is one short read every half second.
    private static final int CHUNK_BYTES = 1024 * 1024;

    private static final long MILLIS = 1_000;

    private final Shards shards;
    private final Background background;
    private final Partitions partitions;
    private final LogMetrics metrics;
    private final Consumer<TopicPartition> onDamage;
    private final long bytesPerSecond;
    private final long intervalMs;
    private final ArrayDeque<TopicPartition> toDo = new ArrayDeque<>();
    private volatile boolean stopped;
    /// The partitions with a failed read since the last pass began.
    private final Set<TopicPartition> suspects = new HashSet<>();
    /// The timer for the next pass; null during a pass.
    private Shard.@Nullable Timer rest;

    private long fromOffset;

    /// @param onDamage notified of partitions in which corruption was found
    /// @param bytesPerSecond the read rate; 0 disables scrubbing
    /// @param intervalMs the pause between passes
    public Scrubber(
            Shards shards,
            Background background,
            Partitions partitions,
            LogMetrics metrics,
            Consumer<TopicPartition> onDamage,
            long bytesPerSecond,
            long intervalMs) {
        this.shards = shards;
        this.background = background;
        this.partitions = partitions;
        this.metrics = metrics;
        this.onDamage = onDamage;
        this.bytesPerSecond = bytesPerSecond;
        this.intervalMs = intervalMs;
    }

    /// Starts the first pass after one interval, but at most a minute, so as not to slow down startup.
    public void start() {
        if (bytesPerSecond > 0) {
            rest(Math.min(intervalMs, 60 * MILLIS));
        }
    }

    /// Scrubs a partition next after a failed read, at most once per pass.
    public void hurry(TopicPartition id) {
        shards.first().execute(() -> {
            if (stopped || bytesPerSecond == 0 || !suspects.add(id)) {
                return;
            }
            toDo.addFirst(id);
            if (rest != null) {
                rest.cancel();
                nextPartition();
            }
        });
    }

    /// Stops scrubbing; a read in progress is completed.
    @Override
    public void close() {
        stopped = true;
    }

    private Shard.Timer later(long delayMs, Runnable step) {
        return shards.first().schedule(delayMs, () -> {
            if (!stopped) {
                step.run();
            }
        });
    }

    private void rest(long ms) {
        rest = later(ms, this::beginRound);
    }

    private void beginRound() {
        rest = null;
        suspects.clear();
        partitions.askAll(shards.first(), Partition::id).thenAccept(all -> {
            toDo.addAll(all);
            nextPartition();
        });
    }

    private void nextPartition() {
        rest = null;
        TopicPartition next = toDo.poll();
        fromOffset = 0;
        if (next == null) {
            rest(intervalMs);
        } else {
            nextSegment(next);
        }
    }

    private void nextSegment(TopicPartition id) {
        ask(id).whenComplete((task, error) -> shards.first().run(() -> {
            if (error != null || task.isEmpty()) {
                nextPartition();
            } else {
                fromOffset = task.get().baseOffset() + 1;
                step(id, task.get());
            }
        }));
    }

    private CompletionStage<Optional<ScrubTask>> ask(TopicPartition id) {
        return shards.of(id).ask(() -> {
            Partition partition = partitions.find(id);
            return CompletableFuture.completedFuture(partition == null ? Optional.empty() : prepare(partition));
        });
    }

    /// Prepares the next segment's scrub. Closed segments are opened lazily, which may fail.
    private Optional<ScrubTask> prepare(Partition partition) {
        try {
            return partition.maintenance().prepareScrub(fromOffset);
        } catch (DirectoryFaultException e) {
            partition.reader().unreadable(e);
            return Optional.empty();
        }
    }

    private void step(TopicPartition id, ScrubTask task) {
        background.submit(shards.first(), () -> task.step(CHUNK_BYTES)).whenComplete((bytes, error) -> {
            if (error != null || stopped) {
                task.close();
                fail(id, error);
                return;
            }
            metrics.scrubbed(bytes);
            if (bytes > 0) {
                later(bytes * MILLIS / bytesPerSecond, () -> step(id, task));
            } else {
                end(id, task);
            }
        });
    }

    private void fail(TopicPartition id, @Nullable Throwable error) {
        if (error != null) {
            shards.of(id).execute(() -> {
                Partition partition = partitions.find(id);
                if (partition != null) {
                    partition.fault(error);
                }
            });
            nextPartition();
        }
    }

    private void end(TopicPartition id, ScrubTask task) {
        shards.of(id)
                .<List<DamagedRange>>ask(() -> {
                    Partition partition = partitions.find(id);
                    List<DamagedRange> damage = partition == null
                            ? List.of()
                            : partition.maintenance().scrubbed(task);
                    task.close();
                    return CompletableFuture.completedFuture(damage);
                })
                .whenComplete((damage, error) -> shards.first().run(() -> {
                    if (error == null) {
                        damage.forEach(range -> report(id, task.baseOffset(), range));
                        if (!damage.isEmpty()) {
                            onDamage.accept(id);
                        }
                    }
                    nextSegment(id);
                }));
    }

    private void report(TopicPartition id, long segment, DamagedRange range) {
        metrics.damaged();
        LOG.atError()
                .addKeyValue("topic", id.topic())
                .addKeyValue("partition", id.partition())
                .addKeyValue("segment", segment)
                .addKeyValue("offset", range.offset())
                .addKeyValue("position", range.position())
                .addKeyValue("lostBytes", range.end() - range.position())
                .log("records on the disk are damaged and not served any more: {}", range.reason());
    }
}
