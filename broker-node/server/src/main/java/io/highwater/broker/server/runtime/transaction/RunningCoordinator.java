package io.highwater.broker.server.runtime.transaction;

import io.highwater.broker.core.transaction.TransactionCoordinator;
import io.highwater.broker.core.transaction.TransactionEffects;
import io.highwater.broker.core.transaction.TransactionRecord;
import io.highwater.broker.core.transaction.TransactionVersion;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.highwater.broker.server.limit.Limits;
import io.highwater.broker.server.metrics.TransactionMetrics;
import io.highwater.broker.server.runtime.coordinator.OwnerHeader;
import io.highwater.broker.server.runtime.partition.AppendOutcome;
import io.highwater.broker.server.runtime.partition.LeaderRole;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.shard.Shard;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Executes the effects of a loaded [TransactionCoordinator]: appends its records, and sends responses and markers once
/// they are committed.
///
/// Thread-safety: none; owned by the shard of its partition.
final class RunningCoordinator {
    private static final Logger LOG = LoggerFactory.getLogger(RunningCoordinator.class);
    private static final int BATCH_BYTES = 64 * 1024;
    private static final long NO_PRODUCER_ID = -1;

    private final Partition partition;
    private final Shard shard;
    private final TransactionCoordinator coordinator;
    private final Environment environment;
    private final Runnable onFailure;

    private final TransactionMarkerChannel.Sender sender;

    /// The requests that wait for a transaction to complete, by transactional id.
    private final Map<String, List<Runnable>> waiting = new HashMap<>();

    /// Completes with whether the latest record, and so every record, was committed.
    private CompletionStage<Boolean> written = CompletableFuture.completedFuture(true);

    private boolean stopped;
    private Shard.Timer timeouts = () -> {};
    private Shard.Timer expirations = () -> {};

    /// The resources that all transaction coordinators of a node share.
    ///
    /// @param producerIds supplies an unused producer id
    /// @param version supplies the cluster's transaction protocol version
    record Environment(
            TransactionSetup setup,
            TransactionMarkerChannel markers,
            Supplier<CompletionStage<Long>> producerIds,
            Supplier<TransactionVersion> version,
            TransactionMetrics metrics,
            Limits limits) {}

    /// One operation on the coordinator.
    interface Decision<T> {
        T make(TransactionCoordinator coordinator, TransactionCoordinator.Context context);
    }

    /// @param onFailure called after a failed append has stopped this coordinator
    RunningCoordinator(
            Partition partition, TransactionCoordinator coordinator, Environment environment, Runnable onFailure) {
        this.partition = partition;
        this.shard = partition.shard();
        this.coordinator = coordinator;
        this.environment = environment;
        this.onFailure = onFailure;

        this.sender = new TransactionMarkerChannel.Sender(
                partition.id(), partition.leaderEpoch(), shard, () -> !stopped && partition.isInUse());
    }

    void start() {
        watchTimeouts();
        watchExpirations();
        coordinator.onLoaded();
        carryOut();
    }

    void stop() {
        stopped = true;
        coordinator.close();
        timeouts.cancel();
        expirations.cancel();
    }

    // --- requests

    /// Runs an operation, and completes with its result when all records that it depends on are committed.
    <T> CompletionStage<T> decide(Decision<T> decision, Function<ErrorCode, T> refusal) {
        return decide(decision, NO_PRODUCER_ID, refusal);
    }

    private <T> CompletionStage<T> decide(Decision<T> decision, long freshProducerId, Function<ErrorCode, T> refusal) {
        if (stopped) {
            return CompletableFuture.completedFuture(refusal.apply(ErrorCode.NOT_COORDINATOR));
        }
        T answer = decision.make(
                coordinator,
                new TransactionCoordinator.Context(
                        shard.monotonicMs(), environment.version().get(), freshProducerId));
        carryOut();
        partition.leading().ifPresent(LeaderRole::expedite);
        return written.thenApply(isCommitted -> isCommitted ? answer : refusal.apply(ErrorCode.NOT_COORDINATOR));
    }

    /// Variant of [#decide] for an operation that may bump the producer epoch, and so may need a new producer id.
    <T> CompletionStage<T> decideEpoch(String id, Decision<T> decision, Function<ErrorCode, T> refusal) {
        if (!coordinator.needsProducerId(id)) {
            return decide(decision, refusal);
        }
        return environment
                .producerIds()
                .get()
                .exceptionally(_ -> NO_PRODUCER_ID)
                .thenComposeAsync(
                        fresh -> fresh == NO_PRODUCER_ID
                                ? CompletableFuture.completedFuture(
                                        refusal.apply(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS))
                                : decide(decision, fresh, refusal),
                        shard);
    }

    /// Runs `next` when the markers of the id's last transaction are written, or after a short timeout. A producer
    /// starts its next transaction before that, and its retry back-off would be much longer than the markers take.
    <T> CompletionStage<T> afterEnding(String id, Supplier<CompletionStage<T>> next) {
        if (!coordinator.isEnding(id)) {
            return next.get();
        }
        var turn = new CompletableFuture<Void>();
        Runnable wake = () -> turn.complete(null);
        List<Runnable> line = waiting.computeIfAbsent(id, _ -> new ArrayList<>());
        line.add(wake);
        Shard.Timer timeout = shard.schedule(environment.setup().endWaitMs(), () -> {
            line.remove(wake);
            wake.run();
        });
        return turn.thenRun(timeout::cancel).thenCompose(_ -> next.get());
    }

    // --- effects

    private void carryOut() {
        carryOut(partition::appendInternal);
    }

    private void carryOut(Function<ByteBuf, CompletionStage<AppendOutcome>> append) {
        TransactionEffects effects = coordinator.takeEffects();
        Iterator<TransactionRecord> records = effects.records().iterator();
        while (records.hasNext() && !stopped) {
            ByteBuf batch = batch(records);
            written = append.apply(batch).thenApply(this::appended);
            batch.release();
        }
        if (!effects.endings().isEmpty()) {
            written.thenRun(() -> effects.endings().forEach(this::sendMarkers));
        }
    }

    private ByteBuf batch(Iterator<TransactionRecord> records) {
        var builder = new RecordBatchBuilder(Compression.NONE);
        while (records.hasNext() && builder.uncompressedSize() < BATCH_BYTES) {
            TransactionRecord record = records.next();
            OwnerHeader.append(builder, shard.nowMs(), record.keyBytes(), record.valueBytes(), record.owner());
        }
        return builder.build(ByteBufAllocator.DEFAULT);
    }

    private boolean appended(AppendOutcome outcome) {
        if (outcome.error() != ErrorCode.NONE && !stopped) {
            LOG.atInfo()
                    .addKeyValue("partition", partition.id())
                    .addKeyValue("error", outcome.error())
                    .log("a transaction coordinator could not write; it goes on from its log when it can");
            stop();
            onFailure.run();
        }
        return !stopped;
    }

    private void sendMarkers(TransactionEffects.Ending ending) {
        environment.markers().send(sender, ending.marker(), ending.partitions(), () -> completed(ending));
    }

    private void completed(TransactionEffects.Ending ending) {
        environment.metrics().ended(ending.marker().commits());
        coordinator.onMarkersWritten(ending.transactionalId(), shard.monotonicMs());
        // Run the waiting requests first, so that this transaction's end and the next one's start share an append.
        List<Runnable> line = waiting.remove(ending.transactionalId());
        if (line != null) {
            line.forEach(Runnable::run);
        }
        // Deferred: if this record is lost, the next coordinator only resends the markers.
        carryOut(this::appendDeferred);
    }

    private CompletionStage<AppendOutcome> appendDeferred(ByteBuf batch) {
        return partition
                .leading()
                .map(leading -> leading.appendDeferred(batch))
                .orElseGet(() -> partition.appendInternal(batch));
    }

    // --- timers

    private void watchTimeouts() {
        timeouts = shard.schedule(environment.setup().timeoutCheckMs(), () -> {
            watchTimeouts();
            coordinator.timedOut(shard.monotonicMs()).forEach(this::abort);
        });
    }

    private void abort(String id) {
        decideEpoch(id, (_, context) -> coordinator.abortTimedOut(id, context), _ -> false)
                .thenAccept(aborted -> {
                    if (aborted) {
                        environment.metrics().timedOut();
                        LOG.atInfo()
                                .addKeyValue("transactionalId", id)
                                .log("aborted a transaction that took longer than its transaction.timeout.ms");
                    }
                });
    }

    private void watchExpirations() {
        expirations = shard.schedule(environment.setup().expirationCheckMs(), () -> {
            watchExpirations();
            coordinator.expireIds(shard.monotonicMs());
            carryOut();
        });
    }
}
