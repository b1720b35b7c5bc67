package io.highwater.broker.log.store;

import java.nio.file.Path;
import java.util.List;

/// The file system operations that the log uses. Every method may throw [DirectoryFaultException].
///
/// Nothing is durable until it is forced (fsynced): a file's content by [LogFile#force] or [#force], and its name by
/// [#forceDirectory]. Thread-safety: all methods may be called from any thread.
public interface Disk {
    /// The alignment that [#openDirect] requires, in bytes.
    int BLOCK_BYTES = 4096;

    /// Opens a file for reading and writing, creating it if necessary.
    LogFile open(Path file);

    /// Opens an empty file for writes that bypass the page cache, if the file system supports that. May write a
    /// block of zeros to it. The position, length and address of each write must be multiples of [#BLOCK_BYTES].
    default LogFile openDirect(Path file) {
        return open(file);
    }

    /// Maps the first `size` bytes of a file, creating it or extending it with zeros if necessary.
    MappedFile map(Path file, long size);

    boolean exists(Path path);

    /// Returns the file's size in bytes, or -1 if it does not exist.
    long size(Path file);

    /// Lists the files and directories directly inside `directory`, in no particular order.
    List<DiskEntry> list(Path directory);

    /// Creates the directory and any missing parents.
    void createDirectories(Path directory);

    /// Renames atomically, replacing an existing target file.
    void move(Path from, Path to);

    /// Deletes a file or an empty directory, if it exists.
    void delete(Path path);

    void truncate(Path file, long size);

    void setLastModified(Path file, long timeMs);

    /// Fsyncs a file's content. Does nothing if the file has been deleted in the meantime.
    void force(Path file);

    /// Fsyncs `directory`, which makes creations, renames and deletions inside it durable.
    void forceDirectory(Path directory);

    /// Reads the whole content of a small file.
    byte[] readAll(Path file);

    /// Writes a whole small file, not atomically and without an fsync.
    void write(Path file, byte[] content);

    /// Returns the usable space of the file system that contains `directory`.
    default long usableBytes(Path directory) {
        return Long.MAX_VALUE;
    }

    /// Returns the size of the file system that contains `directory`. 0 means that it and [#usableBytes] are
    /// unknown.
    default long totalBytes(Path directory) {
        return 0;
    }

    /// Returns the id of the operating system's current boot, or an empty string if unknown. While it is unchanged,
    /// no write is lost, even without an fsync.
    String bootId();

    /// Acquires an exclusive lock on `file`.
    ///
    /// @throws DirectoryInUseException if another process, or another log directory of this process, holds it
    DirectoryLock lock(Path file);

    /// Atomically replaces a small file, so that a crash leaves the old or the new content, and blocks until it is
    /// durable: writes a temporary file, fsyncs and renames it, and fsyncs the directory.
    default void replace(Path file, byte[] content) {
        var temporary = file.resolveSibling(file.getFileName() + ".tmp");
        try {
            write(temporary, content);
        } catch (DiskFullException e) {
            delete(temporary);
            throw e;
        }
        force(temporary);
        move(temporary, file);
        var directory = file.getParent();
        if (directory != null) {
            forceDirectory(directory);
        }
    }

    /// Reports a corrupt file and the action taken to the operator. May be called from any thread.
    default void reportDamage(Path file, String finding) {}
}
