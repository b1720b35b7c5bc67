package io.highwater.broker.simulation;

import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.Collection;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/// Runs background work on fibers, with simulated delays for its start, its duration and its result. The shards keep
/// running meanwhile.
final class SimulatedBackground implements Background {
    private static final String FLUSH = "flush";
    private static final long HANDOVER_NS = 30_000;

    private final ProcessIncarnation incarnation;
    private final VirtualTime time;
    private final Fibers fibers;

    SimulatedBackground(ProcessIncarnation incarnation, VirtualTime time, Fibers fibers) {
        this.incarnation = incarnation;
        this.time = time;
        this.fibers = fibers;
    }

    @Override
    public <T> CompletionStage<T> submit(Shard home, Callable<T> work) {
        return begin("background", home, work);
    }

    @Override
    public <T> CompletionStage<T> compute(Shard home, Callable<T> work) {
        return begin("background", home, work);
    }

    @Override
    public <T> CompletionStage<T> flush(Shard home, Callable<T> work) {
        return begin(FLUSH, home, work);
    }

    private <T> CompletionStage<T> begin(String name, Shard home, Callable<T> work) {
        var result = new CompletableFuture<T>();
        time.after(
                time.jitterNs(HANDOVER_NS),
                () -> fibers.start(
                        incarnation,
                        name,
                        () -> incarnation.run(null, () -> {
                            try {
                                T value = work.call();
                                home.execute(() -> result.complete(value));
                            } catch (Exception e) {
                                home.execute(() -> result.completeExceptionally(e));
                            }
                        })));
        return result;
    }

    /// Whether the calling fiber may be delayed between disk operations. A flush may, because it holds no lock.
    static boolean mayWait() {
        return Thread.currentThread().getName().equals(FLUSH);
    }

    @Override
    public <T> void inParallel(Collection<T> all, Consumer<T> work) {
        all.forEach(work);
    }

    @Override
    public void run(Runnable work) {
        time.after(
                time.jitterNs(HANDOVER_NS),
                () -> fibers.start(incarnation, "background", () -> incarnation.run(null, work)));
    }
}
