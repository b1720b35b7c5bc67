package io.highwater.broker.log.store;

import java.io.IOException;
import java.nio.file.Path;

/// The disk is full. Unlike every other fault, this one is temporary: the caller removes what it wrote in part and
/// refuses the append. The append may be repeated once there is room.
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

    /// For a force of `path`, which cannot be repeated: the data may be gone from the page cache.
    public DirectoryFaultException asFaultOfForce(Path path) {
        return new DirectoryFaultException("force", path, WHOLE_FILE, new IOException(getMessage(), this));
    }
}
