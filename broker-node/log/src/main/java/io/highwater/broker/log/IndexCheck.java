package io.highwater.broker.log;

import io.highwater.broker.log.index.AbortedTransaction;
import io.highwater.broker.log.index.OffsetIndex;
import io.highwater.broker.log.index.TimeIndex;
import io.highwater.broker.log.producer.TransactionMarker;
import io.highwater.broker.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Compares the indexes of a segment, which have no checksums, with its batches during a scrub.
///
/// Thread-safety: none; one thread at a time.
final class IndexCheck {
    private final long baseOffset;
    private final ByteBuf offsets;
    private final ByteBuf times;

    /// The entries of the transaction index, by the offset of their abort marker.
    private final Map<Long, AbortedTransaction> aborted = new HashMap<>();

    /// The first offset in this segment of each transaction that is open at the current batch, by producer id.
    private final Map<Long, Long> open = new HashMap<>();

    /// The offset of each producer's last transaction marker, by producer id.
    private final Map<Long, Long> ended = new HashMap<>();

    private boolean findsOffsets = true;
    private boolean findsAborts = true;

    /// @param offsets the content of the offset index
    /// @param times the content of the time index
    IndexCheck(long baseOffset, byte[] offsets, byte[] times, List<AbortedTransaction> aborted) {
        this.baseOffset = baseOffset;
        this.offsets = entries(offsets, OffsetIndex.ENTRY_SIZE);
        this.times = entries(times, TimeIndex.ENTRY_SIZE);
        aborted.forEach(transaction -> this.aborted.put(transaction.lastOffset(), transaction));
    }

    /// Returns the index entries without the preallocated zeros at the end of the file.
    private static ByteBuf entries(byte[] content, int entrySize) {
        var end = content.length;
        while (end > 0 && content[end - 1] == 0) {
            end--;
        }
        return Unpooled.wrappedBuffer(
                content, 0, Math.min(Math.ceilDiv(end, entrySize), content.length / entrySize) * entrySize);
    }

    /// @param batch the batch; its header is sufficient unless it is a control batch
    void next(RecordBatch batch, int position) {
        var last = batch.lastOffset() - baseOffset;
        while (offsets.isReadable() && offsets.getInt(offsets.readerIndex() + Integer.BYTES) <= position) {
            var isSameOffset = offsets.readInt() == last;
            findsOffsets &= offsets.readInt() == position && isSameOffset;
        }
        while (times.isReadable() && times.getInt(times.readerIndex() + Long.BYTES) <= last) {
            findsOffsets &= times.readLong() == batch.maxTimestamp();
            times.skipBytes(Integer.BYTES);
        }
        if (batch.isControl()) {
            TransactionMarker.of(batch)
                    .ifPresent(marker -> end(batch.producerId(), batch.lastOffset(), marker.commits()));
        } else if (batch.isTransactional() && batch.recordCount() > 0) {
            open.putIfAbsent(batch.producerId(), batch.baseOffset());
        }
    }

    private void end(long producerId, long offset, boolean commits) {
        var first = open.remove(producerId);
        var previous = Objects.requireNonNullElse(ended.put(producerId, offset), -1L);
        var entry = aborted.remove(offset);
        if (entry == null) {
            findsAborts &= commits || first == null;
            return;
        }
        long firstOpen = open.values().stream().min(Long::compare).orElse(offset + 1);
        findsAborts &= !commits
                && entry.producerId() == producerId
                && entry.firstOffset() > previous
                && entry.firstOffset() <= Objects.requireNonNullElse(first, offset)
                && entry.lastStableOffset() <= firstOpen;
    }

    /// Whether the offset index and the time index match the segment. Call after the last batch.
    ///
    /// @param mayHaveGrown whether batches may have been appended since the scan began
    boolean findsOffsets(boolean mayHaveGrown) {
        return findsOffsets && (mayHaveGrown || !(offsets.isReadable() || times.isReadable()));
    }

    /// Whether the transaction index matches the segment. Call after the last batch.
    boolean findsAborts() {
        return findsAborts && aborted.isEmpty();
    }
}
