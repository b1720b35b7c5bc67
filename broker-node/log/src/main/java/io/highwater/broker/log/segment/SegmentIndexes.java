package io.highwater.broker.log.segment;

import static io.highwater.broker.log.index.TimeIndex.NO_TIMESTAMP;

import io.highwater.broker.log.index.OffsetIndex;
import io.highwater.broker.log.index.TimeIndex;
import io.highwater.broker.log.segment.BatchScanner.Damage;
import io.highwater.broker.log.segment.BatchScanner.Step;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.protocol.record.RecordBatch;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The offset index and the time index of one segment, which always change together.
///
/// Both are sparse, with an entry for every `index.interval.bytes` of records. Indexes from disk are sanity-checked
/// before their first use, and rebuilt from the log file if the check fails.
///
/// Thread-safety: none; owned by the log's shard.
final class SegmentIndexes implements AutoCloseable {
    /// The index interval for a rebuild during a lookup, which has no access to the topic's settings.
    private static final int DEFAULT_INTERVAL_BYTES = 4096;

    private final Disk disk;
    private final BatchFile batches;
    private final long baseOffset;
    private final OffsetIndex offsets;
    private final TimeIndex times;
    private boolean doubtful;
    private boolean trusted;
    private int rebuilds;
    /// Whether batches were added since the segment was opened.
    private boolean hasGrown;

    private int bytesSinceEntry;
    private long maxTimestamp = NO_TIMESTAMP;
    private long offsetOfMaxTimestamp;

    /// Opens the indexes of `batches`. Missing files are created with the first entry.
    ///
    /// @param files the sizes of the existing files
    SegmentIndexes(Disk disk, SegmentPaths paths, SegmentFiles files, int maxBytes, BatchFile batches) {
        this.disk = disk;
        this.batches = batches;
        this.baseOffset = paths.baseOffset();
        this.offsets = new OffsetIndex(
                disk, paths.of(SegmentNames.INDEX), baseOffset, maxBytes, Math.max(0, files.indexSize()));
        this.times = new TimeIndex(
                disk, paths.of(SegmentNames.TIME_INDEX), baseOffset, maxBytes, Math.max(0, files.timeIndexSize()));
        this.doubtful = files.hasDoubtfulIndexes(DEFAULT_INTERVAL_BYTES);
        this.offsetOfMaxTimestamp = baseOffset;
    }

    /// Restores the state that was saved when the segment was closed.
    void restore(SegmentSummary summary) {
        maxTimestamp = summary.maxTimestamp();
        offsetOfMaxTimestamp = summary.offsetOfMaxTimestamp();
        bytesSinceEntry = summary.bytesSinceIndexEntry();
    }

    // ---- append ----

    /// Verifies the indexes if appending `bytes` bytes may add an entry, which must not follow invalid entries.
    void prepareFor(int bytes, int intervalBytes) {
        if (bytesSinceEntry > intervalBytes - bytes) {
            trust();
        }
    }

    /// Registers the next batch of the log file, and adds index entries if the interval has passed.
    void add(RecordBatch batch, int position, int intervalBytes) {
        var lastOffset = batch.lastOffset();
        var timestamp = newestRecord(batch);
        if (timestamp > maxTimestamp) {
            maxTimestamp = timestamp;
            offsetOfMaxTimestamp = lastOffset;
        }
        if (bytesSinceEntry > intervalBytes && !areFull() && addEntry(lastOffset, position)) {
            bytesSinceEntry = 0;
        }
        bytesSinceEntry += batch.sizeInBytes();
        hasGrown = true;
    }

    /// Returns the batch's largest timestamp, or `NO_TIMESTAMP` if it is empty. Compaction leaves empty batches to
    /// preserve a producer's last sequence number, and a timestamp lookup must not find them.
    static long newestRecord(RecordBatch batch) {
        return batch.recordCount() == 0 ? NO_TIMESTAMP : batch.maxTimestamp();
    }

    /// Returns false if the disk is full. A missing entry only slows lookups, and the next batch retries.
    private boolean addEntry(long lastOffset, int position) {
        try {
            // The time index must never lag behind the offset index.
            times.append(maxTimestamp, offsetOfMaxTimestamp);
            offsets.append(lastOffset, position);
            return true;
        } catch (DiskFullException _) {
            return false;
        }
    }

    /// Writes new entries to the files, for Kafka's tools, which read them while the broker runs.
    void publish() {
        times.publish();
        offsets.publish();
    }

    boolean areFull() {
        return offsets.isFull() || times.isFull();
    }

    /// Adds the closing time index entry and trims the files, once the segment stops receiving appends.
    void seal() {
        if (!trusted && !hasGrown) {
            return;
        }
        trust();
        if (maxTimestamp != NO_TIMESTAMP) {
            times.close(maxTimestamp, offsetOfMaxTimestamp);
        }
        if (times.count() > 0) {
            offsets.ensureFile();
        }
        offsets.seal();
        times.seal();
    }

    // ---- recovery ----

    /// Rebuilds the indexes from the log file.
    ///
    /// @param check validates each batch before it is indexed
    /// @return the first corruption, at which the indexes end
    Optional<Damage> rebuild(int intervalBytes, BatchCheck check) {
        clear();
        trusted = true;
        rebuilds++;
        try (var walk = batches.scan(0, BatchScanner.LONG_WALK)) {
            var expected = baseOffset;
            while (walk.advance() == Step.BATCH) {
                var fault = faultOf(walk, expected, check);
                if (!fault.isEmpty()) {
                    return Optional.of(new Damage(walk.position(), fault));
                }
                expected = walk.batch().nextOffset();
                add(walk.batch(), walk.position(), intervalBytes);
            }
            return walk.damage();
        }
    }

    private String faultOf(BatchScanner walk, long expected, BatchCheck check) {
        var batch = walk.batch();
        return batch.baseOffset() < expected || !canHold(batch.lastOffset())
                ? "offset %s, expected %s".formatted(batch.baseOffset(), expected)
                : check.faultOf(walk);
    }

    /// Whether `offset` fits in an entry, which stores it relative to the base offset.
    boolean canHold(long offset) {
        return offset - baseOffset <= Integer.MAX_VALUE;
    }

    /// Restores the state after the last index entry, by scanning from there to the end of the log file.
    ///
    /// @return the first corruption, if any
    Optional<Damage> resume(BatchVisitor visitor) {
        trust();
        maxTimestamp = times.lastTimestamp();
        offsetOfMaxTimestamp = times.lastOffset();
        var start = offsets.floorPosition(Long.MAX_VALUE);
        try (var walk = batches.scan(start, BatchScanner.LONG_WALK)) {
            while (walk.advance() == Step.BATCH) {
                var batch = walk.batch();
                if (newestRecord(batch) > maxTimestamp) {
                    maxTimestamp = newestRecord(batch);
                    offsetOfMaxTimestamp = batch.lastOffset();
                }
                visitor.visit(batch, walk.position());
            }
            bytesSinceEntry = batches.size() - start;
            return walk.damage();
        }
    }

    private void trust() {
        if (trusted) {
            return;
        }
        if (doubtful || !offsets.isSane(batches.size()) || !times.isSane()) {
            // A missing, short or padded index is not damage: operators delete indexes, a full disk cuts them short,
            // and Apache Kafka leaves those of its metadata log padded even after a clean shutdown.
            if (doubtful || offsets.isIncomplete() || times.isIncomplete()) {
                rebuildDurably();
            } else {
                repair();
            }
        }
        trusted = true;
    }

    int rebuilds() {
        return rebuilds;
    }

    /// Rebuilds the indexes, and reports them as damaged unless the rebuild fails on a corrupt batch.
    void repair() {
        rebuildDurably();
        disk.reportDamage(batches.path(), "its offset index or time index does not fit it; both are built anew");
    }

    private void rebuildDurably() {
        rebuild(DEFAULT_INTERVAL_BYTES, _ -> "").ifPresent(damage -> {
            throw new CorruptBatchException(batches.path(), damage);
        });
        seal();
        // Without an fsync, a crash could leave a mix of old and new entries that passes the sanity check.
        paths().forEach(disk::force);
    }

    void clear() {
        offsets.clear();
        times.clear();
        bytesSinceEntry = 0;
        maxTimestamp = NO_TIMESTAMP;
        offsetOfMaxTimestamp = baseOffset;
    }

    /// Removes the entries at or after `offset`.
    void truncateTo(long offset) {
        trust();
        offsets.truncateTo(offset);
        times.truncateTo(offset);
    }

    // ---- lookup ----

    /// Returns the position of a batch that starts at or before `offset`.
    int positionBefore(long offset) {
        trust();
        return offsets.floorPosition(offset);
    }

    /// Returns an offset of a batch that starts at or shortly before `position`.
    long offsetBefore(int position) {
        trust();
        return offsets.offsetBefore(position);
    }

    /// See [OffsetIndex#batchStartBefore].
    int batchStartBefore(int position) {
        trust();
        return offsets.batchStartBefore(position);
    }

    /// See [OffsetIndex#offsetAfter].
    long offsetAfter(int position) {
        trust();
        return offsets.offsetAfter(position);
    }

    /// Returns the offset at which to start searching for the first record at or after `timestamp`.
    long offsetBeforeTime(long timestamp) {
        trust();
        return times.floorOffset(timestamp);
    }

    /// Returns the segment's largest timestamp, or [TimeIndex#NO_TIMESTAMP] if no record has one.
    long maxTimestamp() {
        if (maxTimestamp == NO_TIMESTAMP && batches.size() > 0) {
            trust();
            maxTimestamp = times.lastTimestamp();
            offsetOfMaxTimestamp = times.lastOffset();
        }
        return maxTimestamp;
    }

    // ---- accessors ----

    List<Path> paths() {
        return List.of(offsets.file(), times.file());
    }

    List<Supplier<byte[]>> stored() {
        return List.of(offsets.stored(), times.stored());
    }

    /// Returns what a directory listing will show once the segment is sealed. Suspect indexes count as missing.
    SegmentFiles files(long lastModifiedMs) {
        var isDoubtful = doubtful && !trusted;
        return new SegmentFiles(
                baseOffset,
                batches.size(),
                isDoubtful ? SegmentFiles.MISSING : (long) offsets.count() * OffsetIndex.ENTRY_SIZE,
                isDoubtful ? SegmentFiles.MISSING : (long) times.count() * TimeIndex.ENTRY_SIZE,
                lastModifiedMs);
    }

    /// Returns the summary that [#restore] accepts.
    ///
    /// @param firstTimestamp the first batch's timestamp, -1 if it has none or it is unknown
    SegmentSummary summary(long firstTimestamp, long lastModifiedMs) {
        return new SegmentSummary(
                files(lastModifiedMs), firstTimestamp, maxTimestamp, offsetOfMaxTimestamp, bytesSinceEntry);
    }

    /// Frees the memory without changing the files.
    @Override
    public void close() {
        offsets.close();
        times.close();
    }
}
