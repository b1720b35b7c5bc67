package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.core.replication.PartitionLeader;
import io.highwater.broker.core.replication.ReplicationEffect;
import io.highwater.broker.core.replication.ReplicationEvent;
import io.highwater.broker.core.transaction.TransactionVersion;
import io.highwater.broker.log.AppendOrigin;
import io.highwater.broker.log.AppendResult;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.record.BatchValidation;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.server.runtime.shard.Shard;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// The leader role of a partition for one leader epoch: appends records, and responds to producers once the records are
/// as durable as their `acks` require.
///
/// ```
/// append → log → flush or followers → high watermark → producers acknowledged, consumers woken
/// ```
///
/// Thread-safety: none; owned by the partition's shard.
public final class LeaderRole implements Role {
    private static final long NOTHING_DEFERRED = Long.MAX_VALUE;

    private final Partition partition;
    private final PartitionLog log;
    private final Shard shard;
    private final PartitionLeader leader;
    private final InSyncReplicaChanges changes;
    private final ValidationQueue validation;
    private final TransactionGate transactions;
    private final DelayedProduces waitingForAll;
    private final DelayedProduces waitingForLeader;
    /// The pending appends of coordinators. They do not fail when the ISR shrinks below its minimum, because their
    /// records are in the log and will be committed once enough replicas return.
    private final DelayedProduces coordinators;

    private final LowWatermark lowWatermark;
    /// The first offset of the trailing records that no request waits for.
    private long deferredFrom = NOTHING_DEFERRED;
    /// The high watermark that triggers a checkpoint; see [#checkpointIfDue].
    private long checkpointAt = Long.MAX_VALUE;
    /// The result for producers after this leadership has ended; null until then.
    private @Nullable AppendOutcome end;

    LeaderRole(Partition partition, PartitionLeader leader, InSyncReplicaChanges changes, ValidationQueue validation) {
        this.partition = partition;
        this.log = partition.log();
        this.shard = partition.shard();
        this.leader = leader;
        this.changes = changes;
        this.validation = validation;
        this.transactions = new TransactionGate(partition, this);
        this.waitingForAll = new DelayedProduces(shard);
        this.waitingForLeader = new DelayedProduces(shard);
        this.coordinators = new DelayedProduces(shard);
        this.lowWatermark = new LowWatermark(shard, leader);
    }

    @Override
    public int leaderEpoch() {
        return leader.leaderEpoch();
    }

    @Override
    public long highWatermark() {
        return leader.highWatermark();
    }

    public PartitionLeader rules() {
        return leader;
    }

    public TransactionGate transactions() {
        return transactions;
    }

    /// Whether an append with `acks=all` would currently be accepted.
    public boolean isWritable() {
        return refuse(Partition.ACKS_ALL) == null;
    }

    /// Completes on this shard when the whole log is committed, or with an error if it may never be.
    public CompletionStage<ErrorCode> committed() {
        expedite();
        CompletionStage<AppendOutcome> outcome = end == null
                ? commit(log.nextOffset(), AppendOutcome.written(-1, -1, log.logStartOffset()), Integer.MAX_VALUE)
                : done(end);
        return outcome.thenApply(AppendOutcome::error);
    }

    /// Completes on this shard when all in-sync replicas have reached this log's start offset, or with an error.
    public CompletionStage<ErrorCode> startReplicated(int timeoutMs) {
        return lowWatermark.await(log.logStartOffset(), timeoutMs);
    }

    // --- append

    /// The parameters of a client's batch; see [Partition#append].
    record ProduceParams(
            short acks, int timeoutMs, @Nullable TransactionVerifier verifier, Runnable onConsumed) {}

    CompletionStage<AppendOutcome> produce(ByteBuf batch, ProduceParams params) {
        AppendOutcome refusal = refuse(params.acks());
        return refusal == null
                ? validation.enter(batch, verdict -> admitted(verdict, params))
                : refused(refusal, params);
    }

    private CompletionStage<AppendOutcome> admitted(BatchValidation verdict, ProduceParams params) {
        TransactionVerifier verifier = params.verifier();
        return switch (verdict) {
            case BatchValidation.Valid(var batch)
            when verifier != null && batch.isTransactional() -> appendInTransaction(batch, verifier, params);
            case BatchValidation.Valid(var batch) -> consume(batch.slice(), params);
            case BatchValidation.Invalid(var error, var message, var records) ->
                refused(new AppendOutcome(error, -1, -1, log.logStartOffset(), message, records), params);
            case BatchValidation.TooLarge _ ->
                throw new IllegalStateException("an oversized batch must be rejected during validation");
        };
    }

    private CompletionStage<AppendOutcome> appendInTransaction(
            RecordBatch batch, TransactionVerifier verifier, ProduceParams params) {
        var producer = new ProducerIdAndEpoch(batch.producerId(), batch.producerEpoch());
        boolean needsEarlierBatch = verifier.version() == TransactionVersion.V2 && batch.baseSequence() != 0;
        ByteBuf kept = batch.slice().retain();
        return transactions.enter(producer, verifier, verdict -> {
            try {
                if (verdict != ErrorCode.NONE) {
                    return refused(AppendOutcome.failed(verdict, verdict.message()), params);
                }
                if (needsEarlierBatch && !partition.log().producers().knows(producer.id())) {
                    var early = AppendOutcome.failed(
                            ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER, "A transaction begins with sequence 0");
                    return refused(early, params);
                }
                return consume(kept, params);
            } finally {
                kept.release();
            }
        });
    }

    private CompletionStage<AppendOutcome> consume(ByteBuf batch, ProduceParams params) {
        AppendOutcome noRoom = end == null ? partition.space().refuse(batch) : null;
        if (noRoom != null) {
            return refused(noRoom, params);
        }
        CompletionStage<AppendOutcome> outcome =
                append(batch, params.acks(), params.timeoutMs(), AppendOrigin.ADMITTED);
        params.onConsumed().run();
        return outcome;
    }

    private static CompletionStage<AppendOutcome> refused(AppendOutcome refusal, ProduceParams params) {
        params.onConsumed().run();
        return done(refusal);
    }

    /// Appends like [Partition#appendInternal], for a batch that nothing waits for. Followers are not woken: they
    /// get it with their next fetch response, within `replica.fetch.wait.max.ms`, or after [#expedite].
    public CompletionStage<AppendOutcome> appendDeferred(ByteBuf batch) {
        deferredFrom = Math.min(deferredFrom, log.nextOffset());
        return write(batch, Partition.ACKS_ALL, Integer.MAX_VALUE, AppendOrigin.INTERNAL);
    }

    /// Wakes the followers for deferred records, because a request now waits for the whole log.
    public void expedite() {
        if (deferredFrom != NOTHING_DEFERRED) {
            deferredFrom = NOTHING_DEFERRED;
            if (leader.highWatermark() < log.nextOffset()) {
                partition.fetches().wakeFollowers();
            }
        }
    }

    long deferredFrom() {
        return deferredFrom;
    }

    CompletionStage<AppendOutcome> append(ByteBuf batch, short acks, int timeoutMs, AppendOrigin origin) {
        CompletionStage<AppendOutcome> outcome = write(batch, acks, timeoutMs, origin);
        expedite();
        return outcome;
    }

    private CompletionStage<AppendOutcome> write(ByteBuf batch, short acks, int timeoutMs, AppendOrigin origin) {
        // The leadership may have ended during validation.
        AppendOutcome refusal = refuse(acks);
        if (refusal != null) {
            return done(refusal);
        }
        AppendResult result;
        try {
            result = log.append(batch, leader.leaderEpoch(), origin, shard.nowMs());
        } catch (DirectoryFaultException e) {
            partition.fault(e);
            return done(AppendOutcome.failed(ErrorCode.KAFKA_STORAGE_ERROR, String.valueOf(e.getMessage())));
        }
        if (!result.isAccepted()) {
            return done(new AppendOutcome(
                    result.error(), -1, -1, log.logStartOffset(), result.message(), result.recordErrors()));
        }
        return appended(batch.readableBytes(), result, acks, timeoutMs, origin);
    }

    /// Returns the result that rejects an append; null if the partition accepts records.
    private @Nullable AppendOutcome refuse(short acks) {
        if (end != null) {
            return end;
        }
        ErrorCode refusal =
                partition.tiering().awaitsStore() ? ErrorCode.NOT_LEADER_OR_FOLLOWER : leader.checkProduce(acks);
        return refusal == ErrorCode.NONE ? null : AppendOutcome.failed(refusal, refusal.message());
    }

    private CompletionStage<AppendOutcome> appended(
            int bytes, AppendResult result, short acks, int timeoutMs, AppendOrigin origin) {
        var outcome = AppendOutcome.written(result.baseOffset(), result.logAppendTimeMs(), log.logStartOffset());
        leader.on(new ReplicationEvent.Appended(
                log.nextOffset(), leader.hasFollowers() ? partition.shard().monotonicMs() : 0));
        durable();
        partition.appended(result.duplicate() ? 0 : bytes, result.rolled());
        long nextOffset = result.lastOffset() + 1;
        if (origin == AppendOrigin.INTERNAL) {
            return commit(nextOffset, outcome, timeoutMs);
        }
        Optional<ErrorCode> known = leader.outcome(acks, nextOffset);
        if (known.isPresent()) {
            return done(
                    known.get() == ErrorCode.NONE
                            ? outcome
                            : AppendOutcome.failed(known.get(), known.get().message()));
        }
        return (acks == Partition.ACKS_ALL ? waitingForAll : waitingForLeader).await(nextOffset, outcome, timeoutMs);
    }

    private CompletionStage<AppendOutcome> commit(long nextOffset, AppendOutcome outcome, int timeoutMs) {
        return leader.highWatermark() >= nextOffset
                ? done(outcome)
                : coordinators.await(nextOffset, outcome, timeoutMs);
    }

    private static CompletionStage<AppendOutcome> done(AppendOutcome outcome) {
        return CompletableFuture.completedFuture(outcome);
    }

    // --- high watermark

    /// Called when the local durable offset may have advanced.
    void durable() {
        List<ReplicationEffect> effects = leader.on(new ReplicationEvent.Durable(log.durableOffset()));
        waitingForLeader.completeUpTo(leader.durableOffset());
        carryOut(effects);
    }

    /// Delegates to [PartitionLeader#committed] and executes its effects.
    void committed(long offset) {
        carryOut(leader.committed(offset, partition.shard().monotonicMs()));
    }

    /// Called when the log has skipped ahead to the end of the records in the object store.
    void skipped() {
        committed(log.nextOffset());
        partition.fetches().wakeFollowers();
        partition.flush();
    }

    /// Handles a follower's fetch like [#on], and records the follower's log start offset.
    ErrorCode fetched(ReplicationEvent.Fetched fetch, long logStartOffset) {
        lowWatermark.reported(fetch.replica(), logStartOffset);
        return on(fetch);
    }

    /// Handles an event from a follower or the controller.
    ///
    /// @return `NONE`, or the error for a follower's fetch
    public ErrorCode on(ReplicationEvent event) {
        ErrorCode refusal = carryOut(leader.on(event));
        lowWatermark.check();
        if (leader.isUnderMinInSync()) {
            ErrorCode error = ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND;
            waitingForAll.failAll(AppendOutcome.failed(error, error.message()));
        }
        return refusal;
    }

    void reconfigure(int minInSyncReplicas) {
        carryOut(leader.reconfigure(minInSyncReplicas));
    }

    private ErrorCode carryOut(List<ReplicationEffect> effects) {
        ErrorCode refusal = ErrorCode.NONE;
        for (ReplicationEffect effect : effects) {
            switch (effect) {
                case ReplicationEffect.HighWatermark(long offset) -> {
                    waitingForAll.completeUpTo(offset);
                    coordinators.completeUpTo(offset);
                    partition.fetches().highWatermarkMoved();
                    checkpointIfDue();
                }
                case ReplicationEffect.Reject rejection -> refusal = rejection.error();
                case ReplicationEffect.Propose proposal -> propose(proposal);
            }
        }
        return refusal;
    }

    /// @param formerHighWatermark the high watermark before this leader epoch
    void begun(long formerHighWatermark) {
        if (formerHighWatermark < log.nextOffset()
                && log.epochs().latestEpoch() < leaderEpoch() - 1
                && leader.state().replicas().size() > 1) {
            checkpointAt = log.nextOffset();
            checkpointIfDue();
        }
    }

    /// Checkpoints once the inherited records are committed. The leader of an intermediate epoch may have others at
    /// those offsets, and after a power failure the controller can tell them apart only by the high watermark.
    private void checkpointIfDue() {
        if (highWatermark() >= checkpointAt) {
            checkpointAt = Long.MAX_VALUE;
            partition.listeners().checkpointDue();
        }
    }

    private void propose(ReplicationEffect.Propose proposal) {
        changes.propose(partition, proposal).thenAccept(refusal -> {
            if (end == null) {
                on(refusal);
            }
        });
    }

    // --- closing

    /// Fails the waiting requests, and all later ones, with `answer`.
    void end(AppendOutcome answer) {
        end = answer;
        failWaiting(answer);
    }

    boolean hasEnded() {
        return end != null;
    }

    void failWaiting(AppendOutcome failure) {
        waitingForAll.failAll(failure);
        waitingForLeader.failAll(failure);
        coordinators.failAll(failure);
        lowWatermark.failAll(failure);
    }
}
