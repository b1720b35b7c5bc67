package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.core.replication.PartitionLeader;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Where the logs of the in-sync followers start, and the deletions that wait for them. Deleted records would otherwise
/// be back when a follower leads.
///
/// Thread-safety: none; owned by the partition's shard. Source: KIP-107.
final class LowWatermark {
    private final PartitionLeader leader;
    private final DelayedProduces deletions;

    /// By node id; 0 where there is none.
    private final Map<Integer, Long> starts = new HashMap<>();

    LowWatermark(Shard shard, PartitionLeader leader) {
        this.leader = leader;
        this.deletions = new DelayedProduces(shard);
    }

    /// Completes when no follower in sync has records before `offset`, or with the reason why that is not known.
    CompletionStage<ErrorCode> await(long offset, int timeoutMs) {
        return offset() >= offset
                ? CompletableFuture.completedFuture(ErrorCode.NONE)
                : deletions
                        .await(offset, AppendOutcome.written(-1, -1, offset), timeoutMs)
                        .thenApply(AppendOutcome::error);
    }

    void reported(int replica, long logStartOffset) {
        if (logStartOffset > 0) {
            starts.put(replica, logStartOffset);
        } else {
            starts.remove(replica);
        }
    }

    /// After a report, or a change of the in-sync replicas.
    void check() {
        if (!deletions.isEmpty()) {
            deletions.completeUpTo(offset());
        }
    }

    void failAll(AppendOutcome failure) {
        deletions.failAll(failure);
    }

    private long offset() {
        return leader.state().inSync().stream()
                .filter(replica -> replica != leader.self())
                .mapToLong(replica -> starts.getOrDefault(replica, 0L))
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
