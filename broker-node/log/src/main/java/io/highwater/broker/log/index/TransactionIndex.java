package io.highwater.broker.log.index;

import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.log.store.LogFile;
import io.netty.buffer.Unpooled;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// The `.txnindex` file, which lists the transactions that a marker in this segment has aborted, in marker order.
///
/// An entry is 34 bytes: i16 version 0, i64 producer id, i64 first offset, i64 last offset, i64 last stable offset. The
/// first entry creates the file. A segment may have millions, so they are read from the file on demand; a read past the
/// last one does not access it. Thread-safety: none; owned by the log's shard.
public final class TransactionIndex {
    /// The size of an entry in bytes.
    public static final int ENTRY_SIZE = 34;

    private static final short VERSION = 0;
    private static final int LAST_OFFSET_AT = 18;
    private static final int ENTRIES_PER_READ = 512;

    private final Disk disk;
    private final Path file;
    private final long baseOffset;

    /// The entries not yet written because the disk was full. They follow those in the file.
    private final List<AbortedTransaction> pending = new ArrayList<>(0);

    private boolean checked;

    /// Whether the whole file was valid.
    private boolean sane = true;

    private int written;

    /// An upper bound for the marker offsets of all entries.
    private long lastOffset;

    private boolean forced = true;

    /// Opens the index in `file`, which need not exist.
    public TransactionIndex(Disk disk, Path file, long baseOffset) {
        this.disk = disk;
        this.file = file;
        this.baseOffset = baseOffset;
        this.lastOffset = baseOffset - 1;
    }

    /// Whether the file contains only valid, ascending entries. The index ends before the first invalid one.
    public boolean isSane() {
        check();
        return sane;
    }

    /// Returns an offset that is greater than the marker offset of every valid entry.
    public long nextOffset() {
        check();
        return lastOffset + 1;
    }

    public List<AbortedTransaction> entries() {
        var all = new ArrayList<AbortedTransaction>();
        visitFrom(baseOffset, all::add);
        return all;
    }

    /// Visits the entries whose marker is at or after `offset`, until the visitor returns false.
    ///
    /// @return false if the visitor stopped the iteration
    public boolean visitFrom(long offset, Predicate<AbortedTransaction> visitor) {
        check();
        if (written > 0 && offset <= lastOffset) {
            try (var open = disk.open(file)) {
                if (!visit(open, slotOf(open, offset), written, visitor)) {
                    return false;
                }
            }
        }
        return pending.isEmpty()
                || pending.stream()
                        .filter(entry -> entry.lastOffset() >= offset)
                        .allMatch(visitor);
    }

    /// Counts the file's valid entries on first use.
    private void check() {
        if (!checked && disk.exists(file)) {
            try (var open = disk.open(file)) {
                visit(open, written, (int) (open.size() / ENTRY_SIZE), this::count);
                sane = open.size() == (long) written * ENTRY_SIZE;
            }
        }
        checked = true;
    }

    private boolean count(AbortedTransaction entry) {
        if (entry.lastOffset() <= lastOffset || entry.firstOffset() > entry.lastOffset()) {
            return false;
        }
        lastOffset = entry.lastOffset();
        written++;
        return true;
    }

    private static boolean visit(LogFile open, int from, int end, Predicate<AbortedTransaction> visitor) {
        var bytes = Unpooled.buffer(Math.min(end - from, ENTRIES_PER_READ) * ENTRY_SIZE);
        for (var slot = from; slot < end; slot += ENTRIES_PER_READ) {
            open.read(bytes.clear(), (long) slot * ENTRY_SIZE, Math.min(end - slot, ENTRIES_PER_READ) * ENTRY_SIZE);
            while (bytes.isReadable(ENTRY_SIZE)) {
                var version = bytes.readShort();
                var entry =
                        new AbortedTransaction(bytes.readLong(), bytes.readLong(), bytes.readLong(), bytes.readLong());
                if (version != VERSION || !visitor.test(entry)) {
                    return false;
                }
            }
        }
        return true;
    }

    /// Returns the slot of the file's first entry whose marker is at or after `offset`.
    private int slotOf(LogFile open, long offset) {
        var bytes = Unpooled.buffer(Long.BYTES);
        var low = 0;
        var high = written;
        while (low < high) {
            var middle = (low + high) >>> 1;
            open.read(bytes.clear(), (long) middle * ENTRY_SIZE + LAST_OFFSET_AT, Long.BYTES);
            if (bytes.readLong() < offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /// Adds an entry. On a full disk, it stays in memory until [#writePending] succeeds.
    public void append(AbortedTransaction transaction) {
        check();
        pending.add(transaction);
        lastOffset = transaction.lastOffset();
        writePending();
    }

    /// Writes the pending entries, and returns false if the disk is full.
    public boolean writePending() {
        if (pending.isEmpty()) {
            return true;
        }
        var buffer = Unpooled.buffer(pending.size() * ENTRY_SIZE);
        for (var entry : pending) {
            buffer.writeShort(VERSION)
                    .writeLong(entry.producerId())
                    .writeLong(entry.firstOffset())
                    .writeLong(entry.lastOffset())
                    .writeLong(entry.lastStableOffset());
        }
        forced = false;
        try (var open = disk.open(file)) {
            open.write(buffer, (long) written * ENTRY_SIZE);
        } catch (DiskFullException _) {
            return false;
        }
        written += pending.size();
        pending.clear();
        return true;
    }

    /// Returns the marker offset of the first entry that is not in the file yet, or `Long.MAX_VALUE` if none.
    public long firstPending() {
        return pending.isEmpty() ? Long.MAX_VALUE : pending.getFirst().lastOffset();
    }

    /// Whether the file was written since the last call, and so needs an fsync.
    public boolean takeUnforced() {
        var result = !forced;
        forced = true;
        return result;
    }

    /// Removes invalid entries and the transactions aborted at or after `offset`.
    public void truncateTo(long offset) {
        check();
        pending.removeIf(entry -> entry.lastOffset() >= offset);
        if ((lastOffset >= offset || !sane) && disk.exists(file)) {
            try (var open = disk.open(file)) {
                written = slotOf(open, offset);
            }
            disk.truncate(file, (long) written * ENTRY_SIZE);
            sane = true;
            forced = false;
        }
        lastOffset = Math.min(lastOffset, offset - 1);
    }

    public Path file() {
        return file;
    }
}
