package io.highwater.broker.log.journal;

import io.highwater.broker.log.store.LogFile;
import java.util.Optional;

/// The unflushed end of a segment. Captured on the log's thread, and passed to [Journal#commit] on any thread.
public final class Tail {
    /// The maximum size of a tail. A larger one is not worth writing twice.
    static final int MAX_BYTES = 256 * 1024;

    final JournaledFile file;
    final JournaledFile.Mark end;
    final int length;
    /// The value of [JournaledNames#changes] when the tail was created.
    final long changes;

    Tail(JournaledFile file, JournaledFile.Mark end, int length, long changes) {
        this.file = file;
        this.end = end;
        this.length = length;
        this.changes = changes;
    }

    /// Returns the file's tail, or empty if the file needs its own fsync: it has no journal, was not fsynced since
    /// it was opened or truncated, or has grown by more than 256 KiB.
    public static Optional<Tail> of(LogFile file) {
        return file instanceof JournaledFile journaled ? journaled.tail() : Optional.empty();
    }

    public Journal journal() {
        return file.journal();
    }

    /// Returns the number of bytes that this tail counts against [Journal#MAX_COMMIT_BYTES].
    public int bytes() {
        return Frame.entryBytes(file.name(), length);
    }
}
