package io.highwater.broker.core.controller.partition;

import io.highwater.broker.core.controller.image.BrokerImage;
import io.highwater.broker.core.controller.image.MetadataImage;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/// Schedules preferred leader elections: a full round after each interval and, if the schedule is *prompt*, soon after
/// a broker is back in sync. The caller passes in the time, in milliseconds of a monotonic clock.
///
/// Each leader change delays clients. If a broker fails again within one interval of regaining its leaderships, its
/// delay is therefore doubled, at most until the next round.
public final class LeaderRebalanceSchedule {
    /// The initial election delay, long enough for all replicas of one broker to rejoin their ISRs.
    public static final long FIRST_WAIT_MS = 2_000;

    private final long intervalMs;
    private final boolean isPrompt;

    /// The election deadline of each broker that is in sync for partitions that it should lead but does not.
    private final Map<Integer, Long> dueMs = new HashMap<>();

    private final Map<Integer, Return> lastReturns = new HashMap<>();
    private MetadataImage seen = MetadataImage.EMPTY;
    private long nextRoundMs = Long.MAX_VALUE;

    /// The last time that a broker regained its leaderships.
    ///
    /// @param waitMs the delay before that election
    /// @param hasFailedSince whether the broker has been inactive since
    private record Return(long atMs, long waitMs, boolean hasFailedSince) {}

    /// @param intervalMs the time between two full rounds; 0 disables the elections
    public LeaderRebalanceSchedule(long intervalMs, boolean isPrompt) {
        this.intervalMs = intervalMs;
        this.isPrompt = isPrompt && intervalMs > 0;
    }

    /// Resets the schedule. The first round is due one interval from now.
    public void begin(long nowMs) {
        dueMs.clear();
        lastReturns.clear();
        seen = MetadataImage.EMPTY;
        nextRoundMs = intervalMs == 0 ? Long.MAX_VALUE : nowMs + intervalMs;
    }

    /// Records which brokers could regain leaderships, and which have failed.
    @SuppressWarnings("ReferenceEquality") // Called for every heartbeat, mostly with the same image.
    public void look(MetadataImage image, long nowMs) {
        if (!isPrompt || image == seen) {
            return;
        }
        seen = image;
        lastReturns.replaceAll(
                (broker, last) -> isActive(image, broker) ? last : new Return(last.atMs(), last.waitMs(), true));
        Set<Integer> waiting = ReplicationControlManager.waitingToLead(image);
        dueMs.keySet().retainAll(waiting);
        waiting.forEach(broker -> dueMs.putIfAbsent(broker, nowMs + waitMs(broker, nowMs)));
    }

    private static boolean isActive(MetadataImage image, int broker) {
        BrokerImage registered = image.brokers().get(broker);
        return registered != null && registered.isActive();
    }

    private long waitMs(int broker, long nowMs) {
        Return last = lastReturns.get(broker);
        if (last == null || nowMs - last.atMs() >= intervalMs) {
            return FIRST_WAIT_MS;
        }
        return last.hasFailedSince() ? Math.min(2 * last.waitMs(), intervalMs) : last.waitMs();
    }

    /// Returns when the next election is due, or [Long#MAX_VALUE] for never.
    public long nextDeadlineMs() {
        return dueMs.values().stream().reduce(nextRoundMs, Math::min);
    }

    /// Removes the due brokers and returns a predicate for them. In a full round, it matches every broker.
    public IntPredicate takeDue(long nowMs) {
        boolean isRound = nowMs >= nextRoundMs;
        if (isRound) {
            nextRoundMs = nowMs + intervalMs;
        }
        var due = new HashMap<>(dueMs);
        due.values().removeIf(atMs -> !isRound && atMs > nowMs);
        for (int broker : due.keySet()) {
            dueMs.remove(broker);
            lastReturns.put(broker, new Return(nowMs, waitMs(broker, nowMs), false));
        }
        // If the elections change nothing, the image stays the same and must be checked again.
        seen = MetadataImage.EMPTY;
        return broker -> isRound || due.containsKey(broker);
    }
}
