package io.highwater.broker.server.runtime.share;

import io.highwater.broker.core.share.state.ShareCoordinator;
import io.highwater.broker.core.share.state.SharePartitionKey;
import io.highwater.broker.core.share.state.StateRecord;
import io.highwater.broker.core.share.state.StateRequest;
import io.highwater.broker.core.share.state.StateResult;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.highwater.broker.server.runtime.coordinator.CoordinatorLoader;
import io.highwater.broker.server.runtime.coordinator.CoordinatorShard;
import io.highwater.broker.server.runtime.partition.AppendOutcome;
import io.highwater.broker.server.runtime.partition.LeaderRole;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import io.highwater.broker.server.runtime.shard.Shard;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the share coordinator of one `__share_group_state` partition.
///
/// Thread-safety: none; owned by the shard of its partition.
final class ShareCoordinatorShard implements CoordinatorShard {
    private static final Logger LOG = LoggerFactory.getLogger(ShareCoordinatorShard.class);
    /// The number of records after which the log is pruned, which bounds the next coordinator's load time.
    private static final int RECORDS_PER_PRUNING = 10_000;
    /// Each stored state delays pruning by this many records, so that snapshots stay a small part of the writes.
    private static final int RECORDS_PER_SNAPSHOT = 4;
    /// Shorter than a remote caller's timeout, because responses for other partitions queue behind this one.
    private static final long COMMIT_TIMEOUT_MS = 2_000;

    private final Partition partition;
    private final LeaderRole leading;
    private final ShareCoordinator coordinator;
    private final Background background;
    private ErrorCode unavailability = ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;
    private long prunedAt;

    ShareCoordinatorShard(Partition partition, ShareCoordinator coordinator, Background background) {
        this.partition = partition;
        this.leading = partition.leading().orElseThrow();
        this.coordinator = coordinator;
        this.background = background;
        this.prunedAt = partition.logStartOffset();
    }

    @Override
    public void load() {
        new CoordinatorLoader<>(
                        partition,
                        background,
                        batch -> CoordinatorLoader.records(batch, StateRecord::read, (record, _) -> record),
                        records -> records.forEach(coordinator::replay))
                .run()
                .thenRun(() -> unavailability = ErrorCode.NONE)
                .exceptionally(error -> {
                    LOG.atError()
                            .addKeyValue("partition", partition.id())
                            .setCause(error)
                            .log("a share coordinator could not be loaded; its share partitions are not served");
                    partition.stall().begin("its share coordinator could not be loaded: " + error.getMessage());
                    resign();
                    return null;
                });
    }

    @Override
    public ErrorCode unavailability() {
        return unavailability;
    }

    @Override
    public void resign() {
        unavailability = ErrorCode.NOT_COORDINATOR;
        coordinator.clear();
    }

    CompletionStage<StateResult> ask(SharePartitionKey key, StateRequest request) {
        ShareCoordinator.Decision decision = coordinator.decide(key, request);
        if (request instanceof StateRequest.Summarize) {
            return CompletableFuture.completedFuture(decision.result());
        }
        if (!leading.isWritable()) {
            return CompletableFuture.completedFuture(StateResult.UNAVAILABLE);
        }
        CompletionStage<ErrorCode> committed =
                decision.record().map(this::append).orElseGet(leading::committed);
        if (partition.nextOffset() - prunedAt
                > RECORDS_PER_PRUNING + (long) RECORDS_PER_SNAPSHOT * coordinator.size()) {
            prune();
        }
        var result = new CompletableFuture<StateResult>();
        Shard.Timer timeout =
                partition.shard().schedule(COMMIT_TIMEOUT_MS, () -> result.complete(StateResult.UNAVAILABLE));
        committed.thenAccept(error -> {
            timeout.cancel();
            result.complete(error == ErrorCode.NONE ? decision.result() : StateResult.UNAVAILABLE);
        });
        return result;
    }

    private CompletionStage<ErrorCode> append(StateRecord record) {
        long nowMs = partition.shard().nowMs();
        long offset = partition.nextOffset();
        ByteBuf batch = new RecordBatchBuilder(Compression.NONE)
                .append(nowMs, record.keyBytes(), record.valueBytes(nowMs))
                .build(ByteBufAllocator.DEFAULT);
        try {
            CompletionStage<AppendOutcome> outcome = partition.appendInternal(batch);
            if (partition.nextOffset() > offset && unavailability == ErrorCode.NONE) {
                coordinator.replay(record);
            }
            return outcome.thenApply(AppendOutcome::error);
        } finally {
            batch.release();
        }
    }

    /// Appends a snapshot of every state, and deletes the earlier records once all snapshots are committed.
    private void prune() {
        long offset = partition.nextOffset();
        prunedAt = offset;
        ScatterGather.gather(partition.shard(), coordinator.snapshots(), _ -> partition.shard(), this::append)
                .thenAccept(errors -> {
                    if (unavailability == ErrorCode.NONE && errors.stream().allMatch(ErrorCode.NONE::equals)) {
                        partition.maintenance().deleteRecords(offset);
                    }
                });
    }
}
