package io.highwater.broker.server.runtime.shard;

import java.util.Collection;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/// A [Background] without threads, which runs the work as a task on the submitting shard.
public final class InlineBackground implements Background {
    @Override
    public <T> CompletionStage<T> submit(Shard home, Callable<T> work) {
        var result = new CompletableFuture<T>();
        home.execute(() -> {
            try {
                result.complete(work.call());
            } catch (Exception e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    @Override
    public <T> CompletionStage<T> compute(Shard home, Callable<T> work) {
        return submit(home, work);
    }

    @Override
    public <T> CompletionStage<T> flush(Shard home, Callable<T> work) {
        return submit(home, work);
    }

    @Override
    public <T> void inParallel(Collection<T> all, Consumer<T> work) {
        all.forEach(work);
    }

    @Override
    public void run(Runnable work) {
        work.run();
    }
}
