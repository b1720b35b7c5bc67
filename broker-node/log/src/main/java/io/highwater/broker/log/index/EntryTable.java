package io.highwater.broker.log.index;

import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.log.store.MappedFile;
import io.netty.buffer.Unpooled;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A table of fixed-size index entries, and the file that stores it.
///
/// A table of up to one page lives on the heap and is written by [#publish]. Most logs of a node never need more, and
/// unmapping a file briefly stops all threads of the process. A larger table is memory-mapped and grows by doubling.
///
/// Until [#seal], the file is padded with zeros, by which Kafka's tools recognize an index in use. A sealed file is
/// exactly as long as its content. After a crash, an index that was not sealed is rebuilt.
///
/// Thread-safety: none.
final class EntryTable implements AutoCloseable {
    private static final int SMALL_BYTES = 4096;
    private static final int FIRST_BYTES = 64;

    /// Stands in for the bytes that a truncated file lacks, which must not look like valid entries.
    private static final byte ABSENT = -1;

    private final Disk disk;
    private final int entrySize;
    private final int maxCount;
    private final Path file;
    private int count;
    private long fileSize;
    private byte @Nullable [] small;
    private @Nullable MappedFile mapping;
    /// The number of entries in the file. Later entries are only in `small`.
    private int written;

    /// Writes one entry at a byte position in the table.
    interface Entry {
        void write(MemorySegment table, long at);
    }

    /// Creates a table for a file of `fileSize` bytes that already contains `count` entries.
    EntryTable(Disk disk, Path file, int entrySize, int maxBytes, int count, long fileSize) {
        this.disk = disk;
        this.file = file;
        this.entrySize = entrySize;
        this.maxCount = maxBytes / entrySize;
        this.count = count;
        this.written = count;
        this.fileSize = fileSize;
    }

    Path file() {
        return file;
    }

    int count() {
        return count;
    }

    boolean isFull() {
        return count >= maxCount;
    }

    /// Whether at most one more entry fits.
    boolean isAlmostFull() {
        return count >= maxCount - 1;
    }

    /// Whether the last entry is not in the file: it is padding, as in a file that was never sealed, or the file is
    /// shorter than the size it was opened with.
    boolean isIncomplete() {
        if (count == 0) {
            return false;
        }
        var last = bytes().asSlice((count - 1L) * entrySize, entrySize).toArray(ValueLayout.JAVA_BYTE);
        return (last[0] == 0 || last[0] == ABSENT)
                && IntStream.range(1, entrySize).allMatch(i -> last[i] == last[0]);
    }

    /// Returns the entries, loading them on first use.
    MemorySegment bytes() {
        if (mapping != null) {
            return mapping.bytes();
        }
        if (small == null && fileSize > SMALL_BYTES) {
            return map(fileSize);
        }
        return MemorySegment.ofArray(small(count));
    }

    private MemorySegment map(long size) {
        mapping = disk.map(file, size);
        fileSize = mapping.bytes().byteSize();
        return mapping.bytes();
    }

    /// Returns the heap table, with capacity for at least `entries` entries.
    private byte[] small(int entries) {
        if (small == null) {
            small = read();
        }
        if (small.length < entries * entrySize) {
            small = Arrays.copyOf(small, Math.max(entries * entrySize, Math.max(FIRST_BYTES, small.length * 2)));
        }
        return small;
    }

    private byte[] read() {
        var content = count > 0 && disk.exists(file) ? disk.readAll(file) : new byte[0];
        var entries = Arrays.copyOf(content, count * entrySize);
        if (content.length < entries.length) {
            Arrays.fill(entries, content.length, entries.length, ABSENT);
        }
        return entries;
    }

    /// Appends an entry. A full disk leaves the table unchanged.
    void add(Entry entry) {
        if (isFull()) {
            throw new IllegalStateException("index %s is full with %s entries".formatted(file, count));
        }
        put(count, entry);
        count++;
    }

    void replaceLast(Entry entry) {
        put(count - 1, entry);
    }

    private void put(int slot, Entry entry) {
        var at = (long) slot * entrySize;
        var end = at + entrySize;
        if (mapping == null && end <= SMALL_BYTES && (small != null || fileSize <= SMALL_BYTES)) {
            ensureFile();
            entry.write(MemorySegment.ofArray(small(slot + 1)), at);
            written = Math.min(written, slot);
        } else {
            if (end > fileSize || small != null) {
                grow(end);
            }
            entry.write(bytes(), at);
        }
    }

    private void grow(long end) {
        writeSmall();
        small = null;
        unmap();
        var doubled = Math.max(end, fileSize * 2);
        map(Math.min(doubled / entrySize, maxCount) * entrySize);
    }

    private void writeSmall() {
        if (small == null || written == count) {
            return;
        }
        var from = written * entrySize;
        var news = new byte[(count - written + 1) * entrySize];
        System.arraycopy(small, from, news, 0, news.length - entrySize);
        // Update the size first: on a full disk, the write may be partial.
        fileSize = Math.max(fileSize, from + news.length);
        try (var open = disk.open(file)) {
            open.write(Unpooled.wrappedBuffer(news), from);
        }
        written = count;
    }

    /// Writes the new entries to the file. On a full disk, a later call writes them.
    void publish() {
        try {
            writeSmall();
        } catch (DiskFullException _) {
            // Nothing relies on the file before it is sealed.
        }
    }

    /// Returns a blocking supplier, usable on any thread, of the entries written so far. It omits later bytes of
    /// the file, which may predate a crash or truncation.
    Supplier<byte[]> stored() {
        var size = (small == null ? count : written) * entrySize;
        return () -> {
            var content = size > 0 && disk.exists(file) ? disk.readAll(file) : new byte[0];
            return content.length > size ? Arrays.copyOf(content, size) : content;
        };
    }

    /// Removes all entries from slot `newCount` on.
    void cutTo(int newCount) {
        count = Math.min(count, newCount);
        written = Math.min(written, count);
    }

    void ensureFile() {
        if (fileSize == 0 && count == 0 && !disk.exists(file)) {
            disk.write(file, new byte[0]);
        }
    }

    /// Writes the buffered entries, unmaps the file and trims it to its content. On a full disk the file is left
    /// empty, and the next start does not trust it.
    void seal() {
        unmap();
        try {
            writeSmall();
        } catch (DiskFullException _) {
            if (disk.exists(file)) {
                disk.truncate(file, 0);
            }
            fileSize = 0;
            written = 0;
            return;
        }
        small = null;
        var size = (long) count * entrySize;
        if (fileSize > size && disk.exists(file)) {
            disk.truncate(file, size);
        }
        fileSize = size;
    }

    private void unmap() {
        if (mapping != null) {
            mapping.close();
            mapping = null;
        }
    }

    /// Frees the memory without changing the file.
    @Override
    public void close() {
        small = null;
        unmap();
    }
}
