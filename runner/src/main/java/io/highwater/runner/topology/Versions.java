package io.highwater.runner.topology;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Collectors;

/// The versions in the root POM, recorded at build time because a distribution archive has no POM.
public final class Versions {
    /// The versions by POM property name.
    public static final Map<String, String> ALL = read();

    public static final String HIGHWATER = Objects.requireNonNull(ALL.get("revision"));

    private Versions() {}

    private static Map<String, String> read() {
        try (var content = Versions.class.getResourceAsStream("versions.properties")) {
            var versions = new Properties();
            versions.load(content);
            return versions.stringPropertyNames().stream()
                    .collect(Collectors.toUnmodifiableMap(name -> name, versions::getProperty));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
