package io.highwater.runner.launch;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.runner.PlatformException;
import io.highwater.runner.program.Program;
import io.highwater.runner.program.Programs;
import io.highwater.runner.topology.Versions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/// Builds the images for a project from the installation's `Dockerfile`. A folder of built programs replaces the Maven
/// stages: an archive has no sources, and a checkout need not compile twice.
public record Images(Installation installation) {
    /// @param report receives one line per image
    /// @throws PlatformException if Docker is missing or fails
    public void build(Consumer<String> report) throws InterruptedException {
        Path stage = installation.cache().resolve("images");
        try {
            delete(stage);
            fill(stage);
            build(stage, "broker", report, "--target=broker");
            build(
                    stage,
                    ServiceCatalog.RELAY,
                    report,
                    "--target=service",
                    "--build-arg=SERVICE=" + ServiceCatalog.RELAY);
            build(stage, ServiceCatalog.CONSOLE, report, "--target=console");
            build(stage, "runner", report, "--target=runner");
            delete(stage);
        } catch (IOException e) {
            throw new PlatformException("cannot write %s: %s".formatted(stage, e), e);
        }
    }

    /// Places the programs at the paths that the `Dockerfile` copies from `build-broker` and `build-services`.
    private void fill(Path stage) throws IOException {
        copy(installation.brokerJar(), stage.resolve("source/broker-node/server/target/broker-server.jar"));
        Path layers = stage.resolve("layers");
        Files.createDirectories(layers.resolve("shared"));
        copy(ServiceCatalog.RELAY, layers.resolve(ServiceCatalog.RELAY), "application/service.jar", "dependencies/lib");
        copy(ServiceCatalog.CONSOLE, layers.resolve(ServiceCatalog.CONSOLE), "console.jar", "lib");
        Program runner = new Programs(installation.unpacked()).of(installation.runnerJar());
        copy(runner.jar(), layers.resolve("runner/runner.jar"));
        for (Path library : runner.libraries()) {
            // PostgreSQL and Redis have containers of their own.
            if (!String.valueOf(library.getFileName()).matches("embedded-(postgres-binaries|redis)-.*")) {
                copy(library, layers.resolve("runner/lib").resolve(library.getFileName()));
            }
        }
        // The container's user does not own the files, and the umask may have made them unreadable to others.
        try (var files = Files.walk(stage)) {
            for (Path file : files.toList()) {
                Files.setPosixFilePermissions(
                        file, PosixFilePermissions.fromString(Files.isDirectory(file) ? "rwxr-xr-x" : "rw-r--r--"));
            }
        }
    }

    private void copy(String module, Path target, String jar, String libraries) throws IOException {
        Program program = new Programs(installation.unpacked()).of(installation.serviceJar(module));
        copy(program.jar(), target.resolve(jar));
        for (Path library : program.libraries()) {
            copy(library, target.resolve(libraries).resolve(library.getFileName()));
        }
    }

    private static void copy(Path file, Path target) throws IOException {
        Files.createDirectories(target.getParent());
        Files.copy(file, target);
    }

    private void build(Path stage, String name, Consumer<String> report, String... options)
            throws InterruptedException {
        String image = "highwater/%s:%s".formatted(name, Versions.HIGHWATER);
        var command = new ArrayList<>(List.of(
                "docker",
                "build",
                "--tag=" + image,
                "--build-context=build-broker=" + stage,
                "--build-context=build-services=" + stage));
        command.addAll(List.of(options));
        command.add(installation.root().toString());
        try {
            if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
                throw new PlatformException(
                        "Docker has not built %s. It must be running, in version 23 or later".formatted(image));
            }
        } catch (IOException e) {
            throw new PlatformException("'images' needs docker on the path: " + e.getMessage(), e);
        }
        report.accept("built " + image);
    }

    private static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (var files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
