package io.highwater.broker.log.cleanup;

import io.highwater.broker.log.index.AbortedTransaction;
import io.highwater.broker.log.producer.ProducerStateManager;
import io.highwater.broker.log.segment.CorruptBatchException;
import io.highwater.broker.log.segment.LogSegment;
import io.highwater.broker.log.segment.SegmentFiles;
import io.highwater.broker.log.segment.SegmentNames;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.protocol.record.MalformedRecordException;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.RecordCursor;
import java.nio.file.Path;
import java.util.List;

/// One compaction of one log, prepared on the log's shard and run once on another thread. It maps each key in the dirty
/// range to its latest offset. It then rewrites all segments up to the end of that range, group by group, and hands
/// over each group before it starts the next. The order matters: a tombstone may be removed only after all older values
/// of its key.
///
/// Blocking. Thread-safety: none; may be handed from the shard to another thread once.
public final class Compaction implements AutoCloseable {
    private final Disk disk;
    private final Path directory;
    private final List<CompactionSource> sources;
    private final List<AbortedTransaction> aborted;
    private final LastBatches lastBatches;
    private final Limits limits;
    private final long firstDirtyOffset;
    private final long end;

    /// The topic configs that apply to a compaction.
    ///
    /// @param segmentBytes `segment.bytes`
    /// @param segmentIndexBytes `segment.index.bytes`
    /// @param indexIntervalBytes `index.interval.bytes`
    /// @param deleteRetentionMs `delete.retention.ms`
    public record Limits(int segmentBytes, int segmentIndexBytes, int indexIntervalBytes, long deleteRetentionMs) {}

    Compaction(
            Disk disk,
            Path directory,
            List<CompactionSource> sources,
            List<AbortedTransaction> aborted,
            ProducerStateManager producers,
            Limits limits,
            long firstDirtyOffset,
            long end) {
        this.disk = disk;
        this.directory = directory;
        this.sources = List.copyOf(sources);
        this.aborted = List.copyOf(aborted);
        this.lastBatches = new LastBatches(producers, end);
        this.limits = limits;
        this.firstDirtyOffset = firstDirtyOffset;
        this.end = end;
    }

    /// Estimates the number of bytes that [#run] reads in both passes.
    public long bytesToRead() {
        return sources.stream()
                .mapToLong(source -> source.end() <= firstDirtyOffset ? source.size() : 2L * source.size())
                .sum();
    }

    /// Runs the compaction.
    ///
    /// @param sink receives each group when it is finished
    /// @throws CompactionCancelledException if the observer or the sink cancels; groups already accepted remain
    /// @throws CorruptBatchException if a batch is unreadable; the log cannot be compacted beyond it
    /// @throws DirectoryFaultException if the disk fails or is full
    /// @throws CompactionImpossibleException if the offset map is too small for a single key
    public CleanerStats run(CompactionSettings settings, CompactionObserver observer, CleanedGroup.Sink sink) {
        removeLeftovers();
        var hash = new KeyHash(settings.secret0(), settings.secret1());
        try (var map = new OffsetMap(hash, firstDirtyOffset, settings.mapBytes());
                var reader = new BatchReader(settings.bufferBytes(), observer)) {
            var latest = fill(map, reader);
            var cleanEnd = latest + 1;
            var filter = new BatchFilter(
                    map,
                    latest,
                    lastBatches,
                    new TransactionTracker(aborted),
                    end,
                    settings.nowMs(),
                    settings.nowMs() + Math.min(limits.deleteRetentionMs(), Long.MAX_VALUE - settings.nowMs()));
            var before = 0L;
            var after = 0L;
            var concerned = sources.stream()
                    .filter(source -> source.baseOffset() < cleanEnd)
                    .toList();
            for (var group : new SegmentGroups(limits.segmentBytes(), limits.segmentIndexBytes()).of(concerned)) {
                before += group.stream().mapToLong(CompactionSource::size).sum();
                after += clean(group, filter, reader, settings, observer, sink);
            }
            // Once the cleaned offset is checkpointed, a power loss must not restore the old segments.
            disk.forceDirectory(directory);
            return new CleanerStats(
                    firstDirtyOffset,
                    cleanEnd,
                    map.count(),
                    map.bytes(),
                    filter.recordsRead(),
                    filter.recordsKept(),
                    0,
                    before,
                    after);
        }
    }

    /// Deletes old `.cleaned` files. Recovery would attribute one with a lower offset to this compaction, and undo
    /// finished work.
    private void removeLeftovers() {
        for (var entry : disk.list(directory)) {
            if (entry.name().endsWith(SegmentNames.CLEANED)) {
                disk.delete(directory.resolve(entry.name()));
            }
        }
    }

    // ---- first pass: build the offset map ----

    /// Fills the map, and returns the last offset that it covers: the end of the dirty part, unless it fills up
    /// first.
    private long fill(OffsetMap map, BatchReader reader) {
        var transactions = new TransactionTracker(aborted.stream()
                .filter(transaction -> transaction.lastOffset() >= firstDirtyOffset)
                .toList());
        var latest = firstDirtyOffset - 1;
        for (var source : sources) {
            if (source.end() <= firstDirtyOffset) {
                continue;
            }
            reader.open(source.file().file(), source.size());
            while (reader.advance()) {
                var batch = reader.batch();
                if (batch.lastOffset() < firstDirtyOffset) {
                    continue;
                }
                var skipped = transactions.isDiscardable(batch) || batch.isControl();
                if (batch.lastOffset() - firstDirtyOffset >= OffsetMap.MAX_SPAN) {
                    return requireProgress(latest, map);
                }
                var mapped = skipped ? batch.lastOffset() : fill(map, reader, batch);
                if (mapped < batch.lastOffset()) {
                    lastBatches.note(batch);
                    return requireProgress(mapped, map);
                }
                if (!batch.isControl()) {
                    lastBatches.note(batch);
                }
                latest = batch.lastOffset();
            }
            latest = source.end() - 1;
        }
        return latest;
    }

    /// Maps a batch's keys, and returns its last offset, or the offset before the first key that did not fit.
    private long fill(OffsetMap map, BatchReader reader, RecordBatch batch) {
        try (var walk = RecordCursor.of(batch)) {
            while (walk.advance()) {
                var offset = batch.baseOffset() + walk.offsetDelta();
                if (walk.hasKey()
                        && offset >= firstDirtyOffset
                        && !map.put(walk.bytes(), walk.keyPosition(), walk.keySize(), offset)) {
                    return offset - 1;
                }
            }
            return batch.lastOffset();
        } catch (MalformedRecordException e) {
            throw reader.corrupt(e);
        }
    }

    private long requireProgress(long latest, OffsetMap map) {
        if (latest < firstDirtyOffset) {
            throw new CompactionImpossibleException(
                    "no key fits into %s bytes; log.cleaner.dedupe.buffer.size is too small".formatted(map.bytes()));
        }
        return latest;
    }

    // ---- second pass: rewrite the segments ----

    private long clean(
            List<CompactionSource> group,
            BatchFilter filter,
            BatchReader reader,
            CompactionSettings settings,
            CompactionObserver observer,
            CleanedGroup.Sink sink) {
        SegmentFiles files;
        try {
            files = write(group, filter, reader, settings, observer);
        } catch (RuntimeException e) {
            removeLeftovers();
            throw e;
        }
        try {
            sink.accept(new CleanedGroup(
                    group.stream().map(CompactionSource::segment).toList(), files));
        } catch (CompactionCancelledException e) {
            removeLeftovers();
            throw e;
        }
        return files.logSize();
    }

    private SegmentFiles write(
            List<CompactionSource> group,
            BatchFilter filter,
            BatchReader reader,
            CompactionSettings settings,
            CompactionObserver observer) {
        var base = group.getFirst().baseOffset();
        try (var cleaned = new CleanedSegment(
                LogSegment.cleaned(disk, directory, base, limits.segmentIndexBytes(), settings.nowMs()),
                disk,
                limits.indexIntervalBytes(),
                settings.bufferBytes(),
                observer)) {
            for (var source : group) {
                reader.open(source.file().file(), source.size());
                while (reader.advance()) {
                    filter(filter, reader, cleaned);
                }
            }
            return cleaned.finish(group.getLast().files().lastModifiedMs());
        }
    }

    private static void filter(BatchFilter filter, BatchReader reader, CleanedSegment cleaned) {
        try {
            filter.filter(reader.batch(), cleaned.out());
        } catch (MalformedRecordException e) {
            throw reader.corrupt(e);
        }
        cleaned.filtered(filter.stillIndexed());
    }

    /// Releases the source files. Must always be called.
    @Override
    public void close() {
        sources.forEach(source -> source.file().release());
    }
}
