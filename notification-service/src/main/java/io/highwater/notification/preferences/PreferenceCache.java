package io.highwater.notification.preferences;

import java.util.Optional;

/// A best-effort cache of preferences. Its operations never throw; a failed one has no effect.
public interface PreferenceCache {
    /// Returns the cached preferences, or empty if there are none or the cache is unavailable.
    Optional<Preferences> find(String userId);

    /// Caches the preferences, unless a newer version is already cached.
    void put(Preferences preferences);
}
