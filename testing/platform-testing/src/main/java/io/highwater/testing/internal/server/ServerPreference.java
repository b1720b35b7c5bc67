package io.highwater.testing.internal.server;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// The kind of servers that tests use, as set by `-Dhighwater.test.servers` or `HIGHWATER_TEST_SERVERS`.
enum ServerPreference {
    /// Uses containers if available, and otherwise embedded binaries. The default.
    AUTO,
    /// Uses containers, and fails with the reason if they are unavailable.
    CONTAINERS,
    /// Uses embedded binaries, without checking for a Docker engine.
    EMBEDDED;

    private static final String PROPERTY = "highwater.test.servers";

    /// @throws IllegalArgumentException if the setting has an unknown value
    static ServerPreference ofThisRun() {
        return setting(PROPERTY).map(ServerPreference::parse).orElse(AUTO);
    }

    static ServerPreference parse(String word) {
        return Arrays.stream(values())
                .filter(preference -> preference.toString().equalsIgnoreCase(word.strip()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "%s must be one of %s but is \"%s\"".formatted(PROPERTY, Arrays.toString(values()), word)));
    }

    /// Returns a system property, or else the corresponding environment variable.
    static Optional<String> setting(String property) {
        var variable = property.toUpperCase(Locale.ROOT).replace('.', '_');
        return Optional.ofNullable(System.getProperty(property, System.getenv(variable)))
                .filter(value -> !value.isBlank());
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
