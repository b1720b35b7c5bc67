package io.highwater.relay.forwarding;

import io.highwater.relay.forwarding.QuarantineCause.Reason;
import io.highwater.relay.forwarding.TopicLookup.Presence;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/// Caches the topics that are known to exist. Each is looked up before the first send, because a producer's metadata
/// request would auto-create it with the default partition count before its owning service does. A topic that is idle
/// for some minutes is evicted, and looked up again.
///
/// Thread-safety: owned by the engine's thread; only {@link #stop} is thread-safe.
final class KnownTopics {
    /// Less than the time after which a producer forgets an idle topic (`metadata.max.idle.ms`, 5 minutes).
    private static final Duration IDLE_LIMIT = Duration.ofMinutes(4);

    private final TopicLookup topics;
    private final HeldRows held;
    private final ForwardingListener listener;
    private final ForwardingTimeouts timeouts;
    private final LongSupplier clock;
    /// The time of the last send to each topic, in nanoseconds, least recently used first.
    private final Map<String, Long> known = new LinkedHashMap<>(16, 0.75f, true);
    private volatile boolean stopped;

    KnownTopics(TopicLookup topics, HeldRows held, ForwardingListener listener, ForwardingTimeouts timeouts) {
        this(topics, held, listener, timeouts, System::nanoTime);
    }

    /// @param clock a nanosecond clock, like [System#nanoTime]
    KnownTopics(
            TopicLookup topics,
            HeldRows held,
            ForwardingListener listener,
            ForwardingTimeouts timeouts,
            LongSupplier clock) {
        this.topics = topics;
        this.held = held;
        this.listener = listener;
        this.timeouts = timeouts;
        this.clock = clock;
    }

    /// Whether a row can be sent to the topic, as opposed to held. Waits indefinitely for the broker, and also for the
    /// topic if no rows can be held.
    boolean accepts(String topic) throws InterruptedException {
        return !held.isBlocked(topic) && find(topic, held.isAvailable());
    }

    /// Waits indefinitely for one of the relay's own topics.
    void await(String topic) throws InterruptedException {
        var _ = find(topic, false);
    }

    private boolean find(String topic, boolean mayBlock) throws InterruptedException {
        forgetIdle();
        if (!known.containsKey(topic) && !appears(topic, mayBlock)) {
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

    private boolean appears(String topic, boolean mayBlock) throws InterruptedException {
        while (true) {
            stopIfAsked();
            var presence = topics.lookUp(topic);
            if (presence == Presence.PRESENT) {
                return true;
            }
            if (presence != Presence.UNREACHABLE && mayBlock) {
                held.block(topic, presence == Presence.ABSENT ? Reason.UNKNOWN_TOPIC : Reason.FORBIDDEN_TOPIC);
                return false;
            }
            listener.waits(
                    presence == Presence.ABSENT
                            ? "topic %s does not exist, and the relay may not read the quarantine to hold its rows there"
                                    .formatted(topic)
                            : topics.problem());
            Thread.sleep(timeouts.betweenLookups());
        }
    }

    /// Blocks the topics to which the cluster has denied a write. Returns false if `failure` is another one, or if it
    /// concerns a topic that is not among `ofRows`.
    boolean blockIfForbidden(Throwable failure, Set<String> ofRows) {
        if (held.isAvailable()
                && failure instanceof TopicAuthorizationException denied
                && !denied.unauthorizedTopics().isEmpty()
                && ofRows.containsAll(denied.unauthorizedTopics())) {
            for (var topic : denied.unauthorizedTopics()) {
                forget(topic);
                held.block(topic, Reason.FORBIDDEN_TOPIC);
            }
            return true;
        }
        return false;
    }

    /// Fails the run if the topic was deleted, because the producer would retry its records forever. The next run
    /// looks the topic up before sending.
    void failIfDeleted(String topic) {
        if (topics.lookUp(topic) == Presence.ABSENT) {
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
