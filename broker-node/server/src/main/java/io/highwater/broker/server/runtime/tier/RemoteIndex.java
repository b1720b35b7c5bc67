package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.log.SegmentRange;
import io.highwater.broker.log.index.AbortedTransaction;
import io.highwater.broker.log.segment.BatchScanner;
import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/// Divides a remote segment into blocks of whole batches. A download covers one or more blocks.
///
/// @param aborted see [SegmentRange#aborted]
record RemoteIndex(List<Entry> entries, List<AbortedTransaction> aborted) {
    /// The block size. A single batch may exceed it, and the last release before 1.0.0 wrote blocks of 4 MiB.
    static final int BLOCK_BYTES = 128 * 1024;

    /// @param checksum the CRC-32C of the whole block, because batch checksums exclude offsets and epochs
    record Entry(long baseOffset, long endOffset, int position, int size, long maxTimestamp, int checksum) {}

    /// Builds the index, and verifies the whole range, because the upload will become the only copy. Blocking.
    ///
    /// @throws CorruptBatchException if the range is corrupt
    static RemoteIndex of(SegmentRange range) {
        FileRecords records = range.records();
        var entries = new ArrayList<Entry>();
        int origin = (int) records.position();
        int from = origin;
        long baseOffset = range.baseOffset();
        long nextOffset = -1;
        long maxTimestamp = RecordBatch.NO_TIMESTAMP;
        try (BatchScanner walk = records.scan(BatchScanner.LONG_WALK)) {
            while (walk.advanceOrFail()) {
                walk.requireValid(nextOffset, range.endOffset());
                if (walk.nextPosition() - from > BLOCK_BYTES && walk.position() > from) {
                    entries.add(entry(records, from, walk.position(), baseOffset, nextOffset, maxTimestamp));
                    from = walk.position();
                    baseOffset = nextOffset;
                    maxTimestamp = RecordBatch.NO_TIMESTAMP;
                }
                nextOffset = walk.batch().nextOffset();
                maxTimestamp = Math.max(maxTimestamp, Chunk.newestRecord(walk.batch()));
            }
        }
        entries.add(entry(records, from, origin + records.sizeInBytes(), baseOffset, range.endOffset(), maxTimestamp));
        return new RemoteIndex(entries, range.aborted());
    }

    private static Entry entry(FileRecords all, int from, int to, long baseOffset, long endOffset, long maxTimestamp) {
        return new Entry(
                baseOffset, endOffset, from - (int) all.position(), to - from, maxTimestamp, checksum(all, from, to));
    }

    /// Whether a file matches the checksums of all blocks. Blocking.
    boolean matches(FileRecords file) {
        return entries.stream().allMatch(entry -> {
            int from = entry.position - position();
            return checksum(file, from, from + entry.size) == entry.checksum;
        });
    }

    private static int checksum(FileRecords all, int from, int to) {
        FileRecords records = all.between(from, to);
        try (var in = new CheckedInputStream(records.stream(), new CRC32C())) {
            in.transferTo(OutputStream.nullOutputStream());
            return (int) in.getChecksum().getValue();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            records.release();
        }
    }

    /// Returns the block that contains `offset`, and all later ones.
    List<Entry> from(long offset) {
        return entries.stream().dropWhile(entry -> entry.endOffset <= offset).toList();
    }

    /// Returns the blocks of [#from] that fit into `maxBytes`, and at least the first.
    RemoteIndex slice(long offset, int maxBytes) {
        List<Entry> rest = from(offset);
        if (rest.isEmpty()) {
            return new RemoteIndex(rest, List.of());
        }
        Entry first = rest.getFirst();
        List<Entry> taken = rest.stream()
                .takeWhile(entry -> entry.equals(first) || entry.position + entry.size - first.position <= maxBytes)
                .toList();
        return new RemoteIndex(taken, abortedBetween(first.baseOffset, taken.getLast().endOffset));
    }

    List<AbortedTransaction> abortedBetween(long from, long upper) {
        return aborted.stream().filter(one -> one.overlaps(from, upper)).toList();
    }

    long baseOffset() {
        return entries.getFirst().baseOffset;
    }

    long endOffset() {
        return entries.getLast().endOffset;
    }

    /// Returns the position of the first block in the segment's object.
    int position() {
        return entries.getFirst().position;
    }

    int sizeInBytes() {
        return entries.getLast().position + entries.getLast().size - position();
    }

    int largestBlock() {
        return entries.stream().mapToInt(Entry::size).max().orElseThrow();
    }

    long maxTimestamp() {
        return entries.stream().mapToLong(Entry::maxTimestamp).max().orElseThrow();
    }

    static RemoteIndex read(ByteBuf in) {
        return new RemoteIndex(
                IntStream.range(0, in.readInt())
                        .mapToObj(_ -> new Entry(
                                in.readLong(), in.readLong(), in.readInt(), in.readInt(), in.readLong(), in.readInt()))
                        .toList(),
                IntStream.range(0, in.readInt())
                        .mapToObj(
                                _ -> new AbortedTransaction(in.readLong(), in.readLong(), in.readLong(), in.readLong()))
                        .toList());
    }

    void write(ByteBuf out) {
        out.writeInt(entries.size());
        entries.forEach(entry -> out.writeLong(entry.baseOffset)
                .writeLong(entry.endOffset)
                .writeInt(entry.position)
                .writeInt(entry.size)
                .writeLong(entry.maxTimestamp)
                .writeInt(entry.checksum));
        out.writeInt(aborted.size());
        aborted.forEach(one -> out.writeLong(one.producerId())
                .writeLong(one.firstOffset())
                .writeLong(one.lastOffset())
                .writeLong(one.lastStableOffset()));
    }
}
