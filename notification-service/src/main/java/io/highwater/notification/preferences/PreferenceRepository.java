package io.highwater.notification.preferences;

import java.time.Instant;
import java.util.Optional;

/// Stores and finds preferences.
public interface PreferenceRepository {
    /// The stored preferences; empty when the user never set any.
    Optional<Preferences> find(String userId);

    /// Replaces the user's choices.
    ///
    /// @return what is stored now, with its new version
    Preferences save(String userId, Choices choices);

    /// Replaces the user's choices by none, and keeps the time. Waits for the transactions that make deliveries for
    /// the user; new ones wait for the current transaction.
    ///
    /// @return what is stored now, with its new version
    Preferences erase(String userId, Instant now);
}
