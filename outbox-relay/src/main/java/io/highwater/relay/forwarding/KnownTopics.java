package io.highwater.relay.forwarding;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Caches the topics that are known to exist. Each is looked up before the first send, because a producer's metadata
/// request would auto-create it with the default partition count before its owning service does. A topic that is idle
/// for some minutes is evicted, and looked up again.
///
/// Thread-safety: owned by the engine's thread; only {@link #stop} is thread-safe.
final class KnownTopics {
    /// Less than the time after which a producer forgets an idle topic (`metadata.max.idle.ms`, 5 minutes).
    private static final Duration IDLE_LIMIT = Duration.ofMinutes(4);

    private static final int MOST_MISSING = 1_000;

    private final TopicLookup topics;
    private final ForwardingListener listener;
    private final ForwardingTimeouts timeouts;
    private final LongSupplier clock;
    /// The time of the last send to each topic, in nanoseconds, least recently used first.
    private final Map<String, Long> known = new LinkedHashMap<>(16, 0.75f, true);
    /// Topics that did not appear in time. A missing topic delays later rows only once, not for each of its rows.
    private final Set<String> missing = new HashSet<>();
    private volatile boolean stopped;

    KnownTopics(TopicLookup topics, ForwardingListener listener, ForwardingTimeouts timeouts) {
        this(topics, listener, timeouts, System::nanoTime);
    }

    /// @param clock a nanosecond clock, like [System#nanoTime]
    KnownTopics(TopicLookup topics, ForwardingListener listener, ForwardingTimeouts timeouts, LongSupplier clock) {
        this.topics = topics;
        this.listener = listener;
        this.timeouts = timeouts;
        this.clock = clock;
    }

    /// Whether the topic exists. Waits indefinitely for the broker, and once, up to the timeout, for a missing
    /// topic.
    boolean contains(String topic) throws InterruptedException {
        forgetIdle();
        if (!known.containsKey(topic) && !appears(topic)) {
            return false;
        }
        known.put(topic, clock.getAsLong());
        return true;
    }

    private void forgetIdle() {
        var now = clock.getAsLong();
        var lastUses = known.values().iterator();
        while (lastUses.hasNext() && now - lastUses.next() > IDLE_LIMIT.toNanos()) {
            lastUses.remove();
        }
    }

    private boolean appears(String topic) throws InterruptedException {
        var absentSince = (@Nullable Long) null;
        while (true) {
            stopIfAsked();
            switch (topics.lookUp(topic)) {
                case PRESENT -> {
                    missing.remove(topic);
                    return true;
                }
                case UNREACHABLE -> {
                    absentSince = null;
                    listener.waits(topics.problem());
                }
                case ABSENT -> {
                    absentSince = absentSince == null ? (Long) clock.getAsLong() : absentSince;
                    if (missing.contains(topic)
                            || clock.getAsLong() - absentSince
                                    > timeouts.topic().toNanos()) {
                        remember(topic);
                        return false;
                    }
                    listener.waitsForTopic(topic);
                }
            }
            Thread.sleep(timeouts.betweenLookups());
        }
    }

    private void remember(String topic) {
        if (missing.size() >= MOST_MISSING) {
            missing.clear();
        }
        missing.add(topic);
    }

    /// Fails the run if the topic was deleted, because the producer would retry its records forever. The next run
    /// looks the topic up before sending.
    void failIfDeleted(String topic) {
        if (topics.lookUp(topic) == TopicLookup.Presence.ABSENT) {
            throw new ForwardingFailedException("topic %s was deleted".formatted(topic));
        }
    }

    /// Evicts a topic that may have been deleted.
    void forget(String topic) {
        known.remove(topic);
    }

    void stop() {
        stopped = true;
    }

    void stopIfAsked() {
        if (stopped) {
            throw new ForwardingStoppedException();
        }
    }
}
