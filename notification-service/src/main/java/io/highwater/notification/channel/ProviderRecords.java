package io.highwater.notification.channel;

import java.util.Set;
/// Port: what providers inside this process have noted about their calls and recipients.

public interface ProviderRecords {
    /// Stores what is new with the current transaction, which is the one that stores the outcomes of these calls. For
    /// one thread at a time.
    void store();

    /// Deletes what names one of these addresses, with the current transaction. A message is deleted with its delivery.
    void forget(Set<String> addresses);
}
