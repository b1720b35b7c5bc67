package io.highwater.notification.delivery;

import java.time.Instant;

/// Reads what must be known of a user before an event becomes deliveries.
public interface RecipientRepository {
    /// Until the transaction ends, the user cannot be erased: the erasure would miss its deliveries.
    Recipient lock(String userId, String eventId, Instant happenedAt);

    /// The user of an event.
    ///
    /// @param erasedSince whether the user was erased after it had happened
    /// @param alreadyNotified whether it has deliveries. Those that this transaction has not flushed do not count.
    record Recipient(long preferencesVersion, boolean erasedSince, boolean alreadyNotified) {}
}
