package io.highwater.broker.simulation;

import java.util.PriorityQueue;
import java.util.random.RandomGenerator;

/// The simulation's clock and event queue. Everything runs on the thread that advances the clock, and no time passes
/// while an event runs.
///
/// Thread-safety: none.
final class VirtualTime {
    static final long NS_PER_MS = 1_000_000;

    private final PriorityQueue<Happening> toCome = new PriorityQueue<>();
    private final RandomGenerator random;
    private long nowNs;
    private long count;

    VirtualTime(RandomGenerator random) {
        this.random = random;
    }

    /// A scheduled event that can be cancelled. Events at the same time run in the order of their scheduling.
    static final class Happening implements Comparable<Happening> {
        private final long atNs;
        private final long number;
        private final Runnable what;
        private boolean calledOff;

        private Happening(long atNs, long number, Runnable what) {
            this.atNs = atNs;
            this.number = number;
            this.what = what;
        }

        void callOff() {
            calledOff = true;
        }

        @Override
        public int compareTo(Happening other) {
            int byTime = Long.compare(atNs, other.atNs);
            return byTime == 0 ? Long.compare(number, other.number) : byTime;
        }
    }

    /// Returns the nanoseconds since the simulation began.
    long nowNs() {
        return nowNs;
    }

    long nowMs() {
        return nowNs / NS_PER_MS;
    }

    /// Returns the number of events scheduled so far.
    long count() {
        return count;
    }

    Happening after(long delayNs, Runnable what) {
        var happening = new Happening(nowNs + Math.max(0, delayNs), count++, what);
        toCome.add(happening);
        return happening;
    }

    Happening afterMs(long delayMs, Runnable what) {
        return after(delayMs * NS_PER_MS, what);
    }

    /// Returns a random delay around `typicalNs`; one in fifty is twenty times as long.
    long jitterNs(long typicalNs) {
        long factor = random.nextInt(50) == 0 ? 20 : 1;
        return random.nextLong(typicalNs / 2, typicalNs * 2) * factor;
    }

    /// Runs events until the time `atMs`, or until `enough` returns true.
    void passUntilMs(long atMs, java.util.function.BooleanSupplier enough) {
        while (!enough.getAsBoolean()) {
            Happening next = toCome.peek();
            if (next == null || next.atNs > atMs * NS_PER_MS) {
                nowNs = Math.max(nowNs, atMs * NS_PER_MS);
                return;
            }
            toCome.remove();
            if (!next.calledOff) {
                nowNs = next.atNs;
                next.what.run();
            }
        }
    }
}
