package io.highwater.runner.launch;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.Project;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Locates the built programs from the runner's own jar, which is in `runner/target` of a checkout, or with all other
/// programs in `programs` of an unpacked archive. A [Project] has its own modules.
///
/// @param root the root folder of the checkout or archive
/// @param directory the data directory
/// @param classArchives whether missing class archives are written
public record Installation(Path root, RunDirectory directory, boolean classArchives) {
    private static final String PROGRAMS = "programs";

    public Installation(Path root, RunDirectory directory) {
        this(root, directory, true);
    }

    public static Installation find(RunDirectory directory) {
        try {
            Path jar = Path.of(Installation.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            Path folder = jar.resolve("..").normalize();
            Path root =
                    folder.resolve(folder.endsWith(PROGRAMS) ? ".." : "../..").normalize();
            return new Installation(root, directory);
        } catch (URISyntaxException e) {
            throw new PlatformException("the location of the runner's jar is not a valid URI: " + e.getMessage(), e);
        }
    }

    public Installation withClassArchives(boolean wanted) {
        return new Installation(root, directory, wanted);
    }

    /// Throws if a required jar or configuration file is missing, so that `up` fails before starting anything.
    public void refuseIncomplete(boolean withBroker) {
        runnerJar();
        if (withBroker) {
            brokerJar();
        }
        ServiceCatalog.current().modules().forEach(this::serviceJar);
        databaseScript();
        postgresSettings();
        redisSettings();
        javaOptions("broker");
        javaOptions("service");
        javaOptions(Ports.CONSOLE);
    }

    /// Lets the start script build a service's module, if its sources have changed.
    ///
    /// @throws PlatformException if the build fails; the last jar is then still in place
    public void build(String module) throws InterruptedException {
        var script = new ProcessBuilder("bash", root.resolve("highwater").toString(), "build-service", module);
        try {
            if (script.directory(workspace().toFile()).inheritIO().start().waitFor() != 0) {
                throw new PlatformException("nothing was restarted");
            }
        } catch (IOException e) {
            throw new PlatformException("cannot build %s: %s".formatted(module, e.getMessage()), e);
        }
    }

    public Path java() {
        return Path.of(System.getProperty("java.home"), "bin", "java");
    }

    public Path runnerJar() {
        return jar("runner", "runner");
    }

    Path brokerJar() {
        return jar("broker-node/server", "broker-server");
    }

    public Path hostJar() {
        return jar("runner/application-host", "application-host");
    }

    Path serviceJar(String service) {
        return Project.current()
                .filter(project -> project.hasModule(service))
                .map(project -> existing(project.root().resolve("%1$s/target/%1$s.jar".formatted(service))))
                .orElseGet(() -> jar(service, service));
    }

    /// Returns the current project's root, or else the installation's.
    Path workspace() {
        return Project.current().map(Project::root).orElse(root);
    }

    /// Returns the folder for files derived from the jars. They may be deleted while no platform is running.
    Path cache() {
        boolean isArchive = Project.current().isEmpty() && Files.isDirectory(root.resolve(PROGRAMS));
        return workspace().resolve(isArchive ? PROGRAMS : "target");
    }

    Path unpacked() {
        return cache().resolve("unpacked");
    }

    public Path databaseScript() {
        return existing(root.resolve("infrastructure/postgres/init.sql"));
    }

    Path postgresSettings() {
        return existing(root.resolve("infrastructure/postgres/postgresql.conf"));
    }

    Path redisSettings() {
        return existing(root.resolve("infrastructure/redis/redis.conf"));
    }

    /// Returns the JVM options file for a kind of process, for `java @FILE`.
    Path javaOptions(String kind) {
        return existing(root.resolve("infrastructure/java").resolve(kind + ".options"));
    }

    private Path jar(String module, String name) {
        Path programs = root.resolve(PROGRAMS);
        Path folder =
                Files.isDirectory(programs) ? programs : root.resolve(module).resolve("target");
        return existing(folder.resolve(name + ".jar"));
    }

    private static Path existing(Path file) {
        if (!Files.exists(file)) {
            throw new PlatformException(
                    "%s is missing. Build it: ./highwater up does, or mvn -Pquick -DskipTests package".formatted(file));
        }
        return file;
    }
}
