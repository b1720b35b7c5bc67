package io.highwater.broker.log;

import io.highwater.broker.log.cleanup.Retention;
import io.highwater.broker.log.index.AbortedTransaction;
import io.highwater.broker.log.producer.RemoteLogAuxState;
import io.highwater.broker.log.segment.CorruptBatchException;
import io.highwater.broker.log.segment.LogSegments;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import io.netty.buffer.Unpooled;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/// The local side of tiered storage: selects ranges to upload and deletes uploaded segments. Never accesses the store.
///
/// Thread-safety: none, except for [#save]; owned by the log's shard.
public final class LogTiering {
    /// The maximum number of aborted transactions per range. They are held in memory for uploads and reads.
    private static final int MAX_ABORTED = 10_000;

    /// The file that reserves disk blocks for the next auxiliary state.
    private static final String SPARE = ".highwater_spare";

    private static final int PRODUCERS_PER_BLOCK = 16;

    private final LocalLog log;
    private final LogSegments segments;
    private final LogReader reader;
    private final LogWriter writer;
    private final FailStop failStop;

    LogTiering(LocalLog log, LogReader reader, LogWriter writer, FailStop failStop) {
        this.log = log;
        this.segments = log.segments();
        this.reader = reader;
        this.writer = writer;
        this.failStop = failStop;
    }

    /// Returns the base offset of the active segment.
    public long closedEnd() {
        return segments.active().baseOffset();
    }

    /// Whether the batch at `offset` is in a segment that is closed, flushed, and entirely before `stableOffset`.
    public boolean canUpload(long offset, long stableOffset) {
        var limit =
                Math.min(closedEnd(), Math.min(stableOffset, log.durability().recoveryPoint()));
        return offset < limit
                && segments.find(offset)
                        .filter(found -> endOf(found.slot()) <= limit)
                        .isPresent();
    }

    /// Returns the range from an offset that passes [#canUpload] to the end of its segment. Replicas roll at
    /// different offsets, so a new leader may start in the middle of a segment.
    ///
    /// @throws CorruptBatchException if the segment is known to be corrupt
    public SegmentRange range(long offset) {
        var found = segments.find(offset).orElseThrow();
        var segment = found.segment();
        var markers = new ArrayList<AbortedTransaction>();
        var isWhole = segment.transactionIndex()
                .visitFrom(offset, entry -> markers.add(entry) && markers.size() < MAX_ABORTED);
        var end = isWhole ? endOf(found.slot()) : markers.getLast().lastOffset() + 1;
        var aborted = reader.abortedTransactions(offset, end);
        var position = found.batch().position();
        var size = (isWhole ? segment.size() : segment.endBefore(end)) - position;
        var records = segment.batches().slice(position, size);
        if (records.sizeInBytes() < size) {
            records.release();
            throw new CorruptBatchException(
                    segment.batches().path(), (long) position + records.sizeInBytes(), "it waits for its repair");
        }
        return new SegmentRange(
                offset, end, log.epochs().epochOf(end - 1), segment.lastAppendMs(), records, aborted, auxState(end));
    }

    /// Returns the size of the local log from the batch at `offset` to the end.
    public long bytesFrom(long offset) {
        return segments.find(offset)
                .map(found ->
                        bytes(found.slot(), segments.count()) - found.batch().position())
                .orElse(0L);
    }

    /// Returns the size of the closed segments that extend beyond `offset`, without reading any file.
    public long closedBytesFrom(long offset) {
        return bytes(segments.floor(offset), segments.count() - 1);
    }

    private long bytes(int fromSlot, int endSlot) {
        return IntStream.range(fromSlot, endSlot)
                .mapToLong(slot -> segments.get(slot).size())
                .sum();
    }

    /// Returns the base offset of the first segment that is within local retention, is active, or ends after
    /// `limit`.
    public long retainedFrom(long limit, long nowMs) {
        return segments.get(Math.min(expired(limit, nowMs), segments.count() - 1))
                .baseOffset();
    }

    /// Rolls the active segment if it exceeds local retention. An idle log would otherwise never upload it.
    ///
    /// @return whether the segment was rolled
    public boolean rollIfExpired(long nowMs) {
        var isExpired = expired(log.nextOffset(), nowMs) == segments.count();
        if (isExpired) {
            failStop.requireNoFault();
            writer.roll(nowMs);
        }
        return isExpired;
    }

    private int expired(long limit, long nowMs) {
        var config = log.config().tiering();
        return new Retention(config.localRetentionMs(), config.localRetentionBytes(), log.startOffset(), limit)
                .expired(segments, log.nextOffset(), nowMs);
    }

    private long endOf(int slot) {
        return segments.endOf(slot, log.nextOffset());
    }

    /// @param offset the offset that the state describes, at most the last stable offset
    public RemoteLogAuxState auxState(long offset) {
        return RemoteLogAuxState.before(offset, log.epochs(), writer.producers());
    }

    /// Whether the first segment has an auxiliary state file, valid or not.
    public boolean hasAuxState() {
        return log.disk()
                .exists(RemoteLogAuxState.file(log.directory(), segments.first().baseOffset()));
    }

    /// Returns the first segment's [RemoteLogAuxState#manifestRevision], or [Long#MAX_VALUE] if it is unknown.
    public long manifestRevision() {
        return RemoteLogAuxState.read(
                        log.disk(), log.directory(), segments.first().baseOffset())
                .map(RemoteLogAuxState::manifestRevision)
                .orElse(OptionalLong.empty())
                .orElse(Long.MAX_VALUE);
    }

    /// Reserves disk blocks for [#save], so that segments can be deleted even after another program has filled the
    /// disk. Must not run concurrently with [#save].
    ///
    /// @throws DiskFullException if the disk is already full
    public void preallocateAuxState() {
        var wanted = (1 + writer.producers().count() / PRODUCERS_PER_BLOCK) * Disk.BLOCK_BYTES;
        var size = (int) Math.max(0, log.disk().size(spare()));
        if (size < wanted) {
            try (var file = log.disk().open(spare())) {
                file.write(Unpooled.wrappedBuffer(new byte[wanted - size]), size);
            }
        }
    }

    /// Writes the auxiliary state file. Must be followed by [#beginAt] or [#discard]. Blocking; any thread.
    ///
    /// @throws DiskFullException if the disk is full and too little space was preallocated
    public void save(RemoteLogAuxState auxState) {
        var disk = log.disk();
        var file = RemoteLogAuxState.file(log.directory(), auxState.offset());
        var content = auxState.toBytes();
        try {
            disk.replace(file, content);
        } catch (DiskFullException e) {
            if (disk.size(spare()) < content.length) {
                throw e;
            }
            try (var spare = disk.open(spare())) {
                spare.write(Unpooled.wrappedBuffer(content), 0);
                spare.truncate(content.length);
                spare.force();
            }
            disk.move(spare(), file);
            disk.forceDirectory(log.directory());
        }
    }

    private Path spare() {
        return log.directory().resolve(SPARE);
    }

    public void discard(RemoteLogAuxState saved) {
        log.disk().delete(RemoteLogAuxState.file(log.directory(), saved.offset()));
    }

    /// Removes the segments before the auxiliary state's offset. A log that ends earlier restarts at that offset.
    ///
    /// @param startOffset the first offset in the object store
    /// @return the task that deletes the removed files
    public DeletionTask beginAt(RemoteLogAuxState saved, long startOffset, long nowMs) {
        return failStop.guard(() -> {
            if (saved.offset() > log.nextOffset()) {
                var deletion = log.restartBehind(saved, startOffset, nowMs);
                writer.restarted(saved.producers());
                return deletion;
            }
            var slot = segments.floor(saved.offset());
            if (segments.get(slot).baseOffset() == saved.offset()) {
                return log.dropOldest(slot);
            }
            // The log has changed while the file was written.
            discard(saved);
            return log.dropOldest(0);
        });
    }
}
