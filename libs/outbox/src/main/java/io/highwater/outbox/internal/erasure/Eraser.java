package io.highwater.outbox.internal.erasure;

import java.util.Collection;
import java.util.List;
import java.util.Set;

/// Erases the current tenant's data in one place. If it is declared as a bean, each erasure calls it, in the order of
/// the beans and outside a transaction.
public interface Eraser {
    /// The order of the sagas' eraser, which can still refuse.
    int FIRST = 1;

    /// The order of the erasers of other tables.
    int TABLES = 2;

    /// The order of the outbox's eraser, because a scheduled message may have moved there meanwhile.
    int OUTBOX = 3;

    /// The order of the erasers that need to know the topics.
    int LAST = 4;

    /// The SQL condition for a message, in the columns of the outbox, that belongs to one of the `:keys`.
    String HAS_KEY = "(message_key = ANY (:keys) OR subject = ANY (:keys) OR correlation_id = ANY (:keys))";

    /// Is called before anything is erased.
    ///
    /// @return further keys under which the same data is kept
    /// @throws io.highwater.outbox.erasure.ErasureRefusedException if the data is still needed
    default Collection<String> check(Set<String> keys) {
        return List.of();
    }

    void erase(Set<String> keys, Findings findings);
}
