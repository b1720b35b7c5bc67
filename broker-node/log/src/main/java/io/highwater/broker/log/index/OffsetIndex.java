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
    /// Bytes of one entry.
    public static final int ENTRY_SIZE = 8;

    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED.withOrder(BIG_ENDIAN);

    private final EntryTable table;
    private final long baseOffset;

    /// The index in a sealed file of `fileSize` bytes. Its entries are not looked at before [#isSane]. A new index has
    /// none; its file is created with the first entry.
    public OffsetIndex(Disk disk, Path file, long baseOffset, int maxBytes, long fileSize) {
        var count = (int) (fileSize / ENTRY_SIZE);
        this.table = new EntryTable(disk, file, ENTRY_SIZE, maxBytes, count, fileSize);
        this.baseOffset = baseOffset;
    }

    /// Whether the entries fit a log file of `logSize` bytes: they rise and point into it.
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

    /// Adds an entry; `lastOffset` must be beyond the last one added.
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

    /// Position of a batch that begins at or before `offset`; 0 when no entry is that early.
    public int floorPosition(long offset) {
        var slot = floorSlot(offset);
        return slot < 0 ? 0 : position(slot);
    }

    /// An offset of a batch that begins at or before `position`, and not long before; the base offset when no entry
    /// is that early.
    public long offsetBefore(int position) {
        var slot = slotAfter(position);
        return slot == 0 ? baseOffset : baseOffset + relativeOffset(slot - 1);
    }

    /// An offset of a batch that begins after `position`, and not long after; [Long#MAX_VALUE] when no entry is that
    /// late.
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

    /// Forgets everything from `offset` on.
    public void truncateTo(long offset) {
        table.cutTo(floorSlot(offset - 1) + 1);
    }

    /// Forgets everything.
    public void clear() {
        table.cutTo(0);
    }

    /// How many entries there are.
    public int count() {
        return table.count();
    }

    /// Whether no entry fits any more.
    public boolean isFull() {
        return table.isFull();
    }

    /// Creates the file even without entries, because Kafka's tools expect it beside every time index. If the disk
    /// is full, the file is missing, which affects only those tools.
    public void ensureFile() {
        try {
            table.ensureFile();
        } catch (DiskFullException _) {
            // The file is created when the segment is sealed again.
        }
    }

    /// Makes the new entries visible in the file.
    public void publish() {
        table.publish();
    }

    /// No more entries will come for now: the file gets exactly the size of its content.
    public void seal() {
        table.seal();
    }

    /// Reads the entries that the file has now, later and on any thread; blocking.
    public Supplier<byte[]> stored() {
        return table.stored();
    }

    /// The file.
    public Path file() {
        return table.file();
    }

    @Override
    public void close() {
        table.close();
    }
}
