package io.highwater.runner.program;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A class data sharing (CDS) archive of a program's library classes. It halves the startup work of every program with
/// these libraries, and those programs share its memory pages.
///
/// A training run lists the classes that it loads, and [#write] builds the archive from that list. The file name
/// depends on the libraries, the JDK and its options, but not on the program's own classes.
public final class ClassArchive {
    private static final String QUIET = "-Xlog:cds=off,aot=off";

    private final Program trainer;
    private final List<String> java;
    private final Path folder;
    private final String name;
    private final String version;

    /// @param name the program's name, used in file names
    /// @param java the JVM's executable
    /// @param options the options file of the JVMs that use the archive
    public ClassArchive(String name, Program trainer, Path java, Path options, Path folder) throws IOException {
        this.trainer = trainer;
        this.java = List.of(java.toString(), "@" + options);
        this.folder = folder;
        this.name = name;
        var facts = new ArrayList<>(List.of(java.toString(), Runtime.version().toString(), Files.readString(options)));
        for (Path library : trainer.archivedLibraries()) {
            facts.add(library + " " + Files.getLastModifiedTime(library));
        }
        this.version = name + "." + Fingerprint.of(facts.stream());
    }

    public boolean exists() {
        return Files.exists(file("jsa"));
    }

    /// Returns the JVM arguments that run a program from this archive, which must exist.
    ///
    /// @param program a program that [includes][Program#includes] the trainer's libraries
    public List<String> running(Program program) {
        return List.of(
                "-XX:SharedArchiveFile=" + file("jsa"),
                // Relocation to a random address would make every process modify, and so copy, all archive pages.
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:ArchiveRelocationMode=0",
                QUIET,
                // The JVM requires the archive's class path to be a prefix of the runtime class path.
                "-cp",
                file("jar") + File.pathSeparator + program.classPath(),
                program.mainClass());
    }

    /// Returns the JVM arguments that run the trainer and record the classes that it loads.
    public List<String> training(Path classList) {
        return Stream.concat(Stream.of("-XX:DumpLoadedClassList=" + classList), trainer.arguments().stream())
                .toList();
    }

    /// Builds the archive, which takes 10 to 20 s of CPU time at low priority.
    ///
    /// @param classList the output of [#training] so far; the last line may be incomplete
    /// @param log the file for the JVM's output
    /// @throws InterruptedException after killing the JVM; no archive is written
    public void write(String classList, Path log) throws IOException, InterruptedException {
        removeOtherVersions();
        AtomicFile.createUnlessThere(file("jar"), out -> new JarOutputStream(out, librariesAlone()).close());
        Path classes = Files.createTempFile(folder, version, ".classes");
        Path half = classes.resolveSibling(classes.getFileName() + ".half");
        try {
            Files.writeString(classes, classList.substring(0, classList.lastIndexOf('\n') + 1));
            dump(classes, half, log);
            // Sync before the rename: the JVM does not verify an archive's content, even after a power loss.
            try (var channel = FileChannel.open(half, StandardOpenOption.READ)) {
                channel.force(true);
            }
            Files.move(half, file("jsa"), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(classes);
            Files.deleteIfExists(half);
        }
    }

    private void dump(Path classes, Path archive, Path log) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("nice", "-n", "10"));
        command.addAll(java);
        command.addAll(List.of(
                "-Xshare:dump",
                // By default a dump runs interpreted only, to be reproducible.
                "-Xmixed",
                "-Xmx256m",
                QUIET,
                "-XX:SharedClassListFile=" + classes,
                "-XX:SharedArchiveFile=" + archive,
                "-cp",
                file("jar").toString()));
        Process jvm = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            if (jvm.waitFor() != 0) {
                throw new IOException("the JVM ended with exit code %s; see %s".formatted(jvm.exitValue(), log));
            }
        } finally {
            jvm.destroyForcibly().onExit().join();
        }
    }

    private Manifest librariesAlone() {
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes()
                .put(
                        Attributes.Name.CLASS_PATH,
                        trainer.archivedLibraries().stream()
                                .map(library -> folder.relativize(library).toString())
                                .collect(Collectors.joining(" ")));
        return manifest;
    }

    private void removeOtherVersions() throws IOException {
        try (var files = Files.newDirectoryStream(Files.createDirectories(folder), name + ".*")) {
            for (Path file : files) {
                if (!file.getFileName().toString().startsWith(version)) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    private Path file(String ending) {
        return folder.resolve(version + "." + ending);
    }
}
