package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.core.replication.ReplicaLog;
import io.highwater.broker.core.replication.ReplicationEvent;
import io.highwater.broker.log.FetchResult;
import io.highwater.broker.log.OffsetAndTimestamp;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.log.epoch.EpochEnd;
import io.highwater.broker.log.index.AbortedTransaction;
import io.highwater.broker.log.segment.CorruptBatchException;
import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.protocol.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves reads of a partition for consumers, followers and the node itself.
///
/// Thread-safety: none; owned by the partition's shard.
public final class PartitionReader {
    /// A `maxBytes` value that requests only the offsets. Any other value returns at least one batch.
    public static final int NO_RECORDS = -1;

    private static final Logger LOG = LoggerFactory.getLogger(PartitionReader.class);

    private final Partition partition;
    private final PartitionLog log;
    private final LogEpochs epochs;

    PartitionReader(Partition partition, LogEpochs epochs) {
        this.partition = partition;
        this.log = partition.log();
        this.epochs = epochs;
    }

    // --- checks

    /// Returns the error, or `NONE`, for a request that any replica may serve.
    ///
    /// @param knownLeaderEpoch the client's current leader epoch; -1 if it sent none
    public ErrorCode check(int knownLeaderEpoch) {
        if (partition.isOffline()) {
            return ErrorCode.KAFKA_STORAGE_ERROR;
        }
        if (partition.isClosing() || partition.tiering().awaitsStore()) {
            return ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        int leaderEpoch = partition.leaderEpoch();
        if (knownLeaderEpoch < 0 || knownLeaderEpoch == leaderEpoch) {
            return ErrorCode.NONE;
        }
        return knownLeaderEpoch < leaderEpoch ? ErrorCode.FENCED_LEADER_EPOCH : ErrorCode.UNKNOWN_LEADER_EPOCH;
    }

    /// Runs [#check], and also requires that this node is the leader.
    public ErrorCode checkLeader(int knownLeaderEpoch) {
        ErrorCode error = check(knownLeaderEpoch);
        return error == ErrorCode.NONE && !partition.isLeader() ? ErrorCode.NOT_LEADER_OR_FOLLOWER : error;
    }

    // --- records

    /// Reads from the batch that contains `offset`, up to the high watermark.
    ///
    /// @param committedOnly whether to stop at the last stable offset, and list the aborted transactions
    /// @param lastFetchedEpoch the epoch of the record before `offset`; -1 if the client sent none
    public ReadOutcome read(long offset, int maxBytes, boolean committedOnly, int lastFetchedEpoch) {
        if (lastFetchedEpoch >= 0) {
            Optional<ReplicaLog.EpochEnd> divergence = epochs.divergence(offset, lastFetchedEpoch);
            if (divergence.isPresent()) {
                return diverging(divergence.get());
            }
        }
        if (offset > log.nextOffset() && !partition.isLeader()) {
            // Not out of range: a consumer that is only ahead of this replica must not assume data loss.
            return ReadOutcome.failed(ErrorCode.OFFSET_NOT_AVAILABLE);
        }
        if (offset == log.localStartOffset() && partition.tiering().hasColdRecords()) {
            try {
                partition.tiering().remote().reached(offset);
            } catch (DirectoryFaultException e) {
                return ReadOutcome.failed(unreadable(e));
            }
        }
        return read(offset, maxBytes, committedOnly ? stableOffset() : partition.highWatermark(), committedOnly);
    }

    private ReadOutcome diverging(ReplicaLog.EpochEnd end) {
        return new ReadOutcome(
                ErrorCode.NONE,
                partition.highWatermark(),
                stableOffset(),
                log.logStartOffset(),
                List.of(),
                Optional.empty(),
                Optional.of(new ReadOutcome.Divergence(end.epoch(), end.endOffset())));
    }

    private ReadOutcome read(long offset, int maxBytes, long upper, boolean withAborted) {
        try {
            if (partition.tiering().isCold(offset)) {
                return readCold(offset, maxBytes, upper, withAborted);
            }
            return switch (log.read(offset, maxBytes, true, maxBytes == NO_RECORDS ? offset : upper)) {
                case FetchResult.OffsetOutOfRange range -> ReadOutcome.outOfRange(range.logStartOffset());
                case FetchResult.FetchData(var records) ->
                    found(
                            withAborted ? log.abortedTransactionsIn(offset, records.sizeInBytes(), upper) : List.of(),
                            records instanceof FileRecords slice ? Optional.of(slice) : Optional.empty());
            };
        } catch (DirectoryFaultException | CorruptBatchException e) {
            return ReadOutcome.failed(unreadable(e));
        }
    }

    private ReadOutcome readCold(long offset, int maxBytes, long upper, boolean withAborted) {
        if (maxBytes == NO_RECORDS || offset >= upper) {
            return found(List.of(), Optional.empty());
        }
        return switch (partition.tiering().remote().read(offset, maxBytes, upper)) {
            case RemoteTier.Read.Found(var records, var aborted) ->
                found(withAborted ? aborted : List.of(), Optional.of(records));
            case RemoteTier.Read.Hole(long nextOffset) -> read(nextOffset, maxBytes, upper, withAborted);
            case RemoteTier.Read.Pending _ -> found(List.of(), Optional.empty());
            case RemoteTier.Read.Failed(ErrorCode error) -> ReadOutcome.failed(error);
        };
    }

    private ReadOutcome found(List<AbortedTransaction> aborted, Optional<FileRecords> records) {
        return new ReadOutcome(
                ErrorCode.NONE,
                partition.highWatermark(),
                stableOffset(),
                log.logStartOffset(),
                aborted,
                records,
                Optional.empty());
    }

    /// Reads for internal use, up to the log end offset.
    public Optional<FileRecords> readLocal(long offset, int maxBytes) {
        return log.read(offset, maxBytes, true, Long.MAX_VALUE) instanceof FetchResult.FetchData(FileRecords records)
                ? Optional.of(records)
                : Optional.empty();
    }

    /// A follower's fetch.
    ///
    /// @param brokerEpoch the epoch of the follower's registration
    /// @param offset the follower's log end offset
    /// @param lastEpoch the leader epoch of its last record; -1 if it has none
    public record ReplicaFetch(
            int replica, long brokerEpoch, int leaderEpoch, long offset, int lastEpoch, long logStartOffset) {}

    /// Reads for a follower, up to the log end offset.
    ///
    /// @param isNew whether this is the fetch's first read, which acknowledges the records before its offset
    public ReadOutcome read(ReplicaFetch fetch, int maxBytes, boolean isNew) {
        ErrorCode error = checkLeader(fetch.leaderEpoch());
        if (error != ErrorCode.NONE) {
            return ReadOutcome.failed(error);
        }
        Optional<ReplicaLog.EpochEnd> divergence = epochs.divergence(fetch.offset(), fetch.lastEpoch());
        if (divergence.isPresent()) {
            return diverging(divergence.get());
        }
        if (fetch.offset() < log.logStartOffset() || fetch.offset() > log.nextOffset()) {
            return ReadOutcome.outOfRange(log.logStartOffset());
        }
        if (takesFromStore(fetch)) {
            // Until this leader has claimed the manifest, the store may have one from before a restore.
            return ReadOutcome.failed(
                    partition.tiering().remote().endOffset().isPresent()
                            ? ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE
                            : ErrorCode.OFFSET_NOT_AVAILABLE);
        }
        if (isNew) {
            ErrorCode refusal = acknowledge(fetch);
            if (refusal != ErrorCode.NONE) {
                return ReadOutcome.failed(refusal);
            }
        }
        return read(fetch.offset(), maxBytes, log.nextOffset(), false);
    }

    private boolean takesFromStore(ReplicaFetch fetch) {
        PartitionTiering tiering = partition.tiering();
        return tiering.isCold(fetch.offset())
                || (fetch.lastEpoch() < 0
                        && tiering.isEnabled()
                        && tiering.remote().spares(fetch.offset()));
    }

    private ErrorCode acknowledge(ReplicaFetch fetch) {
        var event = new ReplicationEvent.Fetched(
                fetch.replica(),
                fetch.brokerEpoch(),
                fetch.leaderEpoch(),
                fetch.offset(),
                partition.shard().monotonicMs());
        return partition
                .leading()
                .map(leading -> leading.fetched(event, fetch.logStartOffset()))
                .orElse(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    /// Handles a failed read, and returns the error for the client. A corrupt batch fails only the fetches that
    /// include it; a disk failure takes the partition offline.
    public ErrorCode unreadable(RuntimeException cause) {
        if (cause instanceof DiskFullException) {
            return ErrorCode.KAFKA_STORAGE_ERROR;
        }
        if (cause instanceof CorruptBatchException) {
            LOG.atError()
                    .addKeyValue("partition", partition.id())
                    .setCause(cause)
                    .log("a batch on the disk is damaged");
            partition.listeners().damaged();
            return ErrorCode.CORRUPT_MESSAGE;
        }
        partition.fault(cause);
        return ErrorCode.KAFKA_STORAGE_ERROR;
    }

    /// Returns the unfenced followers that have reached `offset`, most advanced first; empty unless this node
    /// leads.
    public List<Integer> followersWith(long offset) {
        return partition
                .leading()
                .map(leading -> leading.rules().followersWith(offset))
                .orElse(List.of());
    }

    // --- offsets

    /// Returns the last stable offset, at which `read_committed` consumers stop because of an open transaction.
    public long stableOffset() {
        return log.lastStableOffset(partition.highWatermark());
    }

    /// Returns the offset up to which consumers may currently read.
    ///
    /// @param committedOnly whether the isolation level is `read_committed`
    public long end(boolean committedOnly) {
        return committedOnly ? stableOffset() : partition.highWatermark();
    }

    /// Whether [#end] may still be below an end offset that an earlier leader returned to consumers.
    public boolean mayEndLater() {
        return partition
                .leading()
                .filter(leading -> !leading.rules().hasReachedItsEpoch())
                .isPresent();
    }

    /// Searches like [#offsetForTimestamp], in both the local and the remote tier. Completes on this shard.
    public CompletionStage<Lookup> lookUp(long timestamp) {
        return lookUp(() -> offsetForTimestamp(timestamp), (remote, _) -> remote.offsetForTimestamp(timestamp));
    }

    /// Searches like [#offsetOfMaxTimestamp], in both the local and the remote tier. Completes on this shard.
    public CompletionStage<Lookup> lookUpMaxTimestamp() {
        return lookUp(
                this::offsetOfMaxTimestamp,
                (remote, local) -> remote.offsetOfMaxTimestamp(
                        local.map(OffsetAndTimestamp::timestamp).orElse(0L)));
    }

    /// Searches the local log first, because its segments may be deleted while the object store is queried.
    private CompletionStage<Lookup> lookUp(
            Supplier<Optional<OffsetAndTimestamp>> onDisk,
            BiFunction<RemoteTier, Optional<OffsetAndTimestamp>, CompletionStage<Lookup>> inStore) {
        try {
            Optional<OffsetAndTimestamp> local = onDisk.get();
            return partition.tiering().hasColdRecords()
                    ? inStore.apply(partition.tiering().remote(), local).thenApply(remote -> remote.or(local))
                    : CompletableFuture.completedFuture(Lookup.of(local));
        } catch (DirectoryFaultException | CorruptBatchException e) {
            return CompletableFuture.completedFuture(Lookup.failed(unreadable(e)));
        }
    }

    /// Returns the first local record at or after the timestamp, even if consumers cannot read it yet.
    public Optional<OffsetAndTimestamp> offsetForTimestamp(long timestamp) {
        return log.offsetForTimestamp(timestamp);
    }

    /// Returns the first local record with the largest timestamp, even if consumers cannot read it yet.
    public Optional<OffsetAndTimestamp> offsetOfMaxTimestamp() {
        return log.offsetOfMaxTimestamp();
    }

    /// Returns the current leader epoch on a leader, otherwise the epoch of the last record; -1 if there is none.
    public int latestEpoch() {
        return partition.isLeader() ? partition.leaderEpoch() : log.epochs().latestEpoch();
    }

    /// Returns the epoch at the log start offset; [#latestEpoch] if the log is empty.
    public int earliestEpoch() {
        return epochOf(log.logStartOffset());
    }

    /// Returns the epoch of the record at `offset`; [#latestEpoch] at the log end offset.
    public int epochOf(long offset) {
        return offset == log.nextOffset() ? latestEpoch() : log.epochs().epochOf(offset);
    }

    /// Returns the end offset of `epoch`. This leader's epoch ends at the log end, even if it has no records yet,
    /// unless the log comes from another cluster and contains newer epochs.
    public EpochEnd endOffsetFor(int epoch) {
        return epoch == partition.leaderEpoch()
                        && partition.isLeader()
                        && epoch >= log.epochs().latestEpoch()
                ? new EpochEnd(epoch, log.nextOffset())
                : log.endOffsetFor(epoch);
    }
}
