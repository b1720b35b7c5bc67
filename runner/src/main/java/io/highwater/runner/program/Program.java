package io.highwater.runner.program;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An application in a plain jar, whose manifest lists its libraries.
///
/// @param hosted the jars of the applications that it hosts; `libraries` then contains their libraries
public record Program(Path jar, String mainClass, List<Path> libraries, List<Path> hosted) {
    public Program {
        libraries = List.copyOf(libraries);
        hosted = List.copyOf(hosted);
    }

    /// Creates a program that hosts no applications.
    public Program(Path jar, String mainClass, List<Path> libraries) {
        this(jar, mainClass, libraries, List.of());
    }

    /// Returns a program that hosts other programs on a shared class path.
    public static Program hosting(Path jar, String mainClass, List<Program> programs) {
        return new Program(
                jar,
                mainClass,
                programs.stream()
                        .flatMap(program -> program.libraries.stream())
                        .distinct()
                        .toList(),
                programs.stream().map(Program::jar).toList());
    }

    /// Returns the JVM arguments that run the program without a [ClassArchive].
    public List<String> arguments() {
        return hosted.isEmpty() ? List.of("-jar", jar.toString()) : List.of("-cp", classPath(), mainClass);
    }

    String classPath() {
        return Stream.concat(Stream.of(jar), hosted.stream())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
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

    /// Returns the file names of this program's libraries that another version shadows on the class path. The two
    /// must share a class, because libraries of the same name may be unrelated, as in Jackson 2 and 3.
    public List<String> librariesHiddenIn(List<Path> classPath) throws IOException {
        List<String> own = libraries.stream().map(Program::nameOf).toList();
        var foreign = classPath.stream()
                .filter(library -> !own.contains(nameOf(library)))
                .collect(Collectors.groupingBy(library -> withoutVersion(nameOf(library))));
        var hidden = new ArrayList<String>();
        for (Path library : libraries) {
            for (Path other : foreign.getOrDefault(withoutVersion(nameOf(library)), List.of())) {
                if (classPath.indexOf(other) < classPath.indexOf(library) && shareAClass(library, other)) {
                    hidden.add(nameOf(library));
                    break;
                }
            }
        }
        return hidden;
    }

    private static boolean shareAClass(Path library, Path other) throws IOException {
        try (var first = new JarFile(library.toFile());
                var second = new JarFile(other.toFile())) {
            return first.stream()
                    .map(JarEntry::getName)
                    .anyMatch(file -> file.endsWith(".class")
                            && !file.endsWith("module-info.class")
                            && second.getEntry(file) != null);
        }
    }

    private static String nameOf(Path library) {
        return String.valueOf(library.getFileName()).replaceFirst("^\\p{XDigit}{8}-", "");
    }

    private static String withoutVersion(String library) {
        return library.replaceFirst("-\\d+\\..*", "");
    }

    /// Returns the libraries of its [ClassArchive]. Small ones that only some services have are left out, so that the
    /// others share it.
    List<Path> archivedLibraries() {
        return libraries.stream()
                .filter(library -> !withoutVersion(nameOf(library)).matches("ledgers|resilience4j-.*"))
                .toList();
    }

    /// Whether this program has every archived library of the other, and so can use its [ClassArchive].
    public boolean includes(Program other) {
        return libraries.containsAll(other.archivedLibraries());
    }
}
