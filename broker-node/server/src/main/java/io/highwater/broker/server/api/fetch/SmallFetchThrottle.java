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

    /// Whether this partition's records delay the whole response. They never do if the follower is in sync, because
    /// producers then wait for it. Call on the partition's shard.
    static boolean applies(Partition partition, int follower, int maxBytes) {
        return maxBytes < MIN_BYTES && partition.throttling().isBehind(follower);
    }

    /// Runs `answer` as soon as [#GAP_MS] have passed since the previous one.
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
