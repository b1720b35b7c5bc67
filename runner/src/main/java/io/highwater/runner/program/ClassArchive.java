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

/// The classes that a program takes from its libraries, parsed and verified (class data sharing). Every program
/// with these libraries starts from it with half of the work, and all of them share its pages in memory.
///
/// A run without the archive lists the classes that it loads, and [#write] makes the archive from that list. The name
/// changes with the libraries, the JDK and its options. It does not change with the program's own classes.
public final class ClassArchive {
    private static final String QUIET = "-Xlog:cds=off,aot=off";

    private final Program trainer;
    private final List<String> java;
    private final Path folder;
    private final String name;
    private final String version;

    /// @param name    of the program, for the files
    /// @param java    the JVM's executable
    /// @param options a file with the options of the JVMs that use the archive
    public ClassArchive(String name, Program trainer, Path java, Path options, Path folder) throws IOException {
        this.trainer = trainer;
        this.java = List.of(java.toString(), "@" + options);
        this.folder = folder;
        this.name = name;
        var facts = new ArrayList<>(List.of(java.toString(), Runtime.version().toString(), Files.readString(options)));
        for (Path library : trainer.libraries()) {
            facts.add(library + " " + Files.getLastModifiedTime(library));
        }
        this.version = name + "." + Fingerprint.of(facts.stream());
    }

    public boolean exists() {
        return Files.exists(file("jsa"));
    }

    /// The JVM's arguments that run a program from this archive, which must exist.
    ///
    /// @param program one that [includes][Program#includes] the trainer's libraries
    public List<String> running(Program program) {
        return List.of(
                "-XX:SharedArchiveFile=" + file("jsa"),
                // At a random address every process would have to change, and so to copy, all of its pages.
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:ArchiveRelocationMode=0",
                QUIET,
                // The JVM demands that the class path begins as the archive's did.
                "-cp",
                file("jar") + File.pathSeparator + program.classPath(),
                program.mainClass());
    }

    /// The JVM's arguments that run the trainer and list its classes.
    public List<String> training(Path classList) {
        return Stream.concat(Stream.of("-XX:DumpLoadedClassList=" + classList), trainer.arguments().stream())
                .toList();
    }

    /// Takes 10 to 20 s of processor time, at a low priority.
    ///
    /// @param classList what [#training] has written so far; the last line may be incomplete
    /// @param log       gets the JVM's output
    /// @throws InterruptedException after it has ended the JVM; there is no archive then
    public void write(String classList, Path log) throws IOException, InterruptedException {
        removeOtherVersions();
        AtomicFile.createUnlessThere(file("jar"), out -> new JarOutputStream(out, librariesAlone()).close());
        Path classes = Files.createTempFile(folder, version, ".classes");
        Path half = classes.resolveSibling(classes.getFileName() + ".half");
        try {
            Files.writeString(classes, classList.substring(0, classList.lastIndexOf('\n') + 1));
            dump(classes, half, log);
            // The JVM trusts an archive's content, also after a loss of power.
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
                // Otherwise it only interprets, to be reproducible.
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
                        trainer.libraries().stream()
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
