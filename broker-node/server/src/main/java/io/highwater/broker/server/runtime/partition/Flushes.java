package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.log.FlushTask;
import io.highwater.broker.log.journal.Journal;
import io.highwater.broker.log.journal.Tail;
import io.highwater.broker.server.metrics.LogMetrics;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Runs the flushes of a node's partitions. Small flushes share a commit of their directory's journal, which one thread
/// writes. Every other flush gets its own thread and fsync.
///
/// Thread-safety: any shard.
public final class Flushes {
    private final Background background;
    private final LogMetrics metrics;
    private final Map<Shard, FlushGroup> groups = new ConcurrentHashMap<>();
    private final Map<Journal, Writer> writers = new ConcurrentHashMap<>();

    private record Flush(Shard home, FlushTask task, CompletableFuture<Void> ended) {
        void end(@Nullable Throwable error) {
            if (error == null) {
                ended.complete(null);
            } else {
                ended.completeExceptionally(error);
            }
        }
    }

    private record Waiting(Flush flush, Tail tail) {}

    public Flushes(Background background, LogMetrics metrics) {
        this.background = background;
        this.metrics = metrics;
    }

    FlushGroup groupOf(Shard shard) {
        return groups.computeIfAbsent(shard, FlushGroup::new);
    }

    /// Runs a flush. Must be called on `home` directly after the task was prepared, and completes there.
    CompletionStage<Void> run(Shard home, FlushTask task) {
        var flush = new Flush(home, task, new CompletableFuture<>());
        Tail tail = task.tail().orElse(null);
        if (tail == null) {
            runAlone(flush);
        } else {
            writers.computeIfAbsent(tail.journal(), Writer::new).add(new Waiting(flush, tail));
        }
        return flush.ended();
    }

    private void runAlone(Flush flush) {
        background
                .flush(flush.home(), () -> {
                    long beginNs = flush.home().nanoTime();
                    flush.task().run();
                    metrics.flushed(flush.home().nanoTime() - beginNs);
                    return flush;
                })
                .whenComplete((_, error) -> flush.end(error));
    }

    /// Commits to one journal until no flush is waiting.
    private final class Writer {
        private final Journal journal;
        private final Queue<Waiting> waiting = new ArrayDeque<>();
        private boolean isBusy;

        Writer(Journal journal) {
            this.journal = journal;
        }

        synchronized void add(Waiting one) {
            waiting.add(one);
            if (!isBusy) {
                isBusy = true;
                // Queued behind the other flushes that the shard starts in this event loop iteration.
                one.flush().home().execute(() -> background.runAtOnce(this::commitAll));
            }
        }

        private void commitAll() {
            for (List<Waiting> group = next(); !group.isEmpty(); group = next()) {
                commit(group);
            }
        }

        private synchronized List<Waiting> next() {
            var group = new ArrayList<Waiting>();
            int room = Journal.MAX_COMMIT_BYTES;
            while (!waiting.isEmpty() && waiting.element().tail().bytes() <= room) {
                room -= waiting.element().tail().bytes();
                group.add(waiting.remove());
            }
            isBusy = !group.isEmpty();
            return group;
        }

        private void commit(List<Waiting> group) {
            var tails = new ArrayList<Tail>(group.size());
            var flushes = new LinkedHashMap<Shard, List<Flush>>();
            for (Waiting one : group) {
                tails.add(one.tail());
                flushes.computeIfAbsent(one.flush().home(), _ -> new ArrayList<>())
                        .add(one.flush());
            }
            Shard clock = group.getFirst().flush().home();
            long beginNs = clock.nanoTime();
            try {
                if (journal.commit(tails)) {
                    metrics.flushed(clock.nanoTime() - beginNs);
                    end(flushes, null);
                } else {
                    flushes.forEach((home, some) -> home.execute(() -> some.forEach(Flushes.this::runAlone)));
                }
            } catch (RuntimeException | OutOfMemoryError e) {
                end(flushes, e);
            }
            journal.takeCheckpoint().ifPresent(background::run);
        }

        private static void end(Map<Shard, List<Flush>> flushes, @Nullable Throwable error) {
            flushes.forEach((home, some) -> home.execute(() -> {
                for (Flush flush : some) {
                    flush.task().release();
                    flush.end(error);
                }
            }));
        }
    }
}
