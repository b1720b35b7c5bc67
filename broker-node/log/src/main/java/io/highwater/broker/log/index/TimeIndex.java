package io.highwater.broker.log.index;

import static java.nio.ByteOrder.BIG_ENDIAN;

import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.util.function.Supplier;

/// The `.timeindex` file, which maps a timestamp to an offset before which no later timestamp occurs.
///
/// An entry is 12 bytes: i64 timestamp, i32 relative offset. (T, O) means that T is the largest timestamp up to offset
/// O. Both columns increase. Thread-safety: none; owned by the log's shard.
public final class TimeIndex implements AutoCloseable {
    /// The size of an entry in bytes.
    public static final int ENTRY_SIZE = 12;

    public static final long NO_TIMESTAMP = -1;

    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED.withOrder(BIG_ENDIAN);
    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG_UNALIGNED.withOrder(BIG_ENDIAN);

    private final EntryTable table;
    private final long baseOffset;

    /// Opens the index in a sealed file of `fileSize` bytes, without reading entries until [#isSane]. A new index
    /// has size 0, and its file is created with the first entry.
    public TimeIndex(Disk disk, Path file, long baseOffset, int maxBytes, long fileSize) {
        var count = (int) (fileSize / ENTRY_SIZE);
        this.table = new EntryTable(disk, file, ENTRY_SIZE, maxBytes, count, fileSize);
        this.baseOffset = baseOffset;
    }

    /// Whether the timestamps and the offsets are ascending.
    public boolean isSane() {
        var previousTimestamp = Long.MIN_VALUE;
        var previousOffset = -1;
        for (var slot = 0; slot < table.count(); slot++) {
            if (timestamp(slot) <= previousTimestamp
                    || relativeOffset(slot) < previousOffset
                    || relativeOffset(slot) < 0) {
                return false;
            }
            previousTimestamp = timestamp(slot);
            previousOffset = relativeOffset(slot);
        }
        return true;
    }

    /// Whether the file is shorter than expected, or still ends in the zeros of an index in use.
    public boolean isIncomplete() {
        return table.isIncomplete();
    }

    /// Adds an entry if `timestamp` is greater than the last entry's timestamp.
    public void append(long timestamp, long offset) {
        if (timestamp <= lastTimestamp()) {
            return;
        }
        table.add(entry(timestamp, offset));
    }

    /// Calls [#append] for a segment's final entry, which must hold the segment's largest timestamp. If the disk is
    /// full, the entry replaces the previous one, which only slows lookups. If there is no previous entry, the
    /// index stays empty, and the next startup rebuilds it.
    public void close(long timestamp, long offset) {
        try {
            append(timestamp, offset);
        } catch (DiskFullException _) {
            if (table.count() > 0) {
                table.replaceLast(entry(timestamp, offset));
            }
        }
    }

    private EntryTable.Entry entry(long timestamp, long offset) {
        var relative = Math.toIntExact(offset - baseOffset);
        return (bytes, at) -> {
            bytes.set(LONG, at, timestamp);
            bytes.set(INT, at + 8, relative);
        };
    }

    /// Returns the largest timestamp, or [#NO_TIMESTAMP] if the index is empty.
    public long lastTimestamp() {
        return table.count() == 0 ? NO_TIMESTAMP : timestamp(table.count() - 1);
    }

    /// Returns the offset of [#lastTimestamp], or the base offset if the index is empty.
    public long lastOffset() {
        return table.count() == 0 ? baseOffset : baseOffset + relativeOffset(table.count() - 1);
    }

    /// Returns the offset at which to start searching for the first record at or after `timestamp`.
    public long floorOffset(long timestamp) {
        var low = 0;
        var high = table.count();
        while (low < high) {
            var middle = (low + high) >>> 1;
            if (timestamp(middle) < timestamp) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low == 0 ? baseOffset : baseOffset + relativeOffset(low - 1);
    }

    /// Removes the entries at or after `offset`.
    public void truncateTo(long offset) {
        var count = table.count();
        while (count > 0 && baseOffset + relativeOffset(count - 1) >= offset) {
            count--;
        }
        table.cutTo(count);
    }

    public void clear() {
        table.cutTo(0);
    }

    public int count() {
        return table.count();
    }

    /// Whether the index has space for at most the segment's closing entry.
    public boolean isFull() {
        return table.isAlmostFull();
    }

    /// Writes the new entries to the file.
    public void publish() {
        table.publish();
    }

    /// Trims the file to the size of its content, once the segment stops receiving appends.
    public void seal() {
        table.seal();
    }

    /// Returns a blocking supplier, usable on any thread, of the entries written to the file so far.
    public Supplier<byte[]> stored() {
        return table.stored();
    }

    public Path file() {
        return table.file();
    }

    private long timestamp(int slot) {
        return table.bytes().get(LONG, (long) slot * ENTRY_SIZE);
    }

    private int relativeOffset(int slot) {
        return table.bytes().get(INT, (long) slot * ENTRY_SIZE + 8);
    }

    @Override
    public void close() {
        table.close();
    }
}
