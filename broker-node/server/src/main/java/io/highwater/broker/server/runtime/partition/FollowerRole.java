package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.core.replication.FollowerFetch;
import io.highwater.broker.core.replication.FollowerStep;
import io.highwater.broker.core.replication.LeaderAnswer;
import io.highwater.broker.core.replication.PartitionFollower;
import io.highwater.broker.core.replication.ReplicaLog;
import io.highwater.broker.log.AppendOrigin;
import io.highwater.broker.log.AppendResult;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.RecordBatches;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The follower role of a partition for one leader epoch: appends the fetched batches to the log, byte for byte.
///
/// Thread-safety: none; owned by the partition's shard.
public final class FollowerRole implements Role {
    private static final Logger LOG = LoggerFactory.getLogger(FollowerRole.class);

    private final Partition partition;
    private final PartitionLog log;
    private final ReplicaLog view;
    private final int leaderId;
    private final PartitionFollower follower;
    private final List<Runnable> waiting = new ArrayList<>(1);
    private boolean isOver;

    FollowerRole(Partition partition, ReplicaLog view, int leaderId, PartitionFollower follower) {
        this.partition = partition;
        this.log = partition.log();
        this.view = view;
        this.leaderId = leaderId;
        this.follower = follower;
    }

    @Override
    public int leaderEpoch() {
        return follower.leaderEpoch();
    }

    @Override
    public long highWatermark() {
        return follower.highWatermark();
    }

    public int leaderId() {
        return leaderId;
    }

    public FollowerFetch next() {
        return follower.next(view);
    }

    /// Whether all records are as durable as the flush mode requires.
    public boolean isSafe() {
        return log.durableOffset() >= log.nextOffset();
    }

    /// Runs the callback when the log [#isSafe], or when this role ends.
    public void whenSafe(Runnable callback) {
        if (isOver || isSafe()) {
            callback.run();
        } else {
            waiting.add(callback);
            partition.flush();
        }
    }

    /// Called when the durable offset may have advanced.
    void durable() {
        if (!waiting.isEmpty() && isSafe()) {
            callBack();
        }
    }

    /// Ends this role, because the leader has changed or the log is closing.
    void end() {
        isOver = true;
        callBack();
    }

    private void callBack() {
        List<Runnable> callbacks = List.copyOf(waiting);
        waiting.clear();
        callbacks.forEach(Runnable::run);
    }

    /// Processes a fetch response from the leader. Throws if the disk fails.
    ///
    /// @param records the batches, of which the last may be partial
    /// @return `NONE` if the next fetch may follow immediately, otherwise the error that calls for a back-off
    public ErrorCode take(FollowerFetch asked, LeaderAnswer answer, ByteBuf records) {
        return switch (follower.on(asked, answer, view)) {
            case FollowerStep.Append _ -> append((LeaderAnswer.Records) answer, records);
            case FollowerStep.Truncate truncation -> truncate(truncation);
            case FollowerStep.StartOver(long offset) -> startOver(offset);
            case FollowerStep.Ignore _ -> ErrorCode.NONE;
            case FollowerStep.Wait(ErrorCode error) -> refused(error);
        };
    }

    private ErrorCode refused(ErrorCode error) {
        if (error == ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE
                && partition.tiering().isEnabled()) {
            partition.tiering().mayBeBehind(true);
            partition.tiering().remote().skip();
        }
        return error;
    }

    /// Advances the high watermark to `offset`: records that are in the object store are committed.
    void committed(long offset) {
        if (follower.appended(offset, log.nextOffset())) {
            partition.fetches().highWatermarkMoved();
        }
    }

    private ErrorCode append(LeaderAnswer.Records answer, ByteBuf records) {
        // A serving leader has checked the object store, so this replica need not after a failover.
        partition.tiering().mayBeBehind(false);
        ErrorCode error = ErrorCode.NONE;
        boolean rolled = false;
        int appended = 0;
        int size = RecordBatches.of(records).validBytes();
        int position = records.readerIndex();
        int end = position + size;
        while (position < end && error == ErrorCode.NONE) {
            int length = fitting(records, position, end);
            AppendResult result = log.append(
                    records.slice(position, length),
                    leaderEpoch(),
                    AppendOrigin.REPLICATION,
                    partition.shard().nowMs());
            rolled |= result.rolled();
            error = result.error();
            position += length;
            appended += result.isAccepted() ? length : 0;
            if (error != ErrorCode.NONE) {
                LOG.atWarn()
                        .addKeyValue("partition", partition.id())
                        .addKeyValue("error", result.message())
                        .log("what the leader sent could not be appended; it is fetched again");
            }
        }
        if (follower.appended(answer.highWatermark(), log.nextOffset())) {
            partition.fetches().highWatermarkMoved();
        }
        log.deleteRecords(Math.min(answer.logStartOffset(), follower.highWatermark()));
        if (size > 0) {
            partition.appended(appended, rolled);
        }
        return error;
    }

    /// Returns the size of the leading batches that fit into one segment; a fetch response may be larger.
    private int fitting(ByteBuf records, int from, int end) {
        int limit = log.config().segmentBytes();
        if (end - from <= limit) {
            return end - from;
        }
        int position = from + new RecordBatch(records, from).sizeInBytes();
        while (position < end) {
            int next = position + new RecordBatch(records, position).sizeInBytes();
            if (next - from > limit) {
                break;
            }
            position = next;
        }
        return position - from;
    }

    private ErrorCode truncate(FollowerStep.Truncate truncation) {
        boolean isLoss = truncation.lostFrom() < truncation.lostTo();
        (isLoss ? LOG.atError() : LOG.atInfo())
                .addKeyValue("partition", partition.id())
                .addKeyValue("epoch", leaderEpoch())
                .addKeyValue("offset", truncation.offset())
                .log(
                        isLoss
                                ? "an unclean election gave up acknowledged records; dropped what the leader lacks"
                                : "dropped records that were never acknowledged");
        if (isLoss) {
            partition.lost(truncation.lostTo() - truncation.lostFrom());
        }
        partition
                .maintenance()
                .deleteLater(
                        log.truncateTo(truncation.offset(), partition.shard().nowMs()));
        follower.truncated(log.nextOffset());
        partition.listeners().checkpointDue();
        return ErrorCode.NONE;
    }

    private ErrorCode startOver(long offset) {
        LOG.atInfo()
                .addKeyValue("partition", partition.id())
                .addKeyValue("offset", offset)
                .log("the leader's log start offset is beyond this replica's log end offset; restarting the log there");
        partition
                .maintenance()
                .deleteLater(log.truncateFully(offset, partition.shard().nowMs()));
        partition.listeners().checkpointDue();
        return ErrorCode.NONE;
    }
}
