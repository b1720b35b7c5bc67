package io.highwater.broker.server;

import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.log.store.ForwardingDisk;
import io.highwater.broker.log.store.ForwardingLogFile;
import io.highwater.broker.log.store.LogFile;
import io.highwater.broker.log.store.MappedFile;
import io.highwater.broker.log.store.SystemDisk;
import io.netty.buffer.ByteBuf;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

/// A disk that limits the total size of a folder, including files written by others. As on a real full disk, a write
/// stores as much as fits and then fails.
///
/// Mounting a small file system would need privileges that few builds have.
final class SmallDisk extends ForwardingDisk {
    private final Path folder;
    private final long bytes;

    /// @param bytes maximum total size of the files below `folder`
    SmallDisk(Path folder, long bytes) {
        super(new SystemDisk());
        this.folder = folder;
        this.bytes = bytes;
    }

    /// Returns the free space in bytes.
    int room() {
        return Math.toIntExact(Math.max(0, bytes - used(folder.toFile())));
    }

    /// Returns a view of this disk that reports its size, so that a broker keeps a reserve on it.
    Disk measurable() {
        return new ForwardingDisk(this) {
            @Override
            public long usableBytes(Path directory) {
                return room();
            }

            @Override
            public long totalBytes(Path directory) {
                return bytes;
            }
        };
    }

    @Override
    public long totalBytes(Path directory) {
        return 0;
    }

    private static long used(File place) {
        File[] inside = place.listFiles();
        return inside == null
                ? place.length()
                : Stream.of(inside).mapToLong(SmallDisk::used).sum();
    }

    private static DiskFullException full(Path file, long position) {
        return new DiskFullException("write", file, position, new IOException("No space left on device"));
    }

    @Override
    public LogFile openDirect(Path file) {
        return open(file);
    }

    @Override
    public LogFile open(Path file) {
        return new SmallLogFile(super.open(file));
    }

    @Override
    public MappedFile map(Path file, long size) {
        if (size - Math.max(0, size(file)) > room()) {
            throw full(file, size);
        }
        return super.map(file, size);
    }

    @Override
    public void write(Path file, byte[] content) {
        int room = room() + (int) Math.max(0, size(file));
        super.write(file, Arrays.copyOf(content, Math.min(room, content.length)));
        if (room < content.length) {
            throw full(file, room);
        }
    }

    private final class SmallLogFile extends ForwardingLogFile {
        SmallLogFile(LogFile file) {
            super(file);
        }

        @Override
        public void write(ByteBuf source, long position) {
            long room = room() + size() - position;
            int length = (int) Math.min(room, source.readableBytes());
            super.write(source.slice(source.readerIndex(), length), position);
            if (length < source.readableBytes()) {
                throw full(path(), position + length);
            }
        }
    }
}
