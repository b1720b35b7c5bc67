package io.highwater.runner.program;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/// Unpacks Spring Boot jars into one folder: each application as a plain jar, and each library once in `lib`. The JVM
/// can archive only classes from a plain class path.
///
/// File names contain a content checksum, because the build gives all jars the same timestamp. A rebuilt jar is thus
/// unpacked again, and two programs share a library only if its content is identical.
///
/// Thread-safety: safe, also across processes.
public record Programs(Path folder) {
    private static final String CLASSES = "BOOT-INF/classes/";
    private static final String LIBRARIES = "BOOT-INF/lib/";

    /// Unpacks a jar if necessary. The jars in a distribution archive are already plain.
    public Program of(Path jar) throws IOException {
        try (var packed = new JarFile(jar.toFile())) {
            if (packed.getEntry(CLASSES) == null) {
                return Program.read(jar);
            }
            var classPath = new ArrayList<String>();
            for (JarEntry library : packed.stream().filter(Programs::isLibrary).toList()) {
                String name = "lib/%s-%s"
                        .formatted(
                                fingerprint(Stream.of(library)),
                                library.getName().substring(LIBRARIES.length()));
                AtomicFile.createUnlessThere(folder.resolve(name), out -> copy(packed, library, out));
                classPath.add(name);
            }
            Path plain = folder.resolve(fingerprint(packed.stream()) + "-" + jar.getFileName());
            AtomicFile.createUnlessThere(plain, out -> writeApplication(packed, classPath, out));
            return Program.read(plain);
        }
    }

    /// Deletes the jars of earlier builds. A process that still has one open is unaffected.
    public void keepOnly(List<Program> programs) throws IOException {
        if (programs.stream().noneMatch(program -> program.jar().startsWith(folder))) {
            return;
        }
        var needed = new HashSet<Path>();
        for (Program program : programs) {
            needed.add(program.jar());
            needed.addAll(program.libraries());
        }
        try (var files = Files.walk(folder)) {
            for (Path file : files.filter(file -> file.toString().endsWith(".jar") && !needed.contains(file))
                    .toList()) {
                Files.deleteIfExists(file);
            }
        }
    }

    private static boolean isLibrary(JarEntry entry) {
        return entry.getName().startsWith(LIBRARIES) && !entry.isDirectory();
    }

    /// Uses only the jar's central directory, which has the names and checksums, so no entry is read.
    private static String fingerprint(Stream<JarEntry> entries) {
        return Fingerprint.of(entries.map(entry -> entry.getName() + " " + entry.getCrc() + " " + entry.getSize()));
    }

    private static void writeApplication(JarFile packed, List<String> classPath, OutputStream out) throws IOException {
        try (var jar = new JarOutputStream(out, manifest(packed.getManifest(), classPath))) {
            // A service with its own META-INF has that folder twice: in BOOT-INF/classes and at the jar's root.
            var written = new HashSet<>(List.of(JarFile.MANIFEST_NAME));
            for (JarEntry entry :
                    packed.stream().filter(Programs::isOfTheApplication).toList()) {
                String name = entry.getName().replaceFirst("^" + CLASSES, "");
                if (written.add(name)) {
                    jar.putNextEntry(new JarEntry(name));
                    copy(packed, entry, jar);
                }
            }
        }
    }

    /// Excludes Spring Boot's loader and index files, which a plain jar does not need. Includes directory entries,
    /// because Spring's component scan needs them.
    private static boolean isOfTheApplication(JarEntry entry) {
        String name = entry.getName();
        return (name.startsWith(CLASSES) && !name.equals(CLASSES)) || name.startsWith("META-INF/");
    }

    private static Manifest manifest(Manifest packed, List<String> classPath) {
        var manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.MAIN_CLASS, packed.getMainAttributes().getValue("Start-Class"));
        attributes.put(Attributes.Name.CLASS_PATH, String.join(" ", classPath));
        return manifest;
    }

    private static void copy(JarFile packed, JarEntry entry, OutputStream out) throws IOException {
        try (var content = packed.getInputStream(entry)) {
            content.transferTo(out);
        }
    }
}
