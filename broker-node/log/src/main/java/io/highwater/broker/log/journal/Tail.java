package io.highwater.broker.log.journal;

import io.highwater.broker.log.store.LogFile;
import java.util.Optional;

/// The unflushed end of a segment. Captured on the log's thread, and passed to [Journal#commit] on any thread.
public final class Tail {
    /// A longer tail is not worth being written twice.
    static final int MAX_BYTES = 256 * 1024;

    final JournaledFile file;
    final JournaledFile.Mark end;
    final int length;
    /// See [JournaledNames#changes].
    final long changes;

    Tail(JournaledFile file, JournaledFile.Mark end, int length, long changes) {
        this.file = file;
        this.end = end;
        this.length = length;
        this.changes = changes;
    }

    /// Empty when the file needs a force of its own: it has no journal, was not forced since it was opened or cut, or
    /// has grown by more than 256 KiB.
    public static Optional<Tail> of(LogFile file) {
        return file instanceof JournaledFile journaled ? journaled.tail() : Optional.empty();
    }

    /// The journal that can take it.
    public Journal journal() {
        return file.journal();
    }

    /// Returns the number of bytes that this tail counts against [Journal#MAX_COMMIT_BYTES].
    public int bytes() {
        return Frame.entryBytes(file.name(), length);
    }
}
