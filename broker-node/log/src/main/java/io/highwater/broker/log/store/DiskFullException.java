package io.highwater.broker.log.store;

import java.io.IOException;
import java.nio.file.Path;

/// Signals that the disk is full. Unlike other disk failures, this one is temporary: the caller removes its partial
/// write and rejects the append, which may be retried once space is available.
public final class DiskFullException extends DirectoryFaultException {
    private static final long serialVersionUID = 1;

    /// No room while doing `action` on `path` at byte `position`.
    public DiskFullException(String action, Path path, long position, IOException cause) {
        super(action, path, position, cause);
    }

    /// No room for `action` on `path`, although the operating system has reported no error.
    public DiskFullException(String action, Path path, String reason) {
        this(action, path, WHOLE_FILE, new IOException(reason));
    }

    /// Converts this to a permanent failure. An fsync cannot be retried: the page cache may have dropped the data.
    public DirectoryFaultException asFaultOfForce(Path path) {
        return new DirectoryFaultException("force", path, WHOLE_FILE, new IOException(getMessage(), this));
    }
}
