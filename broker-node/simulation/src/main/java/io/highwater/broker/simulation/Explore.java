package io.highwater.broker.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.PrimitiveIterator;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/// Runs seeds for a given time, or a single seed with its whole journal.
///
/// ```
/// Explore 300          runs seeds for 300 seconds, starting at a random one
/// Explore 300 1000     runs seeds for 300 seconds, starting at seed 1000
/// Explore seed 42      runs seed 42 and prints every line
/// ```
public final class Explore {
    private Explore() {}

    /// Runs [#similar] seeds from `first` until one has a violation. Returns how many were run, or -1 if none of
    /// `limit` seeds has one.
    public static int firstViolation(long first, int limit) {
        for (int count = 1; count <= limit; count++) {
            if (Simulation.run(similar(first, count - 1), false).violation() != null) {
                return count;
            }
        }
        return -1;
    }

    /// Returns a later seed that usually has the same workload.
    static long similar(long seed, long steps) {
        return seed + steps * (Simulation.hasRestores(seed) ? Simulation.RESTORES_EVERY : 2);
    }

    /// Runs seeds in parallel, one per core; each simulation is single-threaded.
    ///
    /// @param ended receives each outcome, one at a time
    static void seeds(PrimitiveIterator.OfLong seeds, Consumer<Simulation.Outcome> ended) {
        var turn = new Object();
        Supplier<OptionalLong> next = () -> {
            synchronized (turn) {
                return seeds.hasNext() ? OptionalLong.of(seeds.nextLong()) : OptionalLong.empty();
            }
        };
        var threads = new ArrayList<Thread>();
        for (int core = 0; core < Runtime.getRuntime().availableProcessors(); core++) {
            threads.add(Thread.ofPlatform().start(() -> {
                for (OptionalLong seed = next.get(); seed.isPresent(); seed = next.get()) {
                    Simulation.Outcome outcome = Simulation.run(seed.getAsLong(), false);
                    synchronized (turn) {
                        ended.accept(outcome);
                    }
                }
            }));
        }
        for (Thread thread : threads) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    public static void main(String[] arguments) {
        if (List.of(arguments).contains("seed")) {
            Simulation.Outcome outcome = Simulation.run(Long.parseLong(arguments[1]), true);
            System.out.println(Report.of(outcome));
            System.exit(outcome.violation() == null ? 0 : 1);
        }
        long seconds = arguments.length == 0 ? 60 : Long.parseLong(arguments[0]);
        long first = arguments.length < 2 ? System.currentTimeMillis() : Long.parseLong(arguments[1]);
        long until = System.nanoTime() + seconds * 1_000_000_000;
        var count = new AtomicInteger();
        var failures = new AtomicInteger();
        seeds(
                LongStream.iterate(first, _ -> System.nanoTime() < until, seed -> seed + 1)
                        .iterator(),
                outcome -> {
                    count.incrementAndGet();
                    if (outcome.violation() != null) {
                        failures.incrementAndGet();
                        System.out.println(Report.of(outcome));
                    }
                });
        System.out.printf("%s seeds from %s on, %s violations%n", count.get(), first, failures.get());
        System.exit(failures.get() == 0 ? 0 : 1);
    }
}
