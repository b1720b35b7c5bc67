package io.highwater.broker.log.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.log.recovery.ClosedLog;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskEntry;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.protocol.Uuid;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/// The file `.highwater-closed-logs`, which holds the state of every log in a directory at shutdown, so that startup
/// reads one file instead of thousands. It exists from a clean shutdown until the next startup.
///
/// Each entry is tied to the modification time of the partition's directory. If Apache Kafka or a user creates, renames
/// or deletes a file there in the meantime, startup reads the log's files instead.
///
/// Format: i32 version, u32 CRC-32C of the rest, i32 count, and for each log its directory's name and modification
/// time, its topic id, and the bytes of a [ClosedLog].
final class ClosedLogs {
    static final ClosedLogs NONE = new ClosedLogs(Map.of());

    private static final String FILE_NAME = ".highwater-closed-logs";
    private static final int VERSION = 1;
    private static final int HEADER_SIZE = 8;

    private final Map<String, Entry> entries;

    private ClosedLogs(Map<String, Entry> entries) {
        this.entries = entries;
    }

    /// The saved state of a log whose directory was last modified at `changedMs`.
    record Entry(long changedMs, Uuid topicId, ClosedLog log) {}

    /// Returns the saved state of the log in this directory, unless the directory has been modified since.
    Optional<Entry> in(DiskEntry folder) {
        return Optional.ofNullable(entries.get(folder.name()))
                .filter(entry -> entry.changedMs() == folder.lastModifiedMs());
    }

    /// Writes the file durably. On a full disk no file is left, which only slows the next start.
    static void write(Disk disk, Path directory, Collection<ClosedPartition> logs) {
        var changed =
                disk.list(directory).stream().collect(Collectors.toMap(DiskEntry::name, DiskEntry::lastModifiedMs));
        var known = logs.stream().filter(closed -> closed.log().isKnown()).toList();
        var buffer = Unpooled.buffer().writeInt(VERSION).writeInt(0).writeInt(known.size());
        for (var closed : known) {
            var folder = closed.partition().toString();
            write(folder.getBytes(UTF_8), buffer);
            buffer.writeLong(changed.getOrDefault(folder, -1L));
            buffer.writeLong(closed.topicId().msb()).writeLong(closed.topicId().lsb());
            write(closed.log().toBytes(), buffer);
        }
        buffer.setInt(4, checksum(buffer));
        try {
            disk.replace(directory.resolve(FILE_NAME), ByteBufUtil.getBytes(buffer));
        } catch (DiskFullException _) {
            // An interrupted shutdown may have left an old file.
            delete(disk, directory);
        }
    }

    private static void write(byte[] bytes, ByteBuf buffer) {
        buffer.writeInt(bytes.length).writeBytes(bytes);
    }

    private static int checksum(ByteBuf buffer) {
        var crc = new CRC32C();
        crc.update(buffer.nioBuffer(HEADER_SIZE, buffer.writerIndex() - HEADER_SIZE));
        return (int) crc.getValue();
    }

    /// Reads the file. The result has no entries if the file is missing, corrupt or of another version.
    static ClosedLogs read(Disk disk, Path directory) {
        var file = directory.resolve(FILE_NAME);
        if (!disk.exists(file)) {
            return NONE;
        }
        var buffer = Unpooled.wrappedBuffer(disk.readAll(file));
        if (buffer.readableBytes() < HEADER_SIZE
                || buffer.readInt() != VERSION
                || buffer.readInt() != checksum(buffer)) {
            disk.reportDamage(file, "the file is corrupt or of another version; the logs are read instead");
            return NONE;
        }
        return decode(buffer);
    }

    private static ClosedLogs decode(ByteBuf buffer) {
        var entries = new HashMap<String, Entry>();
        for (var left = buffer.readInt(); left > 0; left--) {
            var folder = new String(readBytes(buffer), UTF_8);
            var changedMs = buffer.readLong();
            var topicId = new Uuid(buffer.readLong(), buffer.readLong());
            entries.put(folder, new Entry(changedMs, topicId, ClosedLog.of(readBytes(buffer))));
        }
        return new ClosedLogs(entries);
    }

    private static byte[] readBytes(ByteBuf buffer) {
        var bytes = new byte[buffer.readInt()];
        buffer.readBytes(bytes);
        return bytes;
    }

    static void delete(Disk disk, Path directory) {
        disk.delete(directory.resolve(FILE_NAME));
    }
}
