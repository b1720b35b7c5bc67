package io.highwater.broker.log.journal;

import java.util.Collection;
import java.util.function.Consumer;

/// @param bytes  size of both files of a journal together; with 0 it takes nothing
/// @param salt   a random number that no client knows, so that no record can pass for a frame
/// @param forces runs the forces of many files
public record JournalSettings(long bytes, long salt, Parallel forces) {
    /// A journal that takes nothing, and still restores what an earlier one has left.
    public static final JournalSettings OFF = new JournalSettings(0, 0, Collection::forEach);

    /// Does the same to all, in any order and on any threads, and returns when all is done.
    public interface Parallel {
        <T> void forEach(Collection<T> all, Consumer<T> work);
    }
}
