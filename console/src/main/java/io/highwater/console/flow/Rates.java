package io.highwater.console.flow;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalDouble;

/// Computes the rates of counters from the samples that page requests took in the last ten seconds.
///
/// Thread-safety: any thread.
public final class Rates {
    private static final Duration WINDOW = Duration.ofSeconds(10);
    private static final Duration SHORTEST = Duration.ofSeconds(1);

    private final Map<Object, Deque<Sample>> samples = new HashMap<>();

    private record Sample(Instant at, long count) {}

    /// Returns the counter's rate, or empty until its samples span a second.
    ///
    /// @param counter a [Topology.Outbox], a topic name or a [Topology.Subscription]
    public synchronized OptionalDouble perSecond(Object counter, Instant now) {
        var recent = recent(counter, now);
        if (recent.isEmpty()) {
            return OptionalDouble.empty();
        }
        Duration span = recent.getFirst().at.until(recent.getLast().at);
        return span.compareTo(SHORTEST) < 0
                ? OptionalDouble.empty()
                : OptionalDouble.of((recent.getLast().count - recent.getFirst().count) * 1e3 / span.toMillis());
    }

    synchronized void note(Object counter, long count, Instant now) {
        var recent = recent(counter, now);
        // A restart resets the process's counters.
        if (!recent.isEmpty() && count < recent.getLast().count) {
            recent.clear();
        }
        recent.add(new Sample(now, count));
    }

    private Deque<Sample> recent(Object counter, Instant now) {
        var recent = samples.computeIfAbsent(counter, _ -> new ArrayDeque<>());
        recent.removeIf(sample -> sample.at.isBefore(now.minus(WINDOW)));
        return recent;
    }
}
