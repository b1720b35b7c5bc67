package io.highwater.system;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/// Detects optional programs, so that their tests are skipped before a platform is started for them. If `CI` is set,
/// the tests run anyway and fail.
final class Installed {
    private Installed() {}

    static Optional<Path> chromium() {
        return onThePath("chromium", "chromium-browser", "google-chrome");
    }

    static boolean hasChromium() {
        return isGate() || chromium().isPresent();
    }

    static boolean hasCurl() {
        return isGate() || onThePath("curl").isPresent();
    }

    static boolean hasPromtool() {
        return isGate() || onThePath("promtool").isPresent();
    }

    private static boolean isGate() {
        return System.getenv("CI") != null;
    }

    private static Optional<Path> onThePath(String... names) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .flatMap(folder -> Stream.of(names).map(name -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
