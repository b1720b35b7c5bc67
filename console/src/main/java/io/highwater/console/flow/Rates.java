package io.highwater.console.flow;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalDouble;

/// How fast counters grow, over the last ten seconds in which a page asked for them.
///
/// Thread-safety: any thread.
public final class Rates {
    private static final Duration WINDOW = Duration.ofSeconds(10);
    private static final Duration SHORTEST = Duration.ofSeconds(1);

    private final Map<Object, Deque<Sample>> samples = new HashMap<>();

    private record Sample(Instant at, long count) {}

    /// Empty until a counter was seen twice.
    ///
    /// @param counter an [Topology.Outbox], the name of a topic, or a [Topology.Subscription]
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
        // A process that restarts counts from zero.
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
