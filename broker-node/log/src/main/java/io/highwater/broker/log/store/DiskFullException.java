package io.highwater.broker.log.store;

import java.io.IOException;
import java.nio.file.Path;

/// Signals that the disk is full. Unlike other disk failures, this one is temporary: the caller removes its partial
/// write and rejects the append, which may be retried once space is available.
public final class DiskFullException extends DirectoryFaultException {
    private static final long serialVersionUID = 1;

    /// Creates the exception for an `action` on `path` that ran out of space at byte `position`.
    public DiskFullException(String action, Path path, long position, IOException cause) {
        super(action, path, position, cause);
    }

    /// Creates the exception for a lack of space that has no underlying operating system error.
    public DiskFullException(String action, Path path, String reason) {
        this(action, path, WHOLE_FILE, new IOException(reason));
    }

    /// Converts this to a permanent failure. An fsync cannot be retried: the page cache may have dropped the data.
    public DirectoryFaultException asFaultOfForce(Path path) {
        return new DirectoryFaultException("force", path, WHOLE_FILE, new IOException(getMessage(), this));
    }
}
