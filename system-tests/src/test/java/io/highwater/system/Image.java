package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.regex.Pattern;

/// The working directory of an image, filled by the `COPY` lines of the Dockerfile, without Docker.
record Image(Path folder, String jar) {
    private static final Path SOURCES = Path.of(System.getProperty("repository.root"));
    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

    /// Matches a `COPY` with one source and a target in the working directory.
    private static final Pattern COPY = Pattern.compile("COPY (?:--\\S+ )*(\\S+) ([^/ ]\\S*)");

    /// Extracts the layers, as the Dockerfile's build stage does after Maven.
    static void extractLayers(Path work) throws IOException, InterruptedException {
        var script = new ProcessBuilder(
                        "bash",
                        "infrastructure/docker/extract-layers",
                        work.resolve("layers").toString())
                .directory(SOURCES.toFile())
                .redirectErrorStream(true)
                .redirectOutput(work.resolve("layers.log").toFile());
        script.environment().put("PATH", JAVA.getParent() + File.pathSeparator + System.getenv("PATH"));
        run(script);
    }

    /// @param work the folder with the extracted layers
    /// @param program a stage of the Dockerfile, or else the argument of the stage `service`
    static Image of(Path work, String program) throws IOException {
        var folder = Files.createTempDirectory(work, program);
        for (var line : stage(program).isEmpty() ? stage("service") : stage(program)) {
            var copy = COPY.matcher(line.replace("${SERVICE}", program));
            if (copy.matches()) {
                var source = copy.group(1).startsWith("/layers/")
                        ? work.resolve(copy.group(1).substring(1))
                        : SOURCES.resolve(copy.group(1).replaceFirst("^/source/", ""));
                copy(source, folder.resolve(copy.group(2)));
            }
        }
        try (var jars = Files.newDirectoryStream(folder, "*.jar")) {
            return new Image(folder, jars.iterator().next().getFileName().toString());
        }
    }

    /// Returns the libraries in the jar's `Class-Path` that the image lacks. The JVM silently ignores them.
    List<String> missingLibraries() throws IOException {
        return libraries().stream()
                .filter(library -> !Files.exists(folder.resolve(library)))
                .toList();
    }

    List<String> libraries() throws IOException {
        try (var program = new JarFile(folder.resolve(jar).toFile())) {
            var classPath = program.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            return List.of(classPath.split(" "));
        }
    }

    /// Returns the program's command, with the image's JVM options followed by `options`.
    ProcessBuilder command(List<String> options, String... arguments) {
        var command = new ArrayList<>(List.of(JAVA.toString(), "-Xmx256m"));
        command.add(Files.exists(folder.resolve("java.options")) ? "@java.options" : "-XX:TieredStopAtLevel=1");
        command.addAll(options);
        command.addAll(List.of("-jar", jar));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output().toFile());
    }

    /// Returns the output file of the latest command.
    Path output() {
        return folder.resolve("output.log");
    }

    /// Returns the output of a command that must succeed.
    static String run(ProcessBuilder command) throws IOException, InterruptedException {
        var process = command.start();
        if (!process.waitFor(5, TimeUnit.MINUTES)) {
            process.destroyForcibly();
        }
        var output = Files.readString(command.redirectOutput().file().toPath());
        assertThat(process.waitFor()).as("%s: %s", command.command(), output).isZero();
        return output;
    }

    private static List<String> stage(String name) throws IOException {
        return Files.readAllLines(SOURCES.resolve("Dockerfile")).stream()
                .dropWhile(line -> !line.equals("FROM runtime AS " + name))
                .skip(1)
                .takeWhile(line -> !line.startsWith("FROM "))
                .toList();
    }

    private static void copy(Path source, Path target) throws IOException {
        if (Files.isRegularFile(source)) {
            Files.copy(source, Files.isDirectory(target) ? target.resolve(source.getFileName()) : target);
            return;
        }
        try (var files = Files.walk(source)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                var link = target.resolve(source.relativize(file));
                Files.createDirectories(link.getParent());
                Files.createLink(link, file);
            }
        }
    }
}
