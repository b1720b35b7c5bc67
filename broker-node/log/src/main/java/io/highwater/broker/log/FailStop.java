package io.highwater.broker.log;

import io.highwater.broker.log.store.DirectoryFaultException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Blocks all changes to a log after its first disk failure. After a failed fsync the contents of the disk are unknown,
/// and another fsync would only hide that.
///
/// Thread-safety: none; owned by the log's shard.
final class FailStop {
    private final Path directory;
    private @Nullable DirectoryFaultException fault;

    FailStop(Path directory) {
        this.directory = directory;
    }

    /// Makes a change of the log, unless the log has failed. A fault during the change is the first one.
    <T> T guard(Supplier<T> change) {
        requireNoFault();
        try {
            return change.get();
        } catch (DirectoryFaultException e) {
            fail(e);
            throw e;
        }
    }

    /// Throws the first fault again, if there was one.
    void requireNoFault() {
        if (fault != null) {
            throw fault;
        }
    }

    /// Remembers `cause` if it is the first fault. Any failure of a task that works on the files counts as one.
    void fail(Throwable cause) {
        if (fault == null) {
            fault = cause instanceof DirectoryFaultException known
                    ? known
                    : new DirectoryFaultException(
                            "use", directory, DirectoryFaultException.WHOLE_FILE, new IOException(cause));
        }
    }

    boolean hasFailed() {
        return fault != null;
    }
}
