package io.highwater.broker.server.runtime.share;

import io.highwater.broker.core.share.FetchBudget;
import io.highwater.broker.core.share.SharePartition;
import io.highwater.broker.log.index.AbortedTransaction;
import io.highwater.broker.log.segment.BatchScanner;
import io.highwater.broker.log.segment.CorruptBatchException;
import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ShareFetchResponse.AcquiredRecords;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.ReadOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/// Performs one log read for a share fetch: reads the batch headers and offers their offsets to the share partition.
/// The records stay in the file.
///
/// Thread-safety: none; runs on the partition's shard.
final class ShareLogReader {
    /// The read-ahead size: it covers several headers of small batches, but little of a large batch.
    private static final int READ_AHEAD_BYTES = 2 * 1024;
    /// The maximum offsets per read, which bounds the time to scan records that are all aborted.
    private static final int MAX_OFFSETS = 10_000;
    /// The maximum gap of other members' batches in a response, which is one contiguous range of the file.
    private static final int MAX_FOREIGN_BYTES = 32 * 1024;

    private static final String BY_DURATION = "by_duration:";

    private final Partition partition;
    private final SharePartition share;
    private final boolean committedOnly;
    private final int room;
    private final List<AcquiredRecords> acquired = new ArrayList<>();
    private int firstPosition = Integer.MAX_VALUE;
    private int endPosition;

    /// @param room see [SharePartition#nextOffset]
    ShareLogReader(Partition partition, SharePartition share, boolean committedOnly, int room) {
        this.partition = partition;
        this.share = share;
        this.committedOnly = committedOnly;
        this.room = room;
    }

    /// Finds a group's initial offset for the given value of `share.auto.offset.reset`.
    static void findStart(
            Partition partition, String reset, boolean committedOnly, LongConsumer found, Consumer<ErrorCode> failed) {
        long end = partition.reader().end(committedOnly);
        if (!reset.startsWith(BY_DURATION)) {
            found.accept(reset.equals("earliest") ? partition.logStartOffset() : end);
            return;
        }
        long agoMs = TimeUnit.MILLISECONDS.convert(Duration.parse(reset.substring(BY_DURATION.length())));
        partition
                .reader()
                .lookUp(Math.max(0, partition.shard().nowMs() - agoMs))
                .thenAccept(lookup -> {
                    if (lookup.error() == ErrorCode.NONE) {
                        found.accept(lookup.found()
                                .map(record -> Math.min(record.offset(), end))
                                .orElse(end));
                    } else {
                        failed.accept(lookup.error());
                    }
                });
    }

    Acquisition acquire(Acquisition.Params params) {
        share.skip(0, partition.logStartOffset());
        long from = share.nextOffset(room);
        if (from >= partition.reader().end(committedOnly)) {
            return Acquisition.NOTHING;
        }
        ReadOutcome read = partition.reader().read(from, params.maxBytes(), committedOnly, RecordBatch.NO_LEADER_EPOCH);
        try {
            if (read.error() != ErrorCode.NONE) {
                return Acquisition.failed(read.error());
            }
            if (read.sizeInBytes() < Math.max(1, params.minBytes()) && !read.hasMore()) {
                return Acquisition.NOTHING;
            }
            FileRecords slice = read.records().orElseThrow();
            walk(slice, from, read.aborted(), params.demand());
            return new Acquisition(
                    ErrorCode.NONE,
                    acquired.isEmpty() ? Optional.empty() : Optional.of(slice.between(firstPosition, endPosition)),
                    acquired,
                    params.demand().isMet() || share.nextOffset(room) != from);
        } catch (DirectoryFaultException | CorruptBatchException e) {
            return Acquisition.failed(partition.reader().unreadable(e));
        } finally {
            read.release();
        }
    }

    private void walk(FileRecords slice, long from, List<AbortedTransaction> aborted, FetchBudget demand) {
        long roomEnd = share.endOffset() + room;
        long end = Math.min(
                Math.min(from + MAX_OFFSETS, roomEnd), partition.reader().end(committedOnly));

        long nowMs = partition.shard().monotonicMs();
        long offset = from;
        try (BatchScanner scanner = slice.scan(READ_AHEAD_BYTES)) {
            while (!demand.isMet() && scanner.advance() == BatchScanner.Step.BATCH) {
                RecordBatch batch = scanner.batch();
                long first = Math.max(offset, batch.baseOffset());
                share.skip(offset, first);
                if (first >= end
                        || !share.isInReach(first)
                        || (!acquired.isEmpty() && scanner.position() - endPosition > MAX_FOREIGN_BYTES)) {
                    return;
                }
                offset = batch.nextOffset();
                if (batch.isControl() || batch.recordCount() == 0 || isAborted(batch, aborted)) {
                    share.skip(first, offset);
                } else if (share.acquire(first, Math.min(offset, roomEnd), demand, acquired, nowMs)) {
                    firstPosition = Math.min(firstPosition, scanner.position());
                    endPosition = scanner.nextPosition();
                }
            }
        }
    }

    private static boolean isAborted(RecordBatch batch, List<AbortedTransaction> aborted) {
        long producerId = batch.producerId();
        long offset = batch.baseOffset();
        return batch.isTransactional()
                && aborted.stream().anyMatch(one -> one.producerId() == producerId && one.overlaps(offset, offset + 1));
    }
}
