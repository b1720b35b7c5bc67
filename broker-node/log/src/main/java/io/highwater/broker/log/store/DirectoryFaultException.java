package io.highwater.broker.log.store;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Objects;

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
        // These exceptions have only the path as their message.
        var reason = switch (cause) {
            case AccessDeniedException _ -> "permission denied";
            case NoSuchFileException _ -> "there is no such file";
            case FileAlreadyExistsException _, NotDirectoryException _ -> "a file or a link is in the way";
            default -> Objects.requireNonNullElse(cause.getMessage(), cause.toString());
        };
        return "cannot %s %s%s: %s".formatted(action, path, where, reason);
    }

    /// Whether access to this one file was denied, which does not indicate a disk failure.
    public boolean isPermission() {
        return getCause() instanceof AccessDeniedException;
    }
}
