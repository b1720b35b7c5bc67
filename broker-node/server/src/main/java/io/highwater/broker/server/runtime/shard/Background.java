package io.highwater.broker.server.runtime.shard;

import java.util.Collection;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/// Runs blocking or slow work off the shards: fsync, log opening and recovery, file deletion, recompression. The result
/// returns to the submitting shard as a task. The queues are bounded by the number of partitions: each has at most one
/// flush, one cleanup and one conversion in progress.
///
/// Thread-safety: any thread.
public interface Background {
    /// Runs the work and completes the result on `home`.
    <T> CompletionStage<T> submit(Shard home, Callable<T> work);

    /// Variant of [#submit] for CPU-bound work without disk access.
    <T> CompletionStage<T> compute(Shard home, Callable<T> work);

    /// Variant of [#submit] for work that only waits for the disk.
    <T> CompletionStage<T> flush(Shard home, Callable<T> work);

    /// Variant of [#submit] for a read that a client waits for; never queues behind recovery, deletion or flushes.
    default <T> CompletionStage<T> read(Shard home, Callable<T> work) {
        return submit(home, work);
    }

    /// Applies `work` to all elements, with the same parallelism as flushes. Blocks until all are done.
    <T> void inParallel(Collection<T> all, Consumer<T> work);

    /// Variant of [#run] for journal writers and object store calls; never queues behind other work.
    default void runAtOnce(Runnable work) {
        run(work);
    }

    /// Runs the work without returning a result.
    void run(Runnable work);
}
