package io.highwater.relay.benchmarks;

import io.highwater.relay.benchmarks.bank.Deposited;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.DoubleStream;

/// Counts the events that reach the consumer.
///
/// Thread-safety: any thread.
final class Arrivals {
    private final Map<Integer, BitSet> versionsByAccount = new HashMap<>();
    private DoubleStream.Builder latenciesMs = DoubleStream.builder();
    private long distinct;
    private long lastNs;
    private int doubled;
    private int reordered;

    /// @param events the number of first deliveries, which the latencies refer to
    /// @param reordered first deliveries that followed a later event of the same account
    /// @param lastNs the time of the last first delivery
    record Summary(int events, int doubled, int reordered, double p50Ms, double p99Ms, long lastNs) {}

    synchronized void add(Deposited event, long nowNs) {
        BitSet versions = versionsByAccount.computeIfAbsent(event.account(), _ -> new BitSet());
        if (versions.get(event.version())) {
            doubled++;
            return;
        }
        reordered += event.version() < versions.length() ? 1 : 0;
        versions.set(event.version());
        latenciesMs.add((nowNs - event.createdNs()) / 1e6);
        lastNs = nowNs;
        distinct++;
    }

    /// Returns the number of distinct events since the start.
    synchronized long distinct() {
        return distinct;
    }

    /// Returns the statistics since the previous call, and resets them.
    synchronized Summary take() {
        double[] ms = latenciesMs.build().sorted().toArray();
        if (ms.length == 0) {
            throw new IllegalStateException("no event has arrived; see target/logs");
        }
        var summary = new Summary(ms.length, doubled, reordered, ms[ms.length / 2], ms[ms.length * 99 / 100], lastNs);
        latenciesMs = DoubleStream.builder();
        doubled = 0;
        reordered = 0;
        return summary;
    }
}
