package io.highwater.broker.server.runtime.shard;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// One thread and the state that it owns: connections, partitions and coordinators. Only that thread accesses the
/// state; other threads submit tasks. Code that runs on a shard must not block.
public interface Shard extends Executor {
    /// Returns the shard's zero-based index on this node.
    int id();

    /// Whether the caller is on this shard's thread.
    boolean isCurrent();

    /// Runs the task on this shard, after all tasks that were submitted before it.
    @Override
    void execute(Runnable task);

    /// Runs the task on this shard after the delay, unless it is cancelled first.
    Timer schedule(long delayMs, Runnable task);

    /// Returns the wall-clock time, in milliseconds since the epoch.
    long nowMs();

    /// Returns a monotonic time in nanoseconds from an arbitrary origin, for measuring durations.
    long nanoTime();

    /// Returns [#nanoTime] in milliseconds. Deadlines use it, because the wall clock may be set back by minutes.
    default long monotonicMs() {
        return nanoTime() / 1_000_000;
    }

    /// Runs the task immediately if the caller is on this shard, otherwise submits it.
    default void run(Runnable task) {
        if (isCurrent()) {
            task.run();
        } else {
            execute(task);
        }
    }

    /// Calls `question` on this shard. The result completes on the same thread as the stage that it returns.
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
        /// Cancels the task, unless it has already run.
        void cancel();
    }
}
