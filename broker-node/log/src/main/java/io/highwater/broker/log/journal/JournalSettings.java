package io.highwater.broker.log.journal;

import java.util.Collection;
import java.util.function.Consumer;

/// The settings of a [Journal].
///
/// @param bytes the combined size of the two journal files; 0 disables the journal
/// @param salt a random number unknown to clients, so that no record can be mistaken for a frame
/// @param forces runs the fsyncs of many files
public record JournalSettings(long bytes, long salt, Parallel forces) {
    /// Settings that disable the journal. A leftover journal is still replayed.
    public static final JournalSettings OFF = new JournalSettings(0, 0, Collection::forEach);

    /// Applies an action to all elements, in any order and on any threads, and returns when all are done.
    public interface Parallel {
        <T> void forEach(Collection<T> all, Consumer<T> work);
    }
}
