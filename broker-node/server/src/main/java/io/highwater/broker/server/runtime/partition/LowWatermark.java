package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.core.replication.PartitionLeader;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Tracks the log start offsets of the in-sync followers, and the DeleteRecords requests that wait for them. Without
/// the wait, deleted records would reappear when a follower becomes leader.
///
/// Thread-safety: none; owned by the partition's shard. Source: KIP-107.
final class LowWatermark {
    private final PartitionLeader leader;
    private final DelayedProduces deletions;

    /// The followers' log start offsets by node id; a missing entry means 0.
    private final Map<Integer, Long> starts = new HashMap<>();

    LowWatermark(Shard shard, PartitionLeader leader) {
        this.leader = leader;
        this.deletions = new DelayedProduces(shard);
    }

    /// Completes when no in-sync follower has records before `offset`, or with an error.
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

    /// Completes the satisfied deletions; called after a follower's report or an ISR change.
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
