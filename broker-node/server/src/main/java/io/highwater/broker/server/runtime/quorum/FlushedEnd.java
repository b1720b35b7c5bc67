package io.highwater.broker.server.runtime.quorum;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.log.store.LogFile;
import io.netty.buffer.Unpooled;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/// The file `flushed-end` next to the metadata log, with the offset up to which the log was flushed. A crash may lose
/// records after that offset; records missing before it indicate corruption.
///
/// An increase is not fsynced, so a crash may leave a lower offset or an unreadable file.
final class FlushedEnd {
    private static final String FILE_NAME = "flushed-end";
    private static final Pattern CONTENT = Pattern.compile("(\\d{20}) ([0-9a-f]{8})\n");

    private final Disk disk;
    private final Path file;
    private long offset;

    /// Reads the file, if it exists. Blocking.
    FlushedEnd(Disk disk, Path directory) {
        this.disk = disk;
        this.file = directory.resolve(FILE_NAME);
        this.offset = disk.exists(file) ? parse(new String(disk.readAll(file), US_ASCII)) : 0;
    }

    private long parse(String content) {
        var found = CONTENT.matcher(content);
        if (found.matches() && found.group(2).equals(checksum(found.group(1)))) {
            return Long.parseLong(found.group(1));
        }
        if (!content.isEmpty()) {
            disk.reportDamage(file, "it is not what was written; it is written anew with the next record");
        }
        return 0;
    }

    private static String checksum(String digits) {
        var checksum = new CRC32C();
        checksum.update(digits.getBytes(US_ASCII));
        return HexFormat.of().toHexDigits((int) checksum.getValue());
    }

    Path file() {
        return file;
    }

    /// Returns the flushed offset; 0 if unknown.
    long offset() {
        return offset;
    }

    /// Raises the stored offset after a flush.
    void rise(long flushed) {
        if (flushed <= offset) {
            return;
        }
        try (LogFile open = disk.open(file)) {
            write(open, flushed);
        } catch (DiskFullException _) {
            // The lower offset in the file remains valid.
        }
    }

    /// Lowers the stored offset before the log is truncated, and returns when the change is durable.
    void fall(long end) {
        if (end >= offset) {
            return;
        }
        try (LogFile open = disk.open(file)) {
            write(open, end);
            open.force();
        }
    }

    private void write(LogFile open, long value) {
        String digits = Digits.of(value, 20);
        open.write(Unpooled.copiedBuffer(digits + " " + checksum(digits) + "\n", US_ASCII), 0);
        offset = value;
    }
}
