package io.highwater.broker.core.group;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/// Tracks deadlines and the wake-ups that the host has scheduled for them. A heartbeat that only extends a deadline
/// produces no effect for the host: the earlier wake-up finds the deadline still in the future and schedules another.
final class Timers {
    /// Wake-ups for postponed deadlines are rounded down to a multiple of this, so that many members share one.
    private static final long GRID_MS = 4_000;

    private final Map<GroupTimer, Long> deadlines = new HashMap<>();
    private final Map<GroupTimer, Long> wakeUps = new HashMap<>();
    private final Consumer<GroupEffect> outbox;

    Timers(Consumer<GroupEffect> outbox) {
        this.outbox = outbox;
    }

    void schedule(GroupTimer timer, long atMs) {
        deadlines.put(timer, atMs);
        wakeUpBy(timer, atMs);
    }

    private void wakeUpBy(GroupTimer timer, long atMs) {
        var wakeUp = wakeUps.get(timer);
        if (wakeUp == null || atMs < wakeUp) {
            wakeUps.put(timer, atMs);
            outbox.accept(new GroupEffect.ScheduleTimer(timer, atMs));
        }
    }

    void cancel(GroupTimer timer) {
        deadlines.remove(timer);
        if (wakeUps.remove(timer) != null) {
            outbox.accept(new GroupEffect.CancelTimer(timer));
        }
    }

    void cancelAll() {
        for (var timer : wakeUps.keySet().toArray(GroupTimer[]::new)) {
            cancel(timer);
        }
        deadlines.clear();
    }

    /// Handles a wake-up from the host. Returns true and removes the deadline if it has passed.
    boolean isDue(GroupTimer timer, long nowMs) {
        wakeUps.remove(timer);
        var deadline = deadlines.get(timer);
        if (deadline == null) {
            return false;
        }
        if (nowMs < deadline) {
            var sharedMs = deadline - Math.floorMod(deadline, GRID_MS);
            wakeUpBy(timer, sharedMs > nowMs ? sharedMs : deadline);
            return false;
        }
        deadlines.remove(timer);
        return true;
    }
}
