package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.shard.Alarm;
import java.util.function.BooleanSupplier;

/// Limits how long a leader waits in [PartitionTiering#awaitsStore]. After that, it serves its local log.
///
/// Thread-safety: none; owned by the partition's shard.
final class StoreWait {
    /// While the partition's steps fail, and the store answers no other call of this node either.
    private static final long DOWN_MS = 5_000;

    /// While calls hang. As long as others are answered, the partition only waits for its turn.
    private static final long SILENT_MS = 10_000;

    /// While its steps fail although the store answers, or when the store is known to have later records.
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

    /// The time counts from now, if the partition waits.
    void begin() {
        alarm.cancel();
        isBehind &= partition.tiering().awaitsStore();
        if (partition.tiering().awaitsStore()) {
            beginMs = partition.shard().monotonicMs();
            alarm.ringBy(beginMs + DOWN_MS);
        }
    }

    /// The store has records beyond the end of the log.
    void behind() {
        isBehind = true;
        partition.tiering().mayBeBehind(true);
        begin();
    }

    /// Without effect on a follower, which may have to wait when it is elected.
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
