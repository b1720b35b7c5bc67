package io.highwater.broker.server.runtime.shard;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// One thread and the state that it owns: connections, partitions and coordinators. Only that thread accesses the
/// state; other threads submit tasks. Code that runs on a shard must not block.
public interface Shard extends Executor {
    /// Position among the shards of the node, from 0.
    int id();

    /// Whether the caller already is on this shard's thread.
    boolean isCurrent();

    /// Runs the task on this shard after everything that was sent before it.
    @Override
    void execute(Runnable task);

    /// Runs the task on this shard once the delay has passed, unless it is cancelled before.
    Timer schedule(long delayMs, Runnable task);

    /// The wall clock, in milliseconds since 1970.
    long nowMs();

    /// A clock that never jumps, in nanoseconds since some moment, to measure how long things take.
    long nanoTime();

    /// Returns [#nanoTime] in milliseconds. Deadlines use it, because the wall clock may be set back by minutes.
    default long monotonicMs() {
        return nanoTime() / 1_000_000;
    }

    /// Runs the task at once when the caller is on this shard, else sends it.
    default void run(Runnable task) {
        if (isCurrent()) {
            task.run();
        } else {
            execute(task);
        }
    }

    /// Computes something on this shard; the result completes on this shard as well.
    default <T> CompletionStage<T> ask(Supplier<CompletionStage<T>> question) {
        if (isCurrent()) {
            return question.get();
        }
        var answer = new CompletableFuture<T>();
        execute(() -> {
            try {
                question.get().whenComplete((value, error) -> {
                    if (error == null) {
                        answer.complete(value);
                    } else {
                        answer.completeExceptionally(error);
                    }
                });
            } catch (RuntimeException e) {
                answer.completeExceptionally(e);
            }
        });
        return answer;
    }

    /// A scheduled task that can be cancelled.
    interface Timer {
        /// Calls it off; without effect when it already happened.
        void cancel();
    }
}
