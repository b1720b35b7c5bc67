package io.highwater.notification.delivery;

import java.time.Instant;

/// Reads the state of a user that decides whether an event creates deliveries.
public interface RecipientRepository {
    /// Reads the recipient, and blocks an erasure until commit, because it would miss the new deliveries.
    Recipient lock(String userId, String eventId, Instant happenedAt);

    /// The state of the user that an event concerns.
    ///
    /// @param erasedSince whether the user was erased after the event occurred
    /// @param alreadyNotified whether the event already has deliveries, not counting unflushed ones of this
    ///     transaction
    record Recipient(long preferencesVersion, boolean erasedSince, boolean alreadyNotified) {}
}
