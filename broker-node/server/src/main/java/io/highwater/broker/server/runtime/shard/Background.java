package io.highwater.broker.server.runtime.shard;

import java.util.Collection;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/// Where work runs that may block or take its time: fsync, opening and recovering logs, deleting files, compressing
/// anew. Work comes from a shard and its result returns to that shard as a task. What waits here is bounded by what the
/// shards own: each partition has at most one flush, one clean-up and one conversion under way.
///
/// Thread-safety: any thread.
public interface Background {
    /// Runs the work and completes the result on `home`.
    <T> CompletionStage<T> submit(Shard home, Callable<T> work);

    /// As [#submit] for work that keeps a core busy and touches no disk.
    <T> CompletionStage<T> compute(Shard home, Callable<T> work);

    /// As [#submit] for work that does nothing but wait for the disk.
    <T> CompletionStage<T> flush(Shard home, Callable<T> work);

    /// As [#submit], for a read that a client waits for: it does not queue behind recovery, deletion or flushes.
    default <T> CompletionStage<T> read(Shard home, Callable<T> work) {
        return submit(home, work);
    }

    /// Does the same to all, as many at a time as may wait for the disk, and returns when all is done. Blocking.
    <T> void inParallel(Collection<T> all, Consumer<T> work);

    /// As [#run], for the writer of a journal and calls of an object store: it waits for no other work.
    default void runAtOnce(Runnable work) {
        run(work);
    }

    /// Runs the work; no caller waits for it.
    void run(Runnable work);
}
