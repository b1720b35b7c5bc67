package io.highwater.runner.program;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/// An application in a plain jar, whose manifest names its libraries.
public record Program(Path jar, String mainClass, List<Path> libraries) {
    public Program {
        libraries = List.copyOf(libraries);
    }

    static Program read(Path jar) throws IOException {
        try (var file = new JarFile(jar.toFile())) {
            Attributes manifest = file.getManifest().getMainAttributes();
            return new Program(
                    jar,
                    manifest.getValue(Attributes.Name.MAIN_CLASS),
                    Stream.of(manifest.getValue(Attributes.Name.CLASS_PATH).split(" +"))
                            .map(library -> jar.resolveSibling(
                                            URI.create(library).getPath())
                                    .normalize())
                            .toList());
        }
    }

    /// Whether this program has every library of the other, and so can use its [ClassArchive].
    public boolean includes(Program other) {
        return libraries.containsAll(other.libraries);
    }
}
