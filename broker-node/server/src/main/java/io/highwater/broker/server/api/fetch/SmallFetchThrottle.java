package io.highwater.broker.server.api.fetch;

import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.shard.Shard;

/// Rate-limits responses to lagging followers that request very few bytes. Each response holds one batch but costs as
/// much as a full one, so such a follower could saturate a shard.
///
/// Thread-safety: none; owned by the connections' shard.
final class SmallFetchThrottle {
    private static final int GAP_MS = 5;
    private static final int MIN_BYTES = 1024;

    private final Shard shard;
    private long nextMs = Long.MIN_VALUE;

    SmallFetchThrottle(Shard shard) {
        this.shard = shard;
    }

    /// Whether records of this partition make a whole answer wait. Not where the follower is in sync, because producers
    /// wait for it there. On the shard of the partition.
    static boolean applies(Partition partition, int follower, int maxBytes) {
        return maxBytes < MIN_BYTES && partition.throttling().isBehind(follower);
    }

    /// Runs `answer` now, or [#GAP_MS] after the one before it.
    void pass(Runnable answer) {
        long nowMs = shard.monotonicMs();
        long dueMs = Math.max(nowMs, nextMs);
        nextMs = dueMs + GAP_MS;
        if (dueMs == nowMs) {
            answer.run();
        } else {
            shard.schedule(dueMs - nowMs, answer);
        }
    }
}
