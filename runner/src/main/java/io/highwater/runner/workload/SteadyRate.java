package io.highwater.runner.workload;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// Starts units of work at a steady rate. The load is open-loop: a unit is due regardless of earlier ones, so that
/// overload shows in the time from when it was due.
public record SteadyRate(int perSecond) {
    /// Hundreds of units may wait for a service that is down. All at once, they would time out in the queue for its
    /// connections, and on a slow machine keep it busy with their retries for minutes.
    private static final int AT_ONCE = 32;

    public interface Unit<T> {
        T perform(int number, Instant due) throws InterruptedException;
    }

    public <T> List<T> run(Duration duration, Unit<T> unit) throws InterruptedException {
        return run(number -> number < perSecond * duration.toSeconds(), unit);
    }

    /// Returns the results of all units, when the last has ended.
    ///
    /// @param isWanted whether the unit of this number shall be started
    /// @throws RuntimeException that of the first unit that has failed; no further unit is started then
    public <T> List<T> run(IntPredicate isWanted, Unit<T> unit) throws InterruptedException {
        var begin = Instant.now();
        var results = new ArrayList<Future<T>>();
        var failure = new AtomicReference<@Nullable RuntimeException>();
        try (var threads = Executors.newFixedThreadPool(AT_ONCE)) {
            while (failure.get() == null && isWanted.test(results.size())) {
                int number = results.size();
                var due = begin.plusNanos(number * 1_000_000_000L / perSecond);
                Thread.sleep(Instant.now().until(due));
                results.add(threads.submit(() -> {
                    try {
                        if (failure.get() != null) {
                            throw new CancellationException();
                        }
                        return unit.perform(number, due);
                    } catch (RuntimeException e) {
                        failure.compareAndSet(null, e);
                        throw e;
                    }
                }));
            }
        }
        RuntimeException first = failure.get();
        if (first != null) {
            throw first;
        }
        return results.stream().map(Future::resultNow).toList();
    }
}
