package io.highwater.relay.forwarding;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The topics that were seen to be there. Each is asked for before it is first sent to: a producer's own question would
/// make the broker create the topic with its default number of partitions, ahead of the service that knows how many
/// there should be. A topic that is not sent to for some minutes is forgotten, and asked for again.
///
/// Thread-safety: none but for {@link #stop}; owned by the engine's thread.
final class KnownTopics {
    /// Less than the time after which a producer forgets an idle topic (`metadata.max.idle.ms`, 5 minutes).
    private static final Duration IDLE_LIMIT = Duration.ofMinutes(4);

    private static final int MOST_MISSING = 1_000;

    private final TopicLookup topics;
    private final ForwardingListener listener;
    private final ForwardingTimeouts timeouts;
    private final LongSupplier clock;
    /// When each topic was last sent to, in nanoseconds; the longest idle one is first.
    private final Map<String, Long> known = new LinkedHashMap<>(16, 0.75f, true);
    /// Topics that did not appear in time. One missing topic holds up the rows behind it once, and not for each of its
    /// rows.
    private final Set<String> missing = new HashSet<>();
    private volatile boolean stopped;

    KnownTopics(TopicLookup topics, ForwardingListener listener, ForwardingTimeouts timeouts) {
        this(topics, listener, timeouts, System::nanoTime);
    }

    /// @param clock in nanoseconds, as [System#nanoTime]
    KnownTopics(TopicLookup topics, ForwardingListener listener, ForwardingTimeouts timeouts, LongSupplier clock) {
        this.topics = topics;
        this.listener = listener;
        this.timeouts = timeouts;
        this.clock = clock;
    }

    /// Waits for an absent broker for ever, and for a missing topic within its timeout, once.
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

    /// Ends the run if a topic is gone whose records are with the producer: it would keep them for ever. The next run
    /// asks for the topic before it sends.
    void failIfDeleted(String topic) {
        if (topics.lookUp(topic) == TopicLookup.Presence.ABSENT) {
            throw new ForwardingFailedException("topic %s was deleted".formatted(topic));
        }
    }

    /// It may have been deleted.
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
