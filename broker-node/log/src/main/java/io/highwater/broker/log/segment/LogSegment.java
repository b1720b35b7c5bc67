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

    public static LogSegment create(Disk disk, Path directory, long baseOffset, int maxIndexBytes, long nowMs) {
        return create(disk, SegmentPaths.inUse(directory, baseOffset), maxIndexBytes, nowMs);
    }

    /// Creates an empty segment for compaction to fill while the source segments are still in use. First deletes
    /// any files left by a failed attempt.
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

    /// Opens an existing segment. Index files that are missing or have an invalid size are rebuilt on first use.
    public static LogSegment existing(Disk disk, Path directory, SegmentFiles files, int maxIndexBytes) {
        return new LogSegment(disk, SegmentPaths.inUse(directory, files.baseOffset()), files, maxIndexBytes);
    }

    /// Restores a segment from its summary. Its files are opened on first use.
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

    /// Appends complete batches with final offsets and epochs. An exception leaves the segment unchanged, except
    /// for a [io.highwater.broker.log.store.DirectoryFaultException].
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

    /// Whether the segment cannot accept another `bytes` bytes that end at `lastOffset`.
    public boolean isFull(long lastOffset, int bytes, int segmentBytes) {
        return size() > segmentBytes - bytes || indexes.areFull() || !canHold(lastOffset);
    }

    /// Whether `offset` can be stored relative to the base offset.
    public boolean canHold(long offset) {
        return indexes.canHold(offset);
    }

    /// Returns the segment's age according to record timestamps, or since its creation if they are missing.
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

    /// Finds the batch that contains `offset`, or the next one after a compaction gap. Empty at the segment's end.
    ///
    /// @throws CorruptBatchException if that batch is known to be corrupt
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

    /// Reads the first batch from `fromOffset` on whose largest timestamp is at least `timestamp`. The caller must
    /// release the buffer.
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

    /// Visits the batch headers, starting with the batch that contains `offset`.
    public void forEachFrom(long offset, BatchVisitor visitor) {
        try (var walk = batches.scan(indexes.positionBefore(offset), BatchScanner.LONG_WALK)) {
            while (walk.advanceOrFail()) {
                if (walk.batch().lastOffset() >= offset) {
                    visitor.visit(walk.batch(), walk.position());
                }
            }
        }
    }

    /// Returns an offset of a batch that starts at or shortly before `position`.
    public long offsetBefore(int position) {
        return indexes.offsetBefore(position);
    }

    /// Returns the position of a batch that starts at or before `position`, using only the index.
    public int batchStartBefore(int position) {
        return indexes.batchStartBefore(position);
    }

    /// Returns an offset of a batch that starts shortly after `position`, or [Long#MAX_VALUE] near the end.
    public long offsetAfter(int position) {
        return indexes.offsetAfter(position);
    }

    // ---- recovery ----

    /// Rebuilds the indexes by scanning the whole segment.
    ///
    /// @param check validates each batch before it is indexed
    /// @return the first corruption, at which the caller must truncate the segment with [BatchFile#truncateTo]
    public Optional<Damage> rebuild(int indexIntervalBytes, BatchCheck check) {
        return indexes.rebuild(indexIntervalBytes, check);
    }

    /// Prepares the active segment for appends after a clean shutdown, by scanning from the last index entry.
    ///
    /// @return the corruption at the end of the segment, if any, which then requires recovery
    public Optional<Damage> resume(BatchVisitor visitor) {
        return indexes.resume(visitor);
    }

    // ---- life cycle ----

    /// Removes the batch that contains `offset` and all later batches.
    ///
    /// @return the new log end offset: `offset`, or the base offset of that batch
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

    /// Completes and trims the indexes, once the segment stops receiving appends.
    public void seal() {
        indexes.seal();
    }

    /// Closes the files and renames them, so that a restart does not load them as part of the log.
    ///
    /// @return the renamed files, for later deletion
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

    // ---- accessors ----

    /// Returns the offset in the file name, which is a lower bound for the segment's offsets.
    public long baseOffset() {
        return paths.baseOffset();
    }

    /// Returns the total size of the complete batches, in bytes.
    public int size() {
        return batches.size();
    }

    public BatchFile batches() {
        return batches;
    }

    /// Returns the paths of the offset index and the time index.
    public List<Path> indexPaths() {
        return indexes.paths();
    }

    /// Returns suppliers, usable on any thread, of the entries written so far to the offset index and the time
    /// index.
    public List<Supplier<byte[]>> storedIndexes() {
        return indexes.stored();
    }

    /// Returns how often the offset index and the time index were rebuilt since the segment was opened.
    public int indexRebuilds() {
        return indexes.rebuilds();
    }

    /// Returns the index of the transactions whose abort marker is in this segment.
    public TransactionIndex transactionIndex() {
        return transactionIndex;
    }

    /// Returns the file sizes and time that a directory listing will show once the segment is sealed.
    public SegmentFiles files() {
        return indexes.files(lastAppendMs);
    }

    /// Returns the largest timestamp of the first batch, or -1 if there is none.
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

    /// Returns the segment's largest timestamp, or -1 if no record has one.
    public long maxTimestamp() {
        return indexes.maxTimestamp();
    }

    /// Returns the time of the last append by this process, or else the file's modification time.
    public long lastAppendMs() {
        return lastAppendMs;
    }

    /// Rebuilds the offset index and the time index from the batches, and reports them as damaged.
    ///
    /// @throws CorruptBatchException if a batch is corrupt
    public void repairIndexes() {
        indexes.repair();
    }
}
