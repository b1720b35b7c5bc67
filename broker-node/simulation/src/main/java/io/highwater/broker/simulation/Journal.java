package io.highwater.broker.simulation;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/// The event log of a run, for explaining a failure: the latest lines, and a fingerprint of all lines. Two runs of a
/// seed must have the same fingerprint, or the simulation is not deterministic.
final class Journal {
    private static final int LINES = 400;
    private static final long FACTOR = 1_000_003;

    private final VirtualTime time;
    private final boolean printed;
    private final ArrayDeque<String> newest = new ArrayDeque<>();
    private long fingerprint;

    /// @param printed whether lines are also printed to the console immediately
    Journal(VirtualTime time, boolean printed) {
        this.time = time;
        this.printed = printed;
    }

    void note(String what) {
        fingerprint = (fingerprint * FACTOR + what.hashCode()) * FACTOR + time.nowNs();
        String line = String.format(Locale.ROOT, "%10.3f ms  %s", time.nowNs() / 1e6, what);
        if (printed) {
            System.out.println(line);
        }
        newest.addLast(line);
        if (newest.size() > LINES) {
            newest.removeFirst();
        }
    }

    /// Prints a detail line if the run is being printed. The line is not stored.
    void detail(Supplier<String> what) {
        if (printed) {
            System.out.println(String.format(Locale.ROOT, "%10.3f ms  .       %s", time.nowNs() / 1e6, what.get()));
        }
    }

    long fingerprint() {
        return fingerprint;
    }

    List<String> newest() {
        return List.copyOf(newest);
    }
}
