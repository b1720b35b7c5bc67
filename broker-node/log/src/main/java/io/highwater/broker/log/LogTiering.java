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
    /// A range ends after so many aborts, because they are held in memory for its upload and for its readers.
    private static final int MAX_ABORTED = 10_000;

    /// The file that holds the blocks of the next auxiliary state.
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

    /// Whether the batch at `offset` lies in a segment that is closed, flushed, and wholly before `stableOffset`.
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

    /// Bytes on the disk from the batch at `offset` on.
    public long bytesFrom(long offset) {
        return segments.find(offset)
                .map(found ->
                        bytes(found.slot(), segments.count()) - found.batch().position())
                .orElse(0L);
    }

    /// Bytes of the closed segments that reach beyond `offset`. It reads no file.
    public long closedBytesFrom(long offset) {
        return bytes(segments.floor(offset), segments.count() - 1);
    }

    private long bytes(int fromSlot, int endSlot) {
        return IntStream.range(fromSlot, endSlot)
                .mapToLong(slot -> segments.get(slot).size())
                .sum();
    }

    /// The beginning of the first segment that local retention keeps, or that is active or reaches beyond `limit`.
    public long retainedFrom(long limit, long nowMs) {
        return segments.get(Math.min(expired(limit, nowMs), segments.count() - 1))
                .baseOffset();
    }

    /// Closes the active segment if local retention does not keep it. A quiet log would never upload it otherwise.
    ///
    /// @return whether it did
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

    /// @param offset at most the last stable offset
    public RemoteLogAuxState auxState(long offset) {
        return RemoteLogAuxState.before(offset, log.epochs(), writer.producers());
    }

    /// Whether the first segment has the file of an auxiliary state, sound or not.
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

    /// Sets blocks aside for [#save], so that segments can leave a disk that another program has filled. Not while
    /// [#save] runs.
    ///
    /// @throws DiskFullException when there is no room for them now
    public void preallocateAuxState() {
        var wanted = (1 + writer.producers().count() / PRODUCERS_PER_BLOCK) * Disk.BLOCK_BYTES;
        var size = (int) Math.max(0, log.disk().size(spare()));
        if (size < wanted) {
            try (var file = log.disk().open(spare())) {
                file.write(Unpooled.wrappedBuffer(new byte[wanted - size]), size);
            }
        }
    }

    /// Must precede [#beginAt], or be undone by [#discard]. Blocking; any thread.
    ///
    /// @throws DiskFullException when there is no room, and too little was preallocated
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

    /// Drops the segments before the offset of the auxiliary state. A log that does not reach so far goes on there.
    ///
    /// @param startOffset from where the store has the records
    /// @return what is to be deleted later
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
