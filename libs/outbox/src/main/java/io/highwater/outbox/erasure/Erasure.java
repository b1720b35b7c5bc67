package io.highwater.outbox.erasure;

import java.util.Collection;
import java.util.List;

/// Erases what the libraries keep for business keys, as a bean: ended sagas with their timelines, stored replies and
/// responses, scheduled messages, sent outbox rows, and the dead letters of this application's groups. The ids of
/// handled messages stay, so a repeated message takes no second effect. With tenants, it acts for the current one.
///
/// A message belongs to a key if that is its record key, subject or correlation id, in any topic. A saga belongs to its
/// business key and to its id.
///
/// Thread-safety: any thread.
public interface Erasure {
    /// Erases, in transactions of its own. It waits up to ten seconds for the relay to confirm the outbox rows, and
    /// reads the dead letter topics. A repetition is harmless, and finishes what a failure has interrupted.
    ///
    /// @param keys 1 to 1,000 keys of 1 to 256 characters, such as the ids of a customer and of their trips
    /// @throws ErasureRefusedException if a saga with one of the keys has not ended. Nothing is erased then
    /// @throws IllegalStateException in a transaction
    ErasureReport erase(Collection<String> keys);

    /// Calls [#erase(Collection)] with one key.
    default ErasureReport erase(String key) {
        return erase(List.of(key));
    }
}
