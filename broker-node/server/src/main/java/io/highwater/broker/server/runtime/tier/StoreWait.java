package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.shard.Alarm;
import java.util.function.BooleanSupplier;

/// Limits how long a leader waits in [PartitionTiering#awaitsStore]. After that, it serves its local log.
///
/// Thread-safety: none; owned by the partition's shard.
final class StoreWait {
    /// The timeout while the partition's steps fail, and no other store call of this node succeeds either.
    private static final long DOWN_MS = 5_000;

    /// The timeout while calls hang. It restarts whenever another call succeeds: the partition is then only queued.
    private static final long SILENT_MS = 10_000;

    /// The timeout while its steps fail although the store responds, or if the store is known to have later
    /// records.
    private static final long LONGEST_MS = 30_000;

    private static final long CHECK_MS = 1_000;

    private final Partition partition;
    private final ThrottledExecutor calls;
    private final BooleanSupplier isFailing;
    private final Alarm alarm;
    private long beginMs;
    private boolean isBehind;

    StoreWait(Partition partition, ThrottledExecutor calls, BooleanSupplier isFailing) {
        this.partition = partition;
        this.calls = calls;
        this.isFailing = isFailing;
        this.alarm = new Alarm(partition.shard(), this::check);
    }

    /// Restarts the timeout if the partition is waiting.
    void begin() {
        alarm.cancel();
        isBehind &= partition.tiering().awaitsStore();
        if (partition.tiering().awaitsStore()) {
            beginMs = partition.shard().monotonicMs();
            alarm.ringBy(beginMs + DOWN_MS);
        }
    }

    /// Extends the wait, because the store has records beyond the log end offset.
    void behind() {
        isBehind = true;
        partition.tiering().mayBeBehind(true);
        begin();
    }

    /// Ends the wait. Has no effect on a follower, which may have to wait once it is elected.
    void end() {
        if (partition.tiering().awaitsStore()) {
            alarm.cancel();
            isBehind = false;
            partition.tiering().mayBeBehind(false);
        }
    }

    private void check() {
        long nowMs = partition.shard().monotonicMs();
        boolean fails = isFailing.getAsBoolean();
        long allowedSilenceMs = isBehind ? LONGEST_MS : fails ? DOWN_MS : SILENT_MS;
        if (nowMs - Math.max(beginMs, calls.answeredMs()) >= allowedSilenceMs
                || (fails && nowMs - beginMs >= LONGEST_MS)) {
            end();
        } else {
            alarm.ringBy(nowMs + CHECK_MS);
        }
    }
}
