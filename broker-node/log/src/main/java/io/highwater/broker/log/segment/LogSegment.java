package io.highwater.broker.log.segment;

import static io.highwater.broker.log.index.TimeIndex.NO_TIMESTAMP;

import io.highwater.broker.log.index.TransactionIndex;
import io.highwater.broker.log.segment.BatchScanner.Damage;
import io.highwater.broker.log.segment.BatchScanner.Step;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// One segment of a log: a file of batches and its indexes.
///
/// Only the active segment accepts appends; all others are sealed, with their indexes trimmed to size. Files are opened
/// and indexes are read on first use, so a sealed segment without readers holds no resources.
///
/// Sections: creation, append, lookup, recovery, lifecycle, accessors.
///
/// Thread-safety: none; owned by the log's shard. Other threads may use the [FileRecords] that it returns.
public final class LogSegment implements AutoCloseable {
    private final Disk disk;
    private final SegmentPaths paths;
    private final BatchFile batches;
    private final SegmentIndexes indexes;
    private final TransactionIndex transactionIndex;
    private final long createdMs;
    private long lastAppendMs;
    private long firstTimestamp = NO_TIMESTAMP;
    private boolean firstTimestampKnown;

    private LogSegment(Disk disk, SegmentPaths paths, SegmentFiles files, int maxIndexBytes) {
        this.disk = disk;
        this.paths = paths;
        this.batches = new BatchFile(disk, paths.of(SegmentNames.LOG), files.logSize());
        this.indexes = new SegmentIndexes(disk, paths, files, maxIndexBytes, batches);
        this.transactionIndex = new TransactionIndex(disk, paths.of(SegmentNames.TXN_INDEX), paths.baseOffset());
        this.createdMs = files.lastModifiedMs();
        this.lastAppendMs = files.lastModifiedMs();
    }

    // ---- creation ----

    /// A new, empty segment.
    public static LogSegment create(Disk disk, Path directory, long baseOffset, int maxIndexBytes, long nowMs) {
        return create(disk, SegmentPaths.inUse(directory, baseOffset), maxIndexBytes, nowMs);
    }

    /// A new, empty segment that compaction fills while the segments it replaces are still in use. Files that a failed
    /// attempt has left are deleted first.
    public static LogSegment cleaned(Disk disk, Path directory, long baseOffset, int maxIndexBytes, long nowMs) {
        var paths = new SegmentPaths(directory, baseOffset, SegmentNames.CLEANED);
        paths.delete(disk);
        return create(disk, paths, maxIndexBytes, nowMs);
    }

    private static LogSegment create(Disk disk, SegmentPaths paths, int maxIndexBytes, long nowMs) {
        var segment = new LogSegment(disk, paths, new SegmentFiles(paths.baseOffset(), 0, 0, 0, nowMs), maxIndexBytes);
        segment.batches.create();
        return segment;
    }

    /// A segment on the disk. Index files that are missing or of an odd size are built anew at their first use.
    public static LogSegment existing(Disk disk, Path directory, SegmentFiles files, int maxIndexBytes) {
        return new LogSegment(disk, SegmentPaths.inUse(directory, files.baseOffset()), files, maxIndexBytes);
    }

    /// A segment whose files are as its summary says. None of them is opened before its first use.
    public static LogSegment closed(Disk disk, Path directory, SegmentSummary summary, int maxIndexBytes) {
        var segment = existing(disk, directory, summary.files(), maxIndexBytes);
        segment.firstTimestamp = summary.firstTimestamp();
        segment.firstTimestampKnown = summary.firstTimestamp() != NO_TIMESTAMP;
        segment.indexes.restore(summary);
        return segment;
    }

    /// Returns the summary from which [#closed] reopens the segment. Valid once the segment is sealed.
    public SegmentSummary summary() {
        return indexes.summary(firstTimestamp, lastAppendMs);
    }

    // ---- append ----

    /// Appends whole batches whose offsets and epochs are final. If it throws, the segment is as it was, except after a
    /// [io.highwater.broker.log.store.DirectoryFaultException].
    public void append(ByteBuf records, int indexIntervalBytes, long nowMs) {
        indexes.prepareFor(records.readableBytes(), indexIntervalBytes);
        var start = batches.size();
        batches.append(records);
        var index = records.readerIndex();
        if (start == 0) {
            firstTimestamp = new RecordBatch(records, index).maxTimestamp();
            firstTimestampKnown = true;
        }
        while (index < records.writerIndex()) {
            var batch = new RecordBatch(records, index);
            indexes.add(batch, start + index - records.readerIndex(), indexIntervalBytes);
            index += batch.sizeInBytes();
        }
        indexes.publish();
        lastAppendMs = nowMs;
    }

    /// Whether there is no room for `bytes` bytes more that reach up to `lastOffset`.
    public boolean isFull(long lastOffset, int bytes, int segmentBytes) {
        return size() > segmentBytes - bytes || indexes.areFull() || !canHold(lastOffset);
    }

    /// Whether `offset` can be stored relative to the base offset.
    public boolean canHold(long offset) {
        return indexes.canHold(offset);
    }

    /// Age of the segment: by the timestamps of the records if they have any, else since its creation.
    public long ageMs(long nowMs, long incomingTimestamp) {
        if (size() == 0) {
            return 0;
        }
        var first = firstTimestamp();
        return first == NO_TIMESTAMP || incomingTimestamp == NO_TIMESTAMP
                ? nowMs - createdMs
                : incomingTimestamp - first;
    }

    // ---- lookup ----

    /// The batch that holds `offset`, or the next one where compaction left a gap; empty at the end of the segment.
    ///
    /// @throws CorruptBatchException when that batch is known to be damaged
    public Optional<BatchPosition> find(long offset) {
        try (var walk = batches.scan(indexes.positionBefore(offset), BatchScanner.SHORT_WALK)) {
            while (walk.advanceOrFail()) {
                if (walk.batch().lastOffset() >= offset) {
                    var baseOffset = walk.batch().baseOffset();
                    batches.requireGood(offset, walk.position(), baseOffset);
                    return Optional.of(
                            new BatchPosition(walk.position(), walk.nextPosition() - walk.position(), baseOffset));
                }
            }
            return Optional.empty();
        }
    }

    /// Returns the file position of the batch that contains `offset`, or of the first corrupt bytes before it.
    public int endBefore(long offset) {
        try (var walk = batches.scan(indexes.positionBefore(offset), BatchScanner.SHORT_WALK)) {
            var step = walk.advance();
            while (step == Step.BATCH && walk.batch().lastOffset() < offset) {
                step = walk.advance();
            }
            return walk.position();
        }
    }

    /// The first batch from `fromOffset` on whose largest timestamp is `timestamp` or later, as bytes that the caller
    /// releases.
    public Optional<ByteBuf> findByTimestamp(long timestamp, long fromOffset) {
        var start = Math.max(indexes.offsetBeforeTime(timestamp), fromOffset);
        try (var walk = batches.scan(indexes.positionBefore(start), BatchScanner.SHORT_WALK)) {
            while (walk.advanceOrFail()) {
                if (walk.batch().lastOffset() >= start && SegmentIndexes.newestRecord(walk.batch()) >= timestamp) {
                    return Optional.of(walk.readBatch());
                }
            }
            return Optional.empty();
        }
    }

    /// Visits the headers from the batch that holds `offset` on.
    public void forEachFrom(long offset, BatchVisitor visitor) {
        try (var walk = batches.scan(indexes.positionBefore(offset), BatchScanner.LONG_WALK)) {
            while (walk.advanceOrFail()) {
                if (walk.batch().lastOffset() >= offset) {
                    visitor.visit(walk.batch(), walk.position());
                }
            }
        }
    }

    /// Offset of a batch that begins at or shortly before `position`.
    public long offsetBefore(int position) {
        return indexes.offsetBefore(position);
    }

    /// Position of a batch that begins at or before `position`, by the index alone.
    public int batchStartBefore(int position) {
        return indexes.batchStartBefore(position);
    }

    /// Offset of a batch that begins shortly after `position`; [Long#MAX_VALUE] near the end.
    public long offsetAfter(int position) {
        return indexes.offsetAfter(position);
    }

    // ---- recovery ----

    /// Builds the indexes anew by a walk through the whole segment.
    ///
    /// @param check looks at each batch before it is counted
    /// @return the first damage; the caller cuts the segment off there, see [BatchFile#truncateTo]
    public Optional<Damage> rebuild(int indexIntervalBytes, BatchCheck check) {
        return indexes.rebuild(indexIntervalBytes, check);
    }

    /// Prepares the active segment for appends after a clean stop, by a walk from the last index entry to the end.
    ///
    /// @return the damage, if the end is not what a clean stop leaves; recovery must look at it then
    public Optional<Damage> resume(BatchVisitor visitor) {
        return indexes.resume(visitor);
    }

    // ---- life cycle ----

    /// Drops the batch that holds `offset` and everything after it.
    ///
    /// @return where the log ends now: `offset`, or the beginning of that batch
    public long truncateTo(long offset) {
        var found = find(offset);
        indexes.truncateTo(offset);
        transactionIndex.truncateTo(offset);
        if (found.isEmpty()) {
            return offset;
        }
        batches.truncateTo(found.get().position());
        if (size() == 0) {
            indexes.clear();
            firstTimestamp = NO_TIMESTAMP;
        } else {
            resume((_, _) -> {}).ifPresent(damage -> {
                throw new CorruptBatchException(batches.path(), damage);
            });
        }
        return Math.min(offset, found.get().baseOffset());
    }

    /// No appends come for now: completes the indexes and cuts them to size.
    public void seal() {
        indexes.seal();
    }

    /// Closes the files and renames them, so that no start takes them for a part of the log.
    ///
    /// @return the files, which are to be deleted some time later
    public List<Path> retire() {
        close();
        return paths.rename(disk, SegmentNames.DELETED);
    }

    /// Closes the files without writing anything.
    @Override
    public void close() {
        indexes.close();
        batches.release();
    }

    // ---- plain facts ----

    /// Offset in the file name: no record here is before it.
    public long baseOffset() {
        return paths.baseOffset();
    }

    /// Bytes of whole batches.
    public int size() {
        return batches.size();
    }

    /// The log file.
    public BatchFile batches() {
        return batches;
    }

    /// The files of the offset index and the time index.
    public List<Path> indexPaths() {
        return indexes.paths();
    }

    /// Read the entries that the files of the offset index and the time index have now, later and on any thread.
    public List<Supplier<byte[]>> storedIndexes() {
        return indexes.stored();
    }

    /// The transactions that were aborted by a marker in this segment.
    public TransactionIndex transactionIndex() {
        return transactionIndex;
    }

    /// Returns the file sizes and time that a directory listing will show once the segment is sealed.
    public SegmentFiles files() {
        return indexes.files(lastAppendMs);
    }

    /// Timestamp of the first batch, -1 when it has none.
    public long firstTimestamp() {
        if (!firstTimestampKnown && size() > 0) {
            try (var walk = batches.scan(0, BatchScanner.SHORT_WALK)) {
                if (walk.advance() == Step.BATCH) {
                    firstTimestamp = walk.batch().maxTimestamp();
                }
            }
            firstTimestampKnown = true;
        }
        return firstTimestamp;
    }

    /// Largest timestamp in the segment, -1 when no record has one.
    public long maxTimestamp() {
        return indexes.maxTimestamp();
    }

    /// When the last batch was appended, as well as this process or the file system knows.
    public long lastAppendMs() {
        return lastAppendMs;
    }

    /// Builds the offset index and the time index anew from the batches.
    ///
    /// @throws CorruptBatchException when these are damaged
    public void repairIndexes() {
        indexes.repair();
    }
}
