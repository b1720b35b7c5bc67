package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.core.raft.LogPosition;
import io.highwater.broker.core.raft.RaftLog;
import io.highwater.broker.core.raft.VoterSet;
import io.highwater.broker.log.AppendOrigin;
import io.highwater.broker.log.AppendResult;
import io.highwater.broker.log.FetchResult;
import io.highwater.broker.log.FlushTask;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.log.epoch.LeaderEpochCache;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.record.RecordBatches;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.protocol.wire.Records;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shard;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/// The `__cluster_metadata` log as used by the quorum: an ordinary partition log, plus snapshots that replace the
/// records before its start offset.
///
/// Thread-safety: none; owned by the controller's shard.
public final class MetadataLog implements RaftLog {
    private final PartitionLog log;
    private final Snapshots snapshots;
    private final Shard shard;
    private final Background background;
    private final FlushedEnd flushedEnd;
    private final List<VotersAt> votersFound;
    private LongConsumer onTruncated = _ -> {};
    private boolean tellsVoters;
    private boolean needsSnapshot;

    public MetadataLog(OpenedMetadata opened, Shard shard, Background background) {
        this.log = opened.log();
        this.snapshots = opened.snapshots();
        this.flushedEnd = opened.flushedEnd();
        this.shard = shard;
        this.background = background;
        this.votersFound = List.copyOf(opened.folded().voters());
        this.tellsVoters = !votersFound.isEmpty();
        this.needsSnapshot = opened.needsSnapshot();
        flushedEnd.rise(log.recoveryPoint());
    }

    /// Sets the listener for truncation or replacement of the log. It receives the end of the unchanged prefix.
    public void onTruncated(LongConsumer listener) {
        onTruncated = listener;
    }

    /// Whether the log has ever contained a voter set; until then, the configured voters apply.
    boolean tellsVoters() {
        return tellsVoters;
    }

    /// Whether a snapshot is needed regardless of the log's size.
    boolean needsSnapshot() {
        return needsSnapshot;
    }

    public PartitionLog log() {
        return log;
    }

    public Snapshots snapshots() {
        return snapshots;
    }

    @Override
    public long startOffset() {
        return log.logStartOffset();
    }

    @Override
    public LogPosition end() {
        LeaderEpochCache epochs = log.epochs();
        return new LogPosition(
                log.nextOffset(), epochs.count() == 0 ? snapshot().epoch() : epochs.latestEpoch());
    }

    @Override
    public LogPosition endOf(int epoch) {
        LeaderEpochCache epochs = log.epochs();
        for (int slot = epochs.count() - 1; slot >= 0; slot--) {
            if (epochs.epochAt(slot) <= epoch) {
                long end = slot == epochs.count() - 1 ? log.nextOffset() : epochs.startOffsetAt(slot + 1);
                return new LogPosition(end, epochs.epochAt(slot));
            }
        }
        return snapshot().epoch() <= epoch ? snapshot() : new LogPosition(0, 0);
    }

    @Override
    public LogPosition snapshot() {
        return snapshots.newest();
    }

    @Override
    public List<VotersAt> voters() {
        return votersFound;
    }

    @Override
    public List<VotersAt> append(Records records) {
        ByteBuf bytes = ((BufferRecords) records).buffer();
        ByteBuf whole = bytes.slice(bytes.readerIndex(), RecordBatches.of(bytes).validBytes());
        if (!whole.isReadable()) {
            return List.of();
        }
        requireAccepted(log.append(whole, -1, AppendOrigin.REPLICATION, shard.nowMs()));
        var found = new ArrayList<VotersAt>();
        RecordBatches.of(whole).forEach(batch -> QuorumRecords.voters(batch).ifPresent(found::add));
        tellsVoters |= !found.isEmpty();
        return List.copyOf(found);
    }

    @Override
    public void appendLeaderChange(int epoch, int leaderId, VoterSet voters, List<Integer> granting) {
        append(epoch, QuorumRecords.leaderChange(leaderId, voters, granting, shard.nowMs()));
    }

    @Override
    public void appendVoters(int epoch, VoterSet voters) {
        append(epoch, QuorumRecords.voters(voters, shard.nowMs()));
        tellsVoters = true;
    }

    /// Appends a batch as the leader, and releases it.
    void append(int epoch, ByteBuf batch) {
        try {
            requireAccepted(log.append(batch, epoch, AppendOrigin.INTERNAL, shard.nowMs()));
        } finally {
            batch.release();
        }
    }

    private void requireAccepted(AppendResult result) {
        if (result.error() == ErrorCode.KAFKA_STORAGE_ERROR) {
            throw new DiskFullException("write", log.directory(), 0, new IOException(result.message()));
        }
        if (!result.isAccepted()) {
            throw new IllegalStateException("the metadata log refused records: " + result.message());
        }
    }

    /// Records a completed flush.
    void flushed(FlushTask task) {
        log.flushed(task);
        flushedEnd.rise(log.recoveryPoint());
    }

    /// Truncates the log. Blocks on the disk only if flushed records are removed, which is rare.
    @Override
    public void truncateTo(long offset) {
        flushedEnd.fall(offset);
        background.run(log.truncateTo(offset, shard.nowMs()));
        onTruncated.accept(log.nextOffset());
    }

    @Override
    public void storeSnapshot(LogPosition snapshot, long position, Records bytes) {
        snapshots.store(snapshot, position, ((BufferRecords) bytes).buffer());
    }

    /// Installs the snapshot. Blocks on the disk, because a replica that is this far behind serves no clients yet.
    @Override
    public VoterSet installSnapshot(LogPosition snapshot) {
        flushedEnd.fall(snapshot.offset());
        VoterSet voters = snapshots.install(snapshot);
        tellsVoters |= !voters.isEmpty();
        background.run(log.truncateFully(snapshot.offset(), shard.nowMs()));
        log.prepareFlush().ifPresent(flush -> {
            flush.run();
            flushed(flush);
        });
        // The snapshot need not include any of the previous records, so no prefix is unchanged.
        onTruncated.accept(0);
        return voters;
    }

    /// Reads records for a follower.
    Records read(long offset, int maxBytes) {
        return log.read(offset, maxBytes, true, log.nextOffset()) instanceof FetchResult.FetchData(Records records)
                ? records
                : BufferRecords.EMPTY;
    }

    /// Deletes the records that the snapshot replaces.
    void startAt(LogPosition snapshot) {
        needsSnapshot = false;
        log.deleteRecords(snapshot.offset());
        background.run(log.deleteOldSegments(shard.nowMs(), snapshot.offset()));
    }
}
