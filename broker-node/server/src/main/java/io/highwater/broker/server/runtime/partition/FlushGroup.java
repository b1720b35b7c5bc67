package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.server.runtime.shard.Alarm;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.ArrayList;
import java.util.List;

/// Starts the flushes of one shard's leader partitions together, at a time chosen by [Linger]. A producer's in-flight
/// requests span several partitions, so no single partition can predict whether more appends will arrive.
///
/// A flush never waits for another partition's flush to finish, because that may be on a slower disk.
///
/// Thread-safety: none; owned by its shard.
final class FlushGroup {
    private final Shard shard;
    private final Linger linger = new Linger();
    private final Alarm alarm;
    private List<Member> waiting = new ArrayList<>();
    /// The deadline of the first waiting member. Without it, each earlier flush that completes would extend the
    /// wait.
    private long latestMs;

    private boolean isPlanned;

    /// A partition with unflushed data.
    interface Member {
        /// Returns the number of unflushed appends that were reported to the group and satisfy [Linger#counts].
        int unflushedAppends();

        long unflushedBytes();

        /// @param onEnd must be run on the shard when the flush has ended, before producers are acknowledged
        void begin(Runnable onEnd);
    }

    FlushGroup(Shard shard) {
        this.shard = shard;
        this.alarm = new Alarm(shard, this::plan);
    }

    /// Counts an append of a member, whether that member waits in this group or for its previous flush.
    void appended(int bytes) {
        linger.appended(bytes);
        plan();
    }

    /// Starts the member's flush within [Linger#MAX_WAIT_MS], but never during this call.
    void add(Member member) {
        if (waiting.isEmpty()) {
            latestMs = shard.monotonicMs() + Linger.MAX_WAIT_MS;
        }
        waiting.add(member);
        plan();
    }

    /// Schedules the flush as a task, so that all requests read in this event loop iteration share it.
    private void plan() {
        if (isPlanned || waiting.isEmpty()) {
            return;
        }
        long nowMs = shard.monotonicMs();
        if (nowMs < latestMs && linger.holds(nowMs)) {
            alarm.ringBy(Math.min(latestMs, linger.untilMs()));
            return;
        }
        isPlanned = true;
        shard.execute(this::begin);
    }

    private void begin() {
        List<Member> members = waiting;
        waiting = new ArrayList<>();
        isPlanned = false;
        long appends = 0;
        long bytes = 0;
        for (Member member : members) {
            appends += member.unflushedAppends();
            bytes += member.unflushedBytes();
        }
        var onEnd = new FirstReturn(linger.departed(appends, bytes, shard.monotonicMs()));
        for (Member member : members) {
            // One task per member, so that a failure affects only its partition.
            shard.execute(() -> member.begin(onEnd));
        }
    }

    /// Ends the round trip when its first flush completes, since flushes that share a journal commit complete
    /// together.
    private final class FirstReturn implements Runnable {
        private final Linger.Trip trip;
        private boolean hasReturned;

        FirstReturn(Linger.Trip trip) {
            this.trip = trip;
        }

        @Override
        public void run() {
            if (!hasReturned) {
                hasReturned = true;
                linger.returned(trip, shard.monotonicMs());
                plan();
            }
        }
    }
}
