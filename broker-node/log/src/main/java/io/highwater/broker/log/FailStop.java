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

    /// Runs a change unless the log has failed. A directory fault during the change marks the log as failed.
    <T> T guard(Supplier<T> change) {
        requireNoFault();
        try {
            return change.get();
        } catch (DirectoryFaultException e) {
            fail(e);
            throw e;
        }
    }

    /// Rethrows the first fault, if any.
    void requireNoFault() {
        if (fault != null) {
            throw fault;
        }
    }

    /// Stores `cause` if it is the first fault. Any failure of a task that accesses the files counts as a fault.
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
