package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.server.runtime.replication.ReplicationThrottle;
import io.highwater.broker.server.runtime.shard.Alarm;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.store.StoreException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.DoubleSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/// Runs object store calls in order, with limits on their concurrency and byte rate. They run on their own threads, so
/// that a hanging store does not delay disk work.
///
/// Thread-safety: any thread; its state is owned by one shard.
final class ThrottledExecutor {
    private final Shard shard;
    private final Background background;
    private final IntSupplier width;
    private final ReplicationThrottle throttle;
    private final Queue<Job> waiting = new ArrayDeque<>();
    private final Alarm alarm;
    private int running;
    private volatile long answeredMs = Long.MIN_VALUE;
    private volatile boolean closed;

    private record Job(long bytes, Runnable work, Runnable refusal) {}

    /// @param width supplies the current limit on concurrent calls
    /// @param bytesPerSecond supplies the current rate limit; negative for none
    ThrottledExecutor(Shard shard, Background background, IntSupplier width, DoubleSupplier bytesPerSecond) {
        this.shard = shard;
        this.background = background;
        this.width = width;
        this.throttle = new ReplicationThrottle(bytesPerSecond);
        this.alarm = new Alarm(shard, this::startMore);
    }

    /// Queues a call; completes on `home`.
    <T> CompletionStage<T> submit(Shard home, long bytes, Supplier<T> work) {
        var result = new CompletableFuture<T>();
        CompletionStage<T> atHome = result.whenCompleteAsync(
                (_, error) -> {
                    if (error == null) {
                        answeredMs = home.monotonicMs();
                    }
                },
                home);
        var job = new Job(
                bytes,
                () -> {
                    var _ = result.completeAsync(work, Runnable::run);
                },
                () -> result.completeExceptionally(new StoreException("the node stops")));
        shard.execute(() -> {
            waiting.add(job);
            startMore();
        });
        return atHome;
    }

    /// Returns the time of the last successful call, on the clock of [Shard#monotonicMs].
    long answeredMs() {
        return answeredMs;
    }

    private void startMore() {
        while (closed && !waiting.isEmpty()) {
            waiting.remove().refusal.run();
        }
        while (!waiting.isEmpty() && running < width.getAsInt()) {
            long waitMs = throttle.waitMs(shard.monotonicMs());
            if (waitMs > 0) {
                alarm.ringBy(shard.monotonicMs() + waitMs);
                return;
            }
            Job job = waiting.remove();
            throttle.copied(job.bytes, shard.monotonicMs());
            running++;
            background.runAtOnce(() -> {
                job.work.run();
                shard.execute(this::ended);
            });
        }
    }

    private void ended() {
        running--;
        startMore();
    }

    /// Fails the calls that have not started.
    void close() {
        closed = true;
        shard.execute(this::startMore);
    }
}
