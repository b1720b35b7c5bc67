package io.highwater.broker.server.runtime.shard;

import java.util.Collection;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// A [Background] on thread pools, whose threads start on demand and end when idle.
public final class BackgroundThreads implements Background, AutoCloseable {
    private static final long IDLE_SECONDS = 30;
    private static final long SHUTDOWN_SECONDS = 30;

    /// The maximum number of concurrent flushes. They use no CPU, and file systems batch concurrent fsyncs: 1,000
    /// files took 2.4 s sequentially, and 0.2 s with sixteen threads.
    private static final int FLUSHES = 16;

    private static final int READS = 8;

    private final ThreadPoolExecutor threads;
    private final ThreadPoolExecutor reading = pool(READS, "reading-");
    private final ThreadPoolExecutor atOnce = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            new Names("background-at-once-"));
    /// A separate pool for long computations, so that no flush waits for them.
    private final ThreadPoolExecutor computing;
    /// The flush pool. It wakes the most recently idle thread, so that a single busy log stays on one thread.
    private final ForkJoinPool flushes;

    /// @param count the number of general threads, in addition to those that compute, read or flush
    public BackgroundThreads(int count) {
        threads = pool(count, "background-");
        computing = pool(Runtime.getRuntime().availableProcessors(), "computing-");
        flushes = new ForkJoinPool(
                FLUSHES,
                pool -> {
                    var thread = ForkJoinPool.defaultForkJoinWorkerThreadFactory.newThread(pool);
                    thread.setName("background-flush-" + thread.getPoolIndex());
                    return thread;
                },
                null,
                true,
                0,
                FLUSHES,
                0,
                null,
                IDLE_SECONDS,
                TimeUnit.SECONDS);
    }

    private static ThreadPoolExecutor pool(int count, String name) {
        var pool = new ThreadPoolExecutor(
                count, count, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new Names(name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    @Override
    public <T> CompletionStage<T> submit(Shard home, Callable<T> work) {
        return submit(threads, home, work);
    }

    @Override
    public <T> CompletionStage<T> compute(Shard home, Callable<T> work) {
        return submit(computing, home, work);
    }

    @Override
    public <T> CompletionStage<T> flush(Shard home, Callable<T> work) {
        return submit(flushes, home, work);
    }

    @Override
    public <T> CompletionStage<T> read(Shard home, Callable<T> work) {
        return submit(reading, home, work);
    }

    private static <T> CompletionStage<T> submit(Executor pool, Shard home, Callable<T> work) {
        var result = new CompletableFuture<T>();
        pool.execute(() -> {
            try {
                T value = work.call();
                home.execute(() -> result.complete(value));
            } catch (Exception e) {
                home.execute(() -> result.completeExceptionally(e));
            } catch (Error e) {
                home.execute(() -> result.completeExceptionally(e));
                throw e;
            }
        });
        return result;
    }

    @Override
    public <T> void inParallel(Collection<T> all, Consumer<T> work) {
        CompletableFuture.allOf(all.stream()
                        .map(one -> CompletableFuture.runAsync(() -> work.accept(one), flushes))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    @Override
    public void run(Runnable work) {
        threads.execute(work);
    }

    @Override
    public void runAtOnce(Runnable work) {
        atOnce.execute(work);
    }

    @Override
    public void close() {
        close(atOnce);
        close(computing);
        close(reading);
        close(threads);
        close(flushes);
    }

    private static void close(ExecutorService pool) {
        pool.shutdown();
        try {
            if (!pool.awaitTermination(SHUTDOWN_SECONDS, TimeUnit.SECONDS)) {
                pool.shutdownNow();
            }
        } catch (InterruptedException e) {
            pool.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }

    private static final class Names implements ThreadFactory {
        private final AtomicInteger count = new AtomicInteger();
        private final String prefix;

        Names(String prefix) {
            this.prefix = prefix;
        }

        @Override
        public Thread newThread(Runnable work) {
            var thread = new Thread(work, prefix + count.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        }
    }
}
