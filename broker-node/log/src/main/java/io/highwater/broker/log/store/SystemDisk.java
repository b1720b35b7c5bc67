package io.highwater.broker.log.store;

import static io.highwater.broker.log.store.DirectoryFaultException.WHOLE_FILE;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;

/// A [Disk] on the operating system's file system.
///
/// Calling threads must not be interrupted, because the JDK then closes the file channel that they are using.
public final class SystemDisk implements Disk {
    private static final int ZEROS = 64 * 1024;
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    @Override
    public LogFile open(Path file) {
        return attempt(
                "open",
                file,
                () -> new SystemLogFile(
                        file,
                        FileChannel.open(
                                file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)));
    }

    @Override
    public LogFile openDirect(Path file) {
        try {
            // The JDK requires multiples of the file system's block size, which is larger on ZFS and NFS.
            if (BLOCK_BYTES % Files.getFileStore(file).getBlockSize() == 0) {
                // Uses reflection, because not every JDK has this option.
                var direct = (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                        .getField("DIRECT")
                        .get(null);
                try (var trial = FileChannel.open(file, StandardOpenOption.WRITE, direct)) {
                    // Some file systems accept the option but reject the write.
                    trial.write(ByteBuffer.allocate(BLOCK_BYTES), 0);
                }
                return new SystemLogFile(file, FileChannel.open(file, StandardOpenOption.WRITE, direct));
            }
        } catch (IOException | UnsupportedOperationException | ReflectiveOperationException _) {
            // Not every file system supports direct I/O. Any other fault recurs in the ordinary open below.
        }
        return open(file);
    }

    @Override
    public MappedFile map(Path file, long size) {
        return attempt("map", file, () -> {
            try (var channel = FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                fillWithZeros(channel, size);
                return mapping(channel, size);
            }
        });
    }

    // The arena lives as long as the mapping, whose close() closes it.
    @SuppressWarnings("MustBeClosedChecker")
    private static SystemMapping mapping(FileChannel channel, long size) throws IOException {
        var arena = Arena.ofShared();
        try {
            return new SystemMapping(arena, channel.map(MapMode.READ_WRITE, 0, size, arena));
        } catch (IOException e) {
            arena.close();
            throw e;
        }
    }

    /// Allocates the file's blocks. On a full disk, accessing a hole in a mapped file would crash the process,
    /// whereas a write throws an exception.
    private static void fillWithZeros(FileChannel channel, long size) throws IOException {
        var position = channel.size();
        while (position < size) {
            var zeros = ByteBuffer.allocate((int) Math.min(size - position, ZEROS));
            position += channel.write(zeros, position);
        }
    }

    @Override
    public boolean exists(Path path) {
        return Files.exists(path);
    }

    @Override
    public long size(Path file) {
        return attempt("read the size of", file, () -> {
            try {
                return Files.size(file);
            } catch (NoSuchFileException _) {
                return -1L;
            }
        });
    }

    @Override
    public List<DiskEntry> list(Path directory) {
        return attempt("list", directory, () -> {
            var entries = new ArrayList<DiskEntry>();
            try (var children = Files.newDirectoryStream(directory)) {
                for (var child : children) {
                    addIfThere(child, entries);
                }
            }
            return entries;
        });
    }

    private static void addIfThere(Path child, List<DiskEntry> entries) throws IOException {
        try {
            var attributes = Files.readAttributes(child, BasicFileAttributes.class);
            entries.add(new DiskEntry(
                    String.valueOf(child.getFileName()),
                    attributes.size(),
                    attributes.lastModifiedTime().toMillis(),
                    attributes.isDirectory()));
        } catch (NoSuchFileException _) {
            // The file was deleted after the listing, for example with a retired segment.
        }
    }

    @Override
    public void createDirectories(Path directory) {
        // For an existing directory, the JDK throws and catches an exception, which startup would pay per partition.
        attempt(
                "create",
                directory,
                () -> Files.isDirectory(directory) ? directory : Files.createDirectories(directory));
    }

    @Override
    public void move(Path from, Path to) {
        attempt(
                "rename",
                from,
                () -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING));
    }

    @Override
    public void delete(Path path) {
        attempt("delete", path, () -> Files.deleteIfExists(path));
    }

    @Override
    public void truncate(Path file, long size) {
        attempt("truncate", file, () -> {
            try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                return channel.truncate(size);
            }
        });
    }

    @Override
    public void setLastModified(Path file, long timeMs) {
        attempt("date", file, () -> Files.setLastModifiedTime(file, FileTime.fromMillis(timeMs)));
    }

    @Override
    public void force(Path file) {
        attempt("force", file, () -> {
            try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.force(true);
                return true;
            } catch (NoSuchFileException _) {
                // The file was deleted after the flush was prepared, and needs no fsync.
                return false;
            }
        });
    }

    @Override
    public void forceDirectory(Path directory) {
        attempt("force", directory, () -> {
            try (var channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                channel.force(true);
                return true;
            }
        });
    }

    @Override
    public byte[] readAll(Path file) {
        return attempt("read", file, () -> Files.readAllBytes(file));
    }

    @Override
    public void write(Path file, byte[] content) {
        attempt("write", file, () -> Files.write(file, content));
    }

    @Override
    public long usableBytes(Path directory) {
        return directory.toFile().getUsableSpace();
    }

    @Override
    public long totalBytes(Path directory) {
        return directory.toFile().getTotalSpace();
    }

    /// Returns the kernel's boot id on Linux, and an empty string elsewhere.
    @Override
    public String bootId() {
        try {
            return Files.readString(BOOT_ID).strip();
        } catch (IOException _) {
            return "";
        }
    }

    @Override
    public DirectoryLock lock(Path file) {
        return attempt("lock", file, () -> {
            var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            try {
                if (channel.tryLock() != null) {
                    return new SystemLock(file, channel);
                }
            } catch (OverlappingFileLockException _) {
                // The JDK throws this exception if this process already holds the lock.
            }
            channel.close();
            throw new DirectoryInUseException(file);
        });
    }

    private static <T> T attempt(String action, Path file, Attempt<T> attempt) {
        try {
            return attempt.run();
        } catch (IOException e) {
            throw fault(action, file, WHOLE_FILE, e);
        }
    }

    /// Translates an I/O error into an exception. A full disk is temporary, and any other fault is permanent.
    static DirectoryFaultException fault(String action, Path file, long position, IOException cause) {
        return DiskFullMessages.match(cause)
                ? new DiskFullException(action, file, position, cause)
                : new DirectoryFaultException(action, file, position, cause);
    }

    /// A file operation that may throw an `IOException`.
    private interface Attempt<T> {
        T run() throws IOException;
    }

    /// A mapping with its own arena, so that whichever thread owns the log at that time can close it.
    private record SystemMapping(Arena arena, MemorySegment bytes) implements MappedFile {
        @Override
        public void close() {
            arena.close();
        }
    }

    /// A file lock, which is held until its channel is closed.
    private record SystemLock(Path file, FileChannel channel) implements DirectoryLock {
        @Override
        public void close() {
            attempt("unlock", file, () -> {
                channel.close();
                return true;
            });
        }
    }
}
