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

/// Runs the reads of a page in parallel. Concurrent requests with the same key share one read.
@Component
public final class Readings {
    private static final Logger LOG = LoggerFactory.getLogger(Readings.class);
    private static final int MAX_READS = 200;
    private static final long SHORTEST_LIFE_MS = 200;
    private static final long LONGEST_LIFE_MS = 4_000;
    private static final long WAIT_FOR_NEWER_MS = 1_000;

    /// Covers a result's cache time, a page's polling interval and the longest timeout of the next read.
    private static final long LAST_RESULT_LIFE_MS = 20_000;

    private final Map<List<Object>, CompletableFuture<?>> reads = new ConcurrentHashMap<>();

    private final Map<List<Object>, CompletableFuture<?>> lastResults = new ConcurrentHashMap<>();

    /// @param key a name for the kind of read, followed by every value that its result depends on
    @SuppressWarnings("unchecked") // Equal keys identify the same read, and thus the same type.
    public <T> Reading<T> start(Supplier<T> read, Object... key) {
        if (reads.size() >= MAX_READS) {
            return new Reading<>(CompletableFuture.failedFuture(ProblemException.unavailable("The console is busy.")));
        }
        return new Reading<>((CompletableFuture<T>) reads.computeIfAbsent(List.of(key), name -> begin(name, read)));
    }

    /// Works like [#start], but returns the previous result if the read takes over a second. A source that fails
    /// only after a long timeout is thus shown as failed continuously. Use only with a fixed set of keys.
    @SuppressWarnings("unchecked") // Equal keys identify the same read, and thus the same type.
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

    /// Clears the shared reads, so that the next page shows the effect of an action.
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
            // Cache a result for as long as its read took: costly reads run less often, and late results are shown.
            long lifeMs = Math.clamp((System.nanoTime() - startNs) / 1_000_000, SHORTEST_LIFE_MS, LONGEST_LIFE_MS);
            CompletableFuture.delayedExecutor(lifeMs, TimeUnit.MILLISECONDS).execute(() -> reads.remove(key, answer));
        });
        return answer;
    }
}
