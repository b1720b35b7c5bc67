package io.highwater.broker.log.index;

import static java.nio.ByteOrder.BIG_ENDIAN;

import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.util.function.Supplier;

/// The `.index` file, which maps an offset to the position of a batch at or before it.
///
/// An entry is 8 bytes: i32 offset relative to the segment's base offset, i32 position. The offset is the last one of
/// the batch that begins at the position. Thread-safety: none; owned by the log's shard.
public final class OffsetIndex implements AutoCloseable {
    /// The size of an entry in bytes.
    public static final int ENTRY_SIZE = 8;

    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED.withOrder(BIG_ENDIAN);

    private final EntryTable table;
    private final long baseOffset;

    /// Opens the index in a sealed file of `fileSize` bytes, without reading entries until [#isSane]. A new index
    /// has size 0, and its file is created with the first entry.
    public OffsetIndex(Disk disk, Path file, long baseOffset, int maxBytes, long fileSize) {
        var count = (int) (fileSize / ENTRY_SIZE);
        this.table = new EntryTable(disk, file, ENTRY_SIZE, maxBytes, count, fileSize);
        this.baseOffset = baseOffset;
    }

    /// Whether the entries are ascending and point into a log file of `logSize` bytes.
    public boolean isSane(long logSize) {
        var previousOffset = -1;
        var previousPosition = -1;
        for (var slot = 0; slot < table.count(); slot++) {
            var offset = relativeOffset(slot);
            var position = position(slot);
            if (offset <= previousOffset || position <= previousPosition || position >= logSize) {
                return false;
            }
            previousOffset = offset;
            previousPosition = position;
        }
        return true;
    }

    /// Whether the file is shorter than expected, or still ends in the zeros of an index in use.
    public boolean isIncomplete() {
        return table.isIncomplete();
    }

    /// Adds an entry. `lastOffset` must be greater than the last entry's offset.
    public void append(long lastOffset, int position) {
        var relative = Math.toIntExact(lastOffset - baseOffset);
        if (table.count() > 0 && relative <= relativeOffset(table.count() - 1)) {
            throw new IllegalStateException("offset %s in %s is not beyond the last entry's %s"
                    .formatted(lastOffset, table.file(), baseOffset + relativeOffset(table.count() - 1)));
        }
        table.add((bytes, at) -> {
            bytes.set(INT, at, relative);
            bytes.set(INT, at + 4, position);
        });
    }

    /// Returns the position of a batch that starts at or before `offset`, or 0 if there is no such entry.
    public int floorPosition(long offset) {
        var slot = floorSlot(offset);
        return slot < 0 ? 0 : position(slot);
    }

    /// Returns an offset of the last indexed batch that starts at or before `position`, or else the base offset.
    public long offsetBefore(int position) {
        var slot = slotAfter(position);
        return slot == 0 ? baseOffset : baseOffset + relativeOffset(slot - 1);
    }

    /// Returns an offset of the first indexed batch that starts after `position`, or else [Long#MAX_VALUE].
    public long offsetAfter(int position) {
        var slot = slotAfter(position);
        return slot == table.count() ? Long.MAX_VALUE : baseOffset + relativeOffset(slot);
    }

    /// Returns the position of the last indexed batch at or before `position`, or 0 if there is none.
    public int batchStartBefore(int position) {
        var slot = slotAfter(position) - 1;
        return slot < 0 ? 0 : position(slot);
    }

    private int slotAfter(int position) {
        var low = 0;
        var high = table.count();
        while (low < high) {
            var middle = (low + high) >>> 1;
            if (position(middle) <= position) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private int floorSlot(long offset) {
        var relative = offset - baseOffset;
        var low = 0;
        var high = table.count();
        while (low < high) {
            var middle = (low + high) >>> 1;
            if (relativeOffset(middle) <= relative) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    private int relativeOffset(int slot) {
        return table.bytes().get(INT, (long) slot * ENTRY_SIZE);
    }

    private int position(int slot) {
        return table.bytes().get(INT, (long) slot * ENTRY_SIZE + 4);
    }

    /// Removes the entries at or after `offset`.
    public void truncateTo(long offset) {
        table.cutTo(floorSlot(offset - 1) + 1);
    }

    public void clear() {
        table.cutTo(0);
    }

    public int count() {
        return table.count();
    }

    public boolean isFull() {
        return table.isFull();
    }

    /// Creates the file even without entries, because Kafka's tools expect one next to every time index. On a full
    /// disk it is not created, which affects only those tools.
    public void ensureFile() {
        try {
            table.ensureFile();
        } catch (DiskFullException _) {
            // The file is created when the segment is sealed again.
        }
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

    @Override
    public void close() {
        table.close();
    }
}
