package io.highwater.testkit.internal.bridge;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The jars of broker and relay, which the build packs into the kit's own jar.
final class PackedLibraries {
    private static final String FOLDER = "META-INF/highwater-test-kit";

    private PackedLibraries() {}

    /// Returns the jars as a class path. They are copied to a temporary folder, which is deleted on JVM exit.
    static List<URL> unpack() {
        try {
            var kit = Path.of(PackedLibraries.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            return classPath(Files.isDirectory(kit) ? kit.resolve(FOLDER) : copyOutOf(kit));
        } catch (IOException | URISyntaxException failed) {
            throw new IllegalStateException("The test kit cannot unpack its libraries: " + failed, failed);
        }
    }

    private static Path copyOutOf(Path jar) throws IOException {
        var temporary = Files.createTempDirectory("highwater-test-kit");
        temporary.toFile().deleteOnExit();
        var target = temporary.resolve("libraries");
        try (var archive = FileSystems.newFileSystem(jar);
                var files = Files.walk(archive.getPath(FOLDER))) {
            for (var file : files.toList()) {
                var copy =
                        target.resolve(archive.getPath(FOLDER).relativize(file).toString());
                // Deletion runs after the shutdown hooks, in which a Spring context closes its broker.
                Files.copy(file, copy).toFile().deleteOnExit();
            }
        }
        return target;
    }

    private static List<URL> classPath(Path folder) throws IOException {
        var classPath = new ArrayList<URL>();
        try (var jars = Files.newDirectoryStream(folder, "*.jar")) {
            for (var jar : jars) {
                classPath.add(jar.toUri().toURL());
            }
        }
        if (classPath.isEmpty()) {
            throw new IllegalStateException("The test kit is compiled but not packaged. Run Maven's phase `package`.");
        }
        classPath.add(folder.toUri().toURL());
        return classPath;
    }
}
