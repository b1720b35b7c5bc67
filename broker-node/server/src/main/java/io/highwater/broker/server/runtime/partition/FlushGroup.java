package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.server.runtime.shard.Alarm;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.ArrayList;
import java.util.List;

/// Begins the flushes of one shard's leaders together, when the [Linger] says that it pays. The requests that a
/// producer has in flight are spread over its partitions, so none of them can tell alone whether more will come.
///
/// A flush never waits for that of another partition to end, which may be on a slower disk.
///
/// Thread-safety: none; owned by its shard.
final class FlushGroup {
    private final Shard shard;
    private final Linger linger = new Linger();
    private final Alarm alarm;
    private List<Member> waiting = new ArrayList<>();
    /// For the first of them. Each earlier flush that ends would otherwise renew the wait.
    private long latestMs;

    private boolean isPlanned;

    /// A partition that has something to flush.
    interface Member {
        /// Of those that the group has heard of, and that its [Linger#counts].
        int unflushedAppends();

        long unflushedBytes();

        /// @param onEnd to be run on the shard when the flush has ended, before producers are answered
        void begin(Runnable onEnd);
    }

    FlushGroup(Shard shard) {
        this.shard = shard;
        this.alarm = new Alarm(shard, this::plan);
    }

    /// A member has one more append, whether it waits here or for its last flush.
    void appended(int bytes) {
        linger.appended(bytes);
        plan();
    }

    /// Has its flush begun within [Linger#MAX_WAIT_MS], and never in this call.
    void add(Member member) {
        if (waiting.isEmpty()) {
            latestMs = shard.monotonicMs() + Linger.MAX_WAIT_MS;
        }
        waiting.add(member);
        plan();
    }

    /// The requests that are read in this turn of the event loop share the flush.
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
            // A task for each, so that a failure stays with its partition.
            shard.execute(() -> member.begin(onEnd));
        }
    }

    /// Flushes that share a commit of the journal end together, so the first stands for all.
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
