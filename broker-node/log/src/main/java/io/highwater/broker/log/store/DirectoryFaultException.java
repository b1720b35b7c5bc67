package io.highwater.broker.log.store;

import io.highwater.files.FileFault;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;

/// Signals a disk failure: a file in a log directory could not be read, written or fsynced.
///
/// The directory's owner takes it offline. A log that has thrown this exception must not acknowledge anything more,
/// because after a failed write or fsync the page cache may differ from the disk.
public class DirectoryFaultException extends RuntimeException {
    /// The position value for a fault that concerns the whole file.
    public static final long WHOLE_FILE = -1;

    private static final long serialVersionUID = 1;

    /// Creates the exception for a failed `action` on `path`, at byte `position` or [#WHOLE_FILE].
    public DirectoryFaultException(String action, Path path, long position, IOException cause) {
        super(describe(action, path, position, cause), cause);
    }

    private static String describe(String action, Path path, long position, IOException cause) {
        var where = position == WHOLE_FILE ? "" : " at position " + position;
        return "cannot %s %s%s: %s".formatted(action, path, where, FileFault.reason(path, cause));
    }

    /// Whether access to this one file was denied, which does not indicate a disk failure.
    public boolean isPermission() {
        return getCause() instanceof AccessDeniedException;
    }
}
