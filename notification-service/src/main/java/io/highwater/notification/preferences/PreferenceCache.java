package io.highwater.notification.preferences;

import java.util.Optional;

/// Caches preferences. Never fails: what it cannot do it leaves undone.
public interface PreferenceCache {
    /// The copy, or empty when there is none to be had in short time.
    Optional<Preferences> find(String userId);

    /// Keeps a copy, unless a newer version is there already.
    void put(Preferences preferences);
}
