package io.highwater.console.reading;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Runs the reads of a page side by side. Pages that ask the same at the same time share one read.
@Component
public final class Readings {
    private static final Logger LOG = LoggerFactory.getLogger(Readings.class);
    private static final int MAX_READS = 200;
    private static final long SHORTEST_LIFE_MS = 200;
    private static final long LONGEST_LIFE_MS = 4_000;
    private static final long WAIT_FOR_NEWER_MS = 1_000;

    /// The life of a result, the pause of a page and the longest time-out of the next read.
    private static final long LAST_RESULT_LIFE_MS = 20_000;

    private final Map<List<Object>, CompletableFuture<?>> reads = new ConcurrentHashMap<>();

    private final Map<List<Object>, CompletableFuture<?>> lastResults = new ConcurrentHashMap<>();

    /// @param key a name for the kind of read, and all that its result depends on
    @SuppressWarnings("unchecked") // Equal keys stand for the same read, and so for the same type.
    public <T> Reading<T> start(Supplier<T> read, Object... key) {
        if (reads.size() >= MAX_READS) {
            return new Reading<>(CompletableFuture.failedFuture(ProblemException.unavailable("The console is busy.")));
        }
        return new Reading<>((CompletableFuture<T>) reads.computeIfAbsent(List.of(key), name -> begin(name, read)));
    }

    /// As [#start], but a read that takes more than a second is answered with the result of the one before it. So
    /// a source that fails only after a long time-out is shown as failed all the time. For a fixed set of keys.
    @SuppressWarnings("unchecked") // As above.
    public <T> Reading<T> latest(Supplier<T> read, Object... key) {
        var name = List.of(key);
        var last = (CompletableFuture<T>) lastResults.get(name);
        var current = (CompletableFuture<T>) reads.computeIfAbsent(name, _ -> remembered(name, begin(name, read)));
        if (last == null) {
            return new Reading<>(current);
        }
        var later = CompletableFuture.delayedExecutor(WAIT_FOR_NEWER_MS, TimeUnit.MILLISECONDS);
        return new Reading<>(current.applyToEither(CompletableFuture.supplyAsync(last::join, later), result -> result));
    }

    /// After an action, whose effect the next page must show.
    public void forget() {
        reads.clear();
    }

    private <T> CompletableFuture<T> remembered(List<Object> key, CompletableFuture<T> answer) {
        var _ = answer.whenComplete((_, _) -> {
            lastResults.put(key, answer);
            CompletableFuture.delayedExecutor(LAST_RESULT_LIFE_MS, TimeUnit.MILLISECONDS)
                    .execute(() -> lastResults.remove(key, answer));
        });
        return answer;
    }

    private <T> CompletableFuture<T> begin(List<Object> key, Supplier<T> read) {
        long startNs = System.nanoTime();
        var answer = CompletableFuture.supplyAsync(read, Thread::startVirtualThread);
        var _ = answer.whenComplete((_, error) -> {
            if (error != null && !(error.getCause() instanceof ProblemException)) {
                LOG.atError().setCause(error).log("cannot read {}", key.getFirst());
            }
            // A result is kept for as long as it took: costly reads are repeated less often, and late ones are seen.
            long lifeMs = Math.clamp((System.nanoTime() - startNs) / 1_000_000, SHORTEST_LIFE_MS, LONGEST_LIFE_MS);
            CompletableFuture.delayedExecutor(lifeMs, TimeUnit.MILLISECONDS).execute(() -> reads.remove(key, answer));
        });
        return answer;
    }
}
