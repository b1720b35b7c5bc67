package io.highwater.broker.log;

import static io.highwater.broker.log.AppendResult.refused;

import io.highwater.broker.log.producer.ProducerReplay;
import io.highwater.broker.log.producer.ProducerRestoration;
import io.highwater.broker.log.producer.ProducerSnapshots;
import io.highwater.broker.log.producer.ProducerStateManager;
import io.highwater.broker.log.segment.CorruptBatchException;
import io.highwater.broker.log.segment.LogSegment;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.record.BatchValidation;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.TimestampType;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/// Appends to one log: validates batches, assigns offsets, rolls segments, and maintains the producer state.
///
/// Thread-safety: none; owned by the log's shard.
final class LogWriter {
    private final TopicPartition partition;
    private final LocalLog log;
    private final ProducerSnapshots snapshots;
    private ProducerStateManager producers;
    private ProducerReplay replay;

    LogWriter(TopicPartition partition, LocalLog log, ProducerSnapshots snapshots, ProducerStateManager producers) {
        this.partition = partition;
        this.log = log;
        this.snapshots = snapshots;
        this.producers = producers;
        this.replay = new ProducerReplay(producers);
    }

    /// Implements [PartitionLog#append].
    AppendResult append(ByteBuf batches, int leaderEpoch, AppendOrigin origin, long nowMs) {
        return switch (origin) {
            case CLIENT -> appendProduced(batches, leaderEpoch, nowMs);
            case ADMITTED -> appendAdmitted(batches, leaderEpoch, nowMs);
            case INTERNAL -> appendAssigned(batches, leaderEpoch, nowMs);
            case REPLICATION -> appendReplicated(batches, nowMs);
        };
    }

    private AppendResult appendProduced(ByteBuf batches, int leaderEpoch, long nowMs) {
        var verdict = LogValidator.admit(batches, log.config(), nowMs);
        try {
            return appendJudged(verdict, leaderEpoch, nowMs);
        } finally {
            LogValidator.release(verdict, batches);
        }
    }

    private AppendResult appendJudged(BatchValidation verdict, int leaderEpoch, long nowMs) {
        return switch (verdict) {
            case BatchValidation.Invalid(var error, var message, var records) -> refused(error, message, records);
            case BatchValidation.TooLarge _ ->
                throw new IllegalStateException("LogValidator.admit must turn TooLarge into Invalid");
            case BatchValidation.Valid(var batch) -> appendAdmitted(batch.slice(), leaderEpoch, nowMs);
        };
    }

    private AppendResult appendAdmitted(ByteBuf batches, int leaderEpoch, long nowMs) {
        var earlier = checkSequence(new RecordBatch(batches, batches.readerIndex()));
        return earlier == null ? appendAssigned(batches, leaderEpoch, nowMs) : earlier;
    }

    /// Returns the result for a duplicate or rejected batch, or null in the usual case that it can be appended.
    private @Nullable AppendResult checkSequence(RecordBatch batch) {
        if (!batch.hasProducerId()) {
            return null;
        }
        var id = batch.producerId();
        var epoch = batch.producerEpoch();
        return switch (producers.check(id, epoch, batch.baseSequence(), batch.lastSequence())) {
            case NEXT ->
                leavesItsTransaction(batch)
                        ? refused(
                                ErrorCode.INVALID_TXN_STATE,
                                "Producer %s has an open transaction in %s, and this batch is not part of it"
                                        .formatted(id, partition))
                        : null;
            case DUPLICATE -> duplicate(batch);
            case OUT_OF_ORDER ->
                refused(
                        ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
                        "Producer %s with epoch %s sent sequence %s, which does not follow what it sent before to %s"
                                .formatted(id, epoch, batch.baseSequence(), partition));
            case FENCED ->
                refused(
                        ErrorCode.INVALID_PRODUCER_EPOCH,
                        "Producer %s has an epoch newer than %s in %s".formatted(id, epoch, partition));
        };
    }

    private boolean leavesItsTransaction(RecordBatch batch) {
        var state = batch.isTransactional() ? null : producers.find(batch.producerId());
        return state != null && state.hasOpenTransaction();
    }

    private AppendResult duplicate(RecordBatch batch) {
        var original = producers
                .duplicateOf(batch.producerId(), batch.producerEpoch(), batch.baseSequence(), batch.lastSequence())
                .orElseThrow();
        var appendTime = log.config().timestampType() == TimestampType.LOG_APPEND_TIME ? original.timestampMs() : -1;
        return AppendResult.duplicate(original.baseOffset(), original.lastOffset(), appendTime);
    }

    /// Assigns offsets and the leader epoch, and appends. Epochs never decrease within a log, and recovery
    /// truncates where they do. A log from another cluster may have a newer epoch than its leader here, which is
    /// then used.
    private AppendResult appendAssigned(ByteBuf batches, int leaderEpoch, long nowMs) {
        var epoch = Math.max(leaderEpoch, log.epochs().latestEpoch());
        var appendTime = log.config().timestampType() == TimestampType.LOG_APPEND_TIME;
        var offset = log.nextOffset();
        var position = batches.readerIndex();
        while (position < batches.writerIndex()) {
            var batch = new RecordBatch(batches, position);
            batch.setBaseOffset(offset);
            batch.setLeaderEpoch(epoch);
            if (appendTime && !batch.isControl()) {
                batch.setLogAppendTime(nowMs);
            }
            offset = batch.nextOffset();
            position += batch.sizeInBytes();
        }
        return store(batches, log.nextOffset(), offset - 1, appendTime ? nowMs : -1, nowMs);
    }

    private AppendResult appendReplicated(ByteBuf batches, long nowMs) {
        if (!batches.isReadable()) {
            return refused(ErrorCode.INVALID_RECORD, "There is no record batch");
        }
        var expected = log.nextOffset();
        var position = batches.readerIndex();
        while (position < batches.writerIndex()) {
            var batch = new RecordBatch(batches, position);
            if (batch.baseOffset() < expected || !batch.isValidCrc()) {
                return refused(
                        batch.baseOffset() < expected ? ErrorCode.OFFSET_OUT_OF_RANGE : ErrorCode.CORRUPT_MESSAGE,
                        "The leader sent %s, but offset %s with a valid checksum is next in %s"
                                .formatted(batch, expected, partition));
            }
            expected = batch.nextOffset();
            position += batch.sizeInBytes();
        }
        var baseOffset = new RecordBatch(batches, batches.readerIndex()).baseOffset();
        return store(batches, baseOffset, expected - 1, -1, nowMs);
    }

    private AppendResult store(ByteBuf batches, long baseOffset, long lastOffset, long appendTimeMs, long nowMs) {
        var size = batches.readableBytes();
        var segmentBytes = log.config().segmentBytes();
        if (size > segmentBytes) {
            return refused(
                    ErrorCode.RECORD_LIST_TOO_LARGE,
                    "%s bytes do not fit into a segment of %s bytes".formatted(size, segmentBytes));
        }
        try {
            var rolled = rollIfNeeded(batches, baseOffset, lastOffset, nowMs);
            write(batches, nowMs);
            return AppendResult.appended(baseOffset, lastOffset, appendTimeMs, rolled);
        } catch (DiskFullException e) {
            return refused(ErrorCode.KAFKA_STORAGE_ERROR, "The disk is full: " + e.getMessage());
        } catch (CorruptBatchException e) {
            return refused(ErrorCode.KAFKA_STORAGE_ERROR, "The end of the log is damaged: " + e.getMessage());
        }
    }

    private void write(ByteBuf batches, long nowMs) {
        var active = log.segments().active();
        var filePosition = active.size() - batches.readerIndex();
        active.append(batches, log.config().indexIntervalBytes(), nowMs);
        var index = batches.readerIndex();
        while (index < batches.writerIndex()) {
            var batch = new RecordBatch(batches, index);
            log.appended(batch, filePosition + index);
            replay.note(batch, nowMs).ifPresent(ended -> ended.indexIn(active));
            index += batch.sizeInBytes();
        }
    }

    private boolean rollIfNeeded(ByteBuf batches, long baseOffset, long lastOffset, long nowMs) {
        var active = log.segments().active();
        var isDue = active.size() > 0 && mustRoll(active, batches, lastOffset, nowMs);
        if (isDue) {
            roll(nowMs);
        }
        if (!log.segments().active().canHold(lastOffset)) {
            log.moveEmptyActive(baseOffset, nowMs);
        }
        return isDue;
    }

    private boolean mustRoll(LogSegment active, ByteBuf batches, long lastOffset, long nowMs) {
        var config = log.config();
        var timestamp = new RecordBatch(batches, batches.readerIndex()).maxTimestamp();
        return active.isFull(lastOffset, batches.readableBytes(), config.segmentBytes())
                || active.ageMs(nowMs, timestamp) > config.rollMs();
    }

    /// Rolls a new segment, and takes a producer snapshot at its base offset.
    void roll(long nowMs) {
        log.roll(nowMs);
        takeSnapshot();
    }

    /// Writes a producer snapshot at the log end offset, unless one exists.
    void takeSnapshot() {
        if (snapshots.contains(log.nextOffset())) {
            return;
        }
        // No fsync: if a power loss tears the file, recovery detects that by its checksum and uses an older snapshot.
        log.durability().namesChanged();
        try {
            snapshots.take(producers, log.nextOffset());
        } catch (DiskFullException _) {
            // Recovery uses an older snapshot and replays more of the log, which snapshotBefore retains.
        }
    }

    /// Ensures that a producer snapshot covers the records before `offset`, which are about to be deleted.
    ///
    /// @return the offset up to which records may be deleted; less than `offset` if the disk is too full for a
    ///     snapshot
    long snapshotBefore(long offset) {
        if (snapshots.newestOffset() < offset) {
            takeSnapshot();
        }
        return producers.count() == 0 ? offset : Math.min(offset, snapshots.newestOffset());
    }

    /// Rolls the producer state back to the log end offset after a truncation.
    void truncated() {
        var end = log.nextOffset();
        // A leader change usually truncates only a few batches, which needs no replay of the segment.
        if (producers.truncateTo(end)) {
            snapshots.deleteAfter(end);
            return;
        }
        know(new ProducerRestoration(snapshots, log.segments())
                .upTo(end, log.localStartOffset())
                .producers());
    }

    /// Deletes all snapshots and replaces the producer state after the log was emptied.
    void restarted(ProducerStateManager known) {
        snapshots.deleteAfter(-1);
        know(known);
    }

    private void know(ProducerStateManager known) {
        producers = known;
        replay = new ProducerReplay(known);
    }

    ProducerStateManager producers() {
        return producers;
    }

    ProducerSnapshots snapshots() {
        return snapshots;
    }
}
