package io.highwater.broker.core.transaction;

import io.highwater.broker.core.InvariantViolation;
import io.highwater.broker.core.WallClock;
import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.core.limit.Usage;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.DescribeTransactionsResponse;
import io.highwater.broker.protocol.message.ListTransactionsResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Coordinates the transactional ids of one partition of `__transaction_state`.
///
/// Every input updates the state immediately and returns its response. The host then calls [#takeEffects], and delays
/// the response until all records so far are committed. If an append fails, the host discards the coordinator and loads
/// a new one from the log. No transition is therefore ever pending, and no decision waits for an earlier record.
///
/// Lifecycle: [#replay] every committed record of the partition, [#onLoaded], any inputs, [#close].
///
/// Thread-safety: none; owned by the partition's shard. Source: KIP-98, KIP-360 (a producer bumps its own epoch),
/// KIP-588 (fenced or timed out), KIP-890.
public final class TransactionCoordinator {
    private final TransactionSettings settings;
    private final WallClock clock;
    private final TransactionTable table;
    private final List<TransactionEffects.Ending> endings = new ArrayList<>();

    /// The values that the host supplies to an input that may bump a producer epoch.
    ///
    /// @param version the cluster's finalized transaction protocol
    /// @param freshProducerId an unused producer id, if [#needsProducerId] returned true
    public record Context(long nowMs, TransactionVersion version, long freshProducerId) {}

    public TransactionCoordinator(TransactionSettings settings) {
        this(settings, Usage.UNWATCHED, Usage.UNWATCHED);
    }

    /// Creates a coordinator for a host that passes wall-clock time as `nowMs`.
    public TransactionCoordinator(TransactionSettings settings, Usage ids, Usage partitions) {
        this(settings, ids, partitions, WallClock.NEVER_SET);
    }

    /// @param ids receives the memory usage of the transactional ids
    /// @param partitions receives the memory usage of open transactions
    public TransactionCoordinator(TransactionSettings settings, Usage ids, Usage partitions, WallClock clock) {
        this.settings = settings;
        this.clock = clock;
        this.table = new TransactionTable(
                new Budget(settings.maxBytes(), ids), new Budget(settings.maxBytes(), partitions), clock);
    }

    /// Whether the next epoch of this transactional id needs [Context#freshProducerId].
    public boolean needsProducerId(String id) {
        var transaction = table.find(id);
        return transaction == null || transaction.isExhausted();
    }

    /// Returns and clears the effects of all inputs since the last call.
    public TransactionEffects takeEffects() {
        var effects = new TransactionEffects(table.takeRecords(), List.copyOf(endings));
        endings.clear();
        return effects;
    }

    // ---- InitProducerId

    /// Handles InitProducerId for an unauthenticated client.
    public ProducerIdResult initProducerId(String id, ProducerIdAndEpoch current, int timeoutMs, Context context) {
        return initProducerId(id, Budget.ANONYMOUS, current, timeoutMs, context);
    }

    /// Assigns the transactional id to a producer, and fences the previous one. An ongoing transaction is aborted
    /// first; until that is complete, the result is `CONCURRENT_TRANSACTIONS`.
    ///
    /// @param user the caller, who gets `COORDINATOR_NOT_AVAILABLE` for a new id while their memory share is full
    /// @param current the producer's current id and epoch; [ProducerIdAndEpoch#NONE] if it has just started
    public ProducerIdResult initProducerId(
            String id, String user, ProducerIdAndEpoch current, int timeoutMs, Context context) {
        var transaction = table.find(id);
        if (transaction == null) {
            return table.admits(user, id)
                    ? handOver(
                            new TransactionMetadata(id, user, context.freshProducerId()),
                            user,
                            false,
                            timeoutMs,
                            context)
                    : ProducerIdResult.refused(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        }
        if (transaction.state().isPrepared()) {
            return ProducerIdResult.refused(ErrorCode.CONCURRENT_TRANSACTIONS);
        }
        var isNew = current.equals(ProducerIdAndEpoch.NONE);
        if (!isNew && !transaction.knows(current)) {
            return ProducerIdResult.refused(ErrorCode.PRODUCER_FENCED);
        }
        if (transaction.state() == TransactionState.ONGOING) {
            fence(transaction, context);
            return ProducerIdResult.refused(ErrorCode.CONCURRENT_TRANSACTIONS);
        }
        if (isNew || current.equals(transaction.producer())) {
            return handOver(transaction, user, !isNew, timeoutMs, context);
        }
        if (!transaction.wasBumpedFor(current.epoch())) {
            return ProducerIdResult.refused(ErrorCode.PRODUCER_FENCED);
        }
        table.change(transaction, context.nowMs(), () -> transaction.reset(timeoutMs));
        return ProducerIdResult.of(transaction.producer());
    }

    private ProducerIdResult handOver(
            TransactionMetadata transaction, String user, boolean byHolder, int timeoutMs, Context context) {
        table.change(transaction, context.nowMs(), () -> {
            transaction.adopt(user);
            transaction.bumpEpoch(byHolder, context.freshProducerId());
            transaction.reset(timeoutMs);
        });
        return ProducerIdResult.of(transaction.producer());
    }

    private void fence(TransactionMetadata transaction, Context context) {
        table.change(
                transaction,
                context.nowMs(),
                () -> transaction.fence(
                        context.version(), context.freshProducerId(), clock.timestampMs(context.nowMs())));
        askForMarkers(transaction);
    }

    // ---- AddPartitionsToTxn

    /// Adds partitions to the producer's transaction, starting it if needed. The host checks that they exist.
    public ErrorCode addPartitions(
            String id,
            ProducerIdAndEpoch producer,
            Collection<TopicPartition> partitions,
            TransactionVersion version,
            long nowMs) {
        var transaction = table.find(id);
        if (transaction == null) {
            return ErrorCode.INVALID_PRODUCER_ID_MAPPING;
        }
        if (transaction.state().isPrepared()) {
            return ErrorCode.CONCURRENT_TRANSACTIONS;
        }
        var error = transaction.check(producer);
        if (error != ErrorCode.NONE || transaction.partitions().containsAll(partitions)) {
            return error;
        }
        if (!table.mayGrow(transaction)) {
            return ErrorCode.CONCURRENT_TRANSACTIONS;
        }
        table.change(transaction, nowMs, () -> transaction.add(partitions, version, nowMs, clock.timestampMs(nowMs)));
        return ErrorCode.NONE;
    }

    /// Returns `NONE` if the partition is in the producer's ongoing transaction, and so will get a marker.
    public ErrorCode verify(String id, ProducerIdAndEpoch producer, TopicPartition partition) {
        var transaction = table.find(id);
        if (transaction == null) {
            return ErrorCode.INVALID_PRODUCER_ID_MAPPING;
        }
        var error = transaction.check(producer);
        if (error != ErrorCode.NONE) {
            return error;
        }
        if (transaction.state().isPrepared()) {
            return ErrorCode.CONCURRENT_TRANSACTIONS;
        }
        return transaction.partitions().contains(partition) ? ErrorCode.NONE : ErrorCode.TRANSACTION_ABORTABLE;
    }

    // ---- EndTxn

    /// Prepares the commit or abort of the producer's transaction. A retry gets the same result.
    public ProducerIdResult end(
            String id, ProducerIdAndEpoch producer, boolean commits, TransactionVersion version, Context context) {
        var transaction = table.find(id);
        if (transaction == null) {
            return ProducerIdResult.refused(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
        }
        var state = transaction.state();
        if (state.isPrepared()) {
            return ProducerIdResult.refused(ErrorCode.CONCURRENT_TRANSACTIONS);
        }
        var isComplete = state == TransactionState.COMPLETE_COMMIT || state == TransactionState.COMPLETE_ABORT;
        var bumps = version == TransactionVersion.V2;
        if (isComplete && (bumps ? transaction.follows(producer) : producer.equals(transaction.producer()))) {
            return endAgain(transaction, commits);
        }
        var error = transaction.check(producer);
        if (error != ErrorCode.NONE) {
            return ProducerIdResult.refused(error);
        }
        // In version 2, leaders add the partitions, so an aborting client cannot know whether its transaction began.
        if (state != TransactionState.ONGOING && (commits || !bumps)) {
            return ProducerIdResult.refused(ErrorCode.INVALID_TXN_STATE);
        }
        table.change(
                transaction,
                context.nowMs(),
                () -> transaction.prepare(
                        commits, version, context.freshProducerId(), clock.timestampMs(context.nowMs())));
        askForMarkers(transaction);
        return ProducerIdResult.of(transaction.nextProducer());
    }

    private static ProducerIdResult endAgain(TransactionMetadata transaction, boolean commits) {
        return commits == (transaction.state() == TransactionState.COMPLETE_COMMIT)
                ? ProducerIdResult.of(transaction.producer())
                : ProducerIdResult.refused(ErrorCode.INVALID_TXN_STATE);
    }

    private void askForMarkers(TransactionMetadata transaction) {
        endings.add(new TransactionEffects.Ending(
                transaction.id(), transaction.marker(), List.copyOf(transaction.partitions())));
    }

    /// Completes a transaction after all partitions of its [TransactionEffects.Ending] have committed their
    /// markers.
    public void onMarkersWritten(String id, long nowMs) {
        var transaction = table.find(id);
        if (transaction == null || !transaction.state().isPrepared()) {
            throw new InvariantViolation("markers were written for a transaction that has not asked for them");
        }
        table.change(transaction, nowMs, transaction::complete);
    }

    // ---- time

    /// Returns the transactional ids whose ongoing transactions have exceeded their timeouts.
    public List<String> timedOut(long nowMs) {
        return table.open()
                .filter(known -> known.hasTimedOut(nowMs))
                .map(TransactionMetadata::id)
                .toList();
    }

    /// Aborts a transaction from [#timedOut], unless it has ended meanwhile.
    ///
    /// @return whether the transaction was aborted
    public boolean abortTimedOut(String id, Context context) {
        var transaction = table.find(id);
        if (transaction == null || !transaction.hasTimedOut(context.nowMs())) {
            return false;
        }
        fence(transaction, context);
        return true;
    }

    /// Removes the transactional ids that have been unused for [TransactionSettings#idExpirationMs].
    public void expireIds(long nowMs) {
        table.forgetIdleSince(clock.timestampMs(nowMs) - settings.idExpirationMs());
    }

    // ---- reads

    /// Whether the id's transaction is prepared to commit or abort, but not yet complete.
    public boolean isEnding(String id) {
        var transaction = table.find(id);
        return transaction != null && transaction.state().isPrepared();
    }

    public Optional<DescribeTransactionsResponse.TransactionState> describe(String id) {
        return Optional.ofNullable(table.find(id)).map(TransactionMetadata::describe);
    }

    /// Collects [#stream] into a list.
    public List<ListTransactionsResponse.TransactionState> list(long runningForMs, long nowMs) {
        return stream(runningForMs, nowMs).toList();
    }

    /// Returns a snapshot of the transactional ids. The stream is lazy, and any thread may read it.
    ///
    /// @param runningForMs selects ids whose last transaction began longer ago than this; negative for all
    public Stream<ListTransactionsResponse.TransactionState> stream(long runningForMs, long nowMs) {
        var timestampMs = clock.timestampMs(nowMs);
        return table.all(known -> Optional.of(known)
                        .filter(_ -> runningForMs < 0 || timestampMs - known.startMs() > runningForMs)
                        .map(TransactionMetadata::listed))
                .flatMap(Optional::stream);
    }

    // ---- loading

    /// Replays one record. Must be called in log order, before [#onLoaded].
    public void replay(TransactionRecord record, long nowMs) {
        table.replay(record, nowMs);
    }

    /// Called after replay. Requests the markers of transactions that an earlier coordinator prepared.
    public void onLoaded() {
        table.open().filter(known -> known.state().isPrepared()).forEach(this::askForMarkers);
    }

    /// Releases the coordinator's memory from the budgets.
    public void close() {
        table.close();
    }
}
