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
    /// Distance of the entries when a lookup, which knows no settings, builds the indexes anew.
    private static final int DEFAULT_INTERVAL_BYTES = 4096;

    private final Disk disk;
    private final BatchFile batches;
    private final long baseOffset;
    private final OffsetIndex offsets;
    private final TimeIndex times;
    private boolean doubtful;
    private boolean trusted;
    /// Whether batches were added since the segment was opened.
    private boolean hasGrown;

    private int bytesSinceEntry;
    private long maxTimestamp = NO_TIMESTAMP;
    private long offsetOfMaxTimestamp;

    /// The indexes of `batches`. Their files are created with the first entry.
    ///
    /// @param files sizes of the files that exist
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

    /// Takes over what was known when the segment was closed.
    void restore(SegmentSummary summary) {
        maxTimestamp = summary.maxTimestamp();
        offsetOfMaxTimestamp = summary.offsetOfMaxTimestamp();
        bytesSinceEntry = summary.bytesSinceIndexEntry();
    }

    // ---- growth ----

    /// Makes sure that batches of `bytes` bytes can be added: an entry must not follow entries that are wrong.
    void prepareFor(int bytes, int intervalBytes) {
        if (bytesSinceEntry > intervalBytes - bytes) {
            trust();
        }
    }

    /// Takes in the next batch of the log file.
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

    /// Compaction leaves a batch without records where the last sequence of a producer is still needed. No lookup may
    /// find it.
    static long newestRecord(RecordBatch batch) {
        return batch.recordCount() == 0 ? NO_TIMESTAMP : batch.maxTimestamp();
    }

    /// Returns false when the disk is full. One entry less only makes lookups longer, and the next batch tries again.
    private boolean addEntry(long lastOffset, int position) {
        try {
            // The time index must never know less than the offset index.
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

    /// No more entries come for now: adds the closing time entry and cuts the files to the size of their content.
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

    /// Builds the indexes anew from the log file.
    ///
    /// @param check looks at each batch before it is added
    /// @return the first damage, where the indexes end
    Optional<Damage> rebuild(int intervalBytes, BatchCheck check) {
        clear();
        trusted = true;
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

    /// Whether an entry can name `offset`, which it stores relative to the base offset.
    boolean canHold(long offset) {
        return offset - baseOffset <= Integer.MAX_VALUE;
    }

    /// Finds out what came after the last entry, by a walk from there to the end of the log file.
    ///
    /// @return the first damage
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
            rebuild(DEFAULT_INTERVAL_BYTES, _ -> "").ifPresent(damage -> {
                throw new CorruptBatchException(batches.path(), damage);
            });
            seal();
            // Torn by a crash, entries of before and after could look sane together.
            paths().forEach(disk::force);
        }
        trusted = true;
    }

    /// Builds them anew because they were found to be wrong.
    void repair() {
        doubtful = true;
        trusted = false;
        trust();
    }

    /// Forgets all entries.
    void clear() {
        offsets.clear();
        times.clear();
        bytesSinceEntry = 0;
        maxTimestamp = NO_TIMESTAMP;
        offsetOfMaxTimestamp = baseOffset;
    }

    /// Forgets the entries from `offset` on.
    void truncateTo(long offset) {
        trust();
        offsets.truncateTo(offset);
        times.truncateTo(offset);
    }

    // ---- lookup ----

    /// Position of a batch that begins at or before `offset`.
    int positionBefore(long offset) {
        trust();
        return offsets.floorPosition(offset);
    }

    /// Offset of a batch that begins at or shortly before `position`.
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

    /// The offset from which to search for the first record at or after `timestamp`.
    long offsetBeforeTime(long timestamp) {
        trust();
        return times.floorOffset(timestamp);
    }

    /// Largest timestamp of the segment, [TimeIndex#NO_TIMESTAMP] when no record has one.
    long maxTimestamp() {
        if (maxTimestamp == NO_TIMESTAMP && batches.size() > 0) {
            trust();
            maxTimestamp = times.lastTimestamp();
            offsetOfMaxTimestamp = times.lastOffset();
        }
        return maxTimestamp;
    }

    // ---- plain facts ----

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

    /// Gives back the memory and leaves the files as they are.
    @Override
    public void close() {
        offsets.close();
        times.close();
    }
}
