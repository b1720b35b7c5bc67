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

    private final Map<List<Object>, CompletableFuture<?>> reads = new ConcurrentHashMap<>();

    /// @param key a name for the kind of read, and all that its result depends on
    @SuppressWarnings("unchecked") // Equal keys stand for the same read, and so for the same type.
    public <T> Reading<T> start(Supplier<T> read, Object... key) {
        if (reads.size() >= MAX_READS) {
            return new Reading<>(CompletableFuture.failedFuture(ProblemException.unavailable("The console is busy.")));
        }
        return new Reading<>((CompletableFuture<T>) reads.computeIfAbsent(List.of(key), name -> begin(name, read)));
    }

    /// After an action, whose effect the next page must show.
    public void forget() {
        reads.clear();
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
