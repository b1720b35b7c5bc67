package io.highwater.broker.log;

import io.highwater.broker.log.segment.BatchScanner;
import io.highwater.broker.log.segment.BatchScanner.Step;
import io.highwater.broker.log.segment.CorruptBatchException;
import io.highwater.broker.log.segment.DamagedRange;
import io.highwater.broker.log.segment.LogSegment;
import io.highwater.broker.log.segment.SegmentFile;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.protocol.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Rereads a segment and verifies every batch and index entry. Prepared on the log's thread, run incrementally on any
/// other thread, and then passed to [LogScrubber#scrubbed].
///
/// [#close] releases the file. Thread-safety: none; one thread at a time.
public final class ScrubTask implements AutoCloseable {
    private final SegmentFile file;
    private final long baseOffset;
    private final long nextBaseOffset;
    private final int size;
    private final List<DamagedRange> damage = new ArrayList<>();
    private int position;
    private long expectedOffset;
    /// The previous batch, if an offset gap precedes it.
    private @Nullable DamagedRange behindGap;

    private final Subject subject;
    private final EpochCheck epochs;
    private final Supplier<IndexCheck> indexFiles;

    /// The index check. Null before the first step, or if the index files were deleted with their segment.
    private @Nullable IndexCheck indexes;

    /// The segment's state when the task was prepared. Only the log's thread may access the segment itself.
    ///
    /// @param nextOffset the offset after the segment's last record
    /// @param cuts see [LocalLog#cuts]
    record Subject(LogSegment segment, int size, long nextOffset, boolean isActive, long cuts, int indexRebuilds) {}

    /// @param indexFiles a blocking supplier that reads the index files
    ScrubTask(SegmentFile file, Subject subject, EpochCheck epochs, Supplier<IndexCheck> indexFiles) {
        this.file = file;
        this.subject = subject;
        this.epochs = epochs;
        this.indexFiles = indexFiles;
        this.baseOffset = subject.segment().baseOffset();
        this.nextBaseOffset = subject.nextOffset();
        this.size = subject.size();
        this.expectedOffset = baseOffset;
    }

    /// Checks about `maxBytes` of the segment, and at least one batch.
    ///
    /// @return the number of bytes checked, or 0 at the end of the segment
    public int step(int maxBytes) {
        var from = position;
        if (from == 0) {
            indexes = readIndexes();
        }
        try (var scanner = new BatchScanner(file.file(), position, size, BatchScanner.LONG_WALK)) {
            while (position - from < maxBytes) {
                var step = scanner.advance();
                if (step == Step.END) {
                    break;
                }
                if (step == Step.DAMAGED) {
                    // The position of the next batch is unknown.
                    var reason = scanner.damage().orElseThrow().reason();
                    damage.add(new DamagedRange(position, size, expectedOffset, reason));
                    position = size;
                    break;
                }
                check(scanner);
                position = scanner.nextPosition();
            }
        } catch (CorruptBatchException e) {
            damage.add(new DamagedRange(position, size, expectedOffset, String.valueOf(e.getMessage())));
            position = size;
        }
        if (position == size) {
            epochs.end(nextBaseOffset).ifPresent(damage::add);
        }
        return position - from;
    }

    private @Nullable IndexCheck readIndexes() {
        try {
            return indexFiles.get();
        } catch (DirectoryFaultException _) {
            // Retention or compaction may have just deleted the files. Reading the batches detects a failing disk.
            return null;
        }
    }

    /// Checks the current batch. Its CRC does not cover the base offset, so that is compared with the adjacent
    /// batches. Compaction leaves gaps, but if an overlap follows a gap, the batch between them has a corrupt, too
    /// high offset.
    private void check(BatchScanner scanner) {
        var batch = scanner.batch();
        if (batch.baseOffset() < expectedOffset && behindGap != null) {
            damage.add(behindGap);
            expectedOffset = behindGap.offset();
        }
        behindGap = null;
        if (batch.baseOffset() < expectedOffset || batch.nextOffset() > nextBaseOffset) {
            note(scanner, "offset %s, expected %s".formatted(batch.baseOffset(), expectedOffset));
            return;
        }
        if (!scanner.isValidCrc()) {
            note(scanner, "checksum of the batch at offset %s is wrong".formatted(expectedOffset));
            return;
        }
        if (scanner.batch().baseOffset() > expectedOffset) {
            behindGap = range(
                    scanner, "offset %s, expected %s".formatted(scanner.batch().baseOffset(), expectedOffset));
        }
        expectedOffset = scanner.batch().nextOffset();
        epochs.next(scanner).ifPresent(damage::add);
        if (indexes != null) {
            checkIndexes(indexes, scanner);
        }
    }

    private static void checkIndexes(IndexCheck check, BatchScanner scanner) {
        if (!scanner.batch().isControl()) {
            check.next(scanner.batch(), scanner.position());
            return;
        }
        var whole = scanner.readBatch();
        try {
            check.next(new RecordBatch(whole, 0), scanner.position());
        } finally {
            whole.release();
        }
    }

    private void note(BatchScanner scanner, String reason) {
        damage.add(range(scanner, reason));
    }

    private DamagedRange range(BatchScanner scanner, String reason) {
        return new DamagedRange(scanner.position(), scanner.nextPosition(), expectedOffset, reason);
    }

    public long baseOffset() {
        return baseOffset;
    }

    Subject subject() {
        return subject;
    }

    EpochCheck epochs() {
        return epochs;
    }

    Optional<IndexCheck> indexes() {
        return Optional.ofNullable(indexes);
    }

    SegmentFile file() {
        return file;
    }

    List<DamagedRange> damage() {
        return damage;
    }

    @Override
    public void close() {
        file.release();
    }
}
