package io.highwater.broker.server.runtime.shard;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Sends the parts of a request to the shards that own them, and collects the results.
public final class ScatterGather {
    private static final long TURN_NS = 500_000;

    private ScatterGather() {}

    /// Runs each part on its shard, in one task per shard, and completes on `home` with the results in the order of
    /// the parts. Fails if a part fails, but only after all have ended, because they may still use the request's
    /// data.
    ///
    /// @param owner returns the shard that owns a part
    /// @param work starts a part; runs on its owner, and may complete on any thread
    public static <P, T> CompletionStage<List<T>> gather(
            Shard home, List<P> parts, Function<P, Shard> owner, Function<P, CompletionStage<T>> work) {
        return new Gathering<>(home, parts, work, false).start(owner);
    }

    /// Variant of [#gather] in which a shard serves its sockets between slow parts. The parts of a later request
    /// may therefore overtake them.
    public static <P, T> CompletionStage<List<T>> gatherInTurns(
            Shard home, List<P> parts, Function<P, Shard> owner, Function<P, CompletionStage<T>> work) {
        return new Gathering<>(home, parts, work, parts.size() > 1).start(owner);
    }

    /// Completes on `home` when all steps have ended; fails if any has failed.
    public static CompletionStage<Void> allOf(Shard home, List<? extends CompletionStage<?>> steps) {
        var all = new CompletableFuture<Void>();
        CompletionStage<Void> done = CompletableFuture.allOf(
                steps.stream().map(CompletionStage::toCompletableFuture).toArray(CompletableFuture<?>[]::new));
        done.whenComplete((_, error) -> home.run(() -> {
            if (error == null) {
                all.complete(null);
            } else {
                all.completeExceptionally(error);
            }
        }));
        return all;
    }

    /// One call and its results so far. Each result is written by one thread, and published by the counter.
    private static final class Gathering<P, T> implements Runnable {
        private final Shard home;
        private final List<P> parts;
        private final Function<P, CompletionStage<T>> work;
        private final boolean yields;
        private final Shard[] owners;
        private final @Nullable Object[] values;
        private final AtomicInteger missing;
        private final AtomicReference<@Nullable Throwable> firstError = new AtomicReference<>();
        private final CompletableFuture<List<T>> all = new CompletableFuture<>();

        Gathering(Shard home, List<P> parts, Function<P, CompletionStage<T>> work, boolean yields) {
            this.home = home;
            this.parts = parts;
            this.work = work;
            this.yields = yields;
            this.owners = new Shard[parts.size()];
            this.values = new Object[parts.size()];
            this.missing = new AtomicInteger(parts.size());
        }

        /// Starts the other shards first, so that they work in parallel with the current one.
        CompletionStage<List<T>> start(Function<P, Shard> owner) {
            for (int index = 0; index < owners.length; index++) {
                owners[index] = owner.apply(parts.get(index));
            }
            var asked = new ArrayList<Shard>();
            Shard current = null;
            for (Shard shard : owners) {
                if (shard.isCurrent()) {
                    current = shard;
                } else if (!asked.contains(shard)) {
                    asked.add(shard);
                    shard.execute(() -> startOwn(shard, 0));
                }
            }
            if (current != null) {
                startOwn(current, 0);
            } else if (parts.isEmpty()) {
                all.complete(List.of());
            }
            return all;
        }

        private void startOwn(Shard shard, int from) {
            long beginNs = yields ? shard.nanoTime() : 0;
            for (int index = from; index < owners.length; index++) {
                if (!owners[index].equals(shard)) {
                    continue;
                }
                startPart(index);
                if (yields && shard.nanoTime() - beginNs > TURN_NS) {
                    int next = index + 1;
                    // A timer, because a plain task would run before the sockets are polled.
                    shard.schedule(0, () -> startOwn(shard, next));
                    return;
                }
            }
        }

        private void startPart(int index) {
            CompletableFuture<T> result;
            try {
                result = work.apply(parts.get(index)).toCompletableFuture();
            } catch (RuntimeException e) {
                fail(e);
                return;
            }
            if (result.state() == Future.State.SUCCESS) {
                put(index, result.join());
                return;
            }
            var _ = result.whenComplete((value, error) -> {
                if (error == null) {
                    put(index, value);
                } else {
                    fail(error);
                }
            });
        }

        private void put(int index, T value) {
            values[index] = value;
            ended();
        }

        private void fail(Throwable error) {
            firstError.compareAndSet(null, error);
            ended();
        }

        private void ended() {
            if (missing.decrementAndGet() == 0) {
                home.run(this);
            }
        }

        @Override
        public void run() {
            Throwable error = firstError.get();
            if (error == null) {
                all.complete(list());
            } else {
                all.completeExceptionally(error);
            }
        }

        @SuppressWarnings("unchecked")
        private List<T> list() {
            var list = new ArrayList<T>(values.length);
            for (Object value : values) {
                list.add((T) value);
            }
            return list;
        }
    }
}
