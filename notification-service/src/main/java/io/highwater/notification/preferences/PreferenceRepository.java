package io.highwater.notification.preferences;

import java.time.Instant;
import java.util.Optional;

/// Stores and finds preferences.
public interface PreferenceRepository {
    /// Returns the stored preferences, or empty if the user never set any.
    Optional<Preferences> find(String userId);

    /// Replaces the user's choices, and returns the stored preferences with their new version.
    Preferences save(String userId, Choices choices);

    /// Clears the user's choices and records the erasure time. Waits for transactions that are creating deliveries
    /// for the user, and blocks new ones until the current transaction ends.
    ///
    /// @return the cleared preferences with their new version
    Preferences erase(String userId, Instant now);
}
