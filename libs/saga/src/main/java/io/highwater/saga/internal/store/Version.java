package io.highwater.saga.internal.store;

import java.util.Set;

/// Identifies a saga definition by its type and version number.
public record Version(String type, int number) {
    /// Returns a string such as `trip version 2`. SQL queries rely on this format.
    @Override
    public String toString() {
        return type + " version " + number;
    }

    static String[] names(Set<Version> versions) {
        return versions.stream().map(Version::toString).toArray(String[]::new);
    }
}
