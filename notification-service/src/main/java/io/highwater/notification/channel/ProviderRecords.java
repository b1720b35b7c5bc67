package io.highwater.notification.channel;

import java.util.Set;
/// Stores and erases what providers inside this process have noted about their calls and recipients.

public interface ProviderRecords {
    /// Stores what is new with the current transaction, which is the one that stores the outcomes of these calls. For
    /// one thread at a time.
    void store();

    /// Deletes what names an address of the user, with the current transaction. A message is deleted with its delivery.
    ///
    /// @param addresses those of the user's deliveries
    void forget(String userId, Set<String> addresses);
}
