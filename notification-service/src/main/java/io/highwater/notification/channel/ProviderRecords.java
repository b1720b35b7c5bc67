package io.highwater.notification.channel;

import java.util.Set;
/// Stores and erases the data that in-process (fake) providers record about their calls and recipients.

public interface ProviderRecords {
    /// Stores the buffered records in the current transaction, which also stores the outcomes of these calls. Must
    /// not be called concurrently.
    void store();

    /// Deletes the records that contain an address of the user, in the current transaction. Messages are deleted
    /// with their deliveries instead.
    ///
    /// @param addresses the addresses of the user's deliveries
    void forget(String userId, Set<String> addresses);
}
