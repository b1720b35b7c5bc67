package io.highwater.runner.launch;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.runner.PlatformException;
import io.highwater.runner.program.ClassArchive;
import io.highwater.runner.program.Program;
import io.highwater.runner.program.Programs;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Decides how a service's JVM loads its classes: from a class archive if one exists, otherwise from the jars.
///
/// Thread-safety: safe.
public record Launcher(Installation installation) {
    /// Returns the `java` arguments that select the class archive, class path and main class.
    ///
    /// @param service the name of the service's jar, or [ProcessLayout#HOST]
    List<String> arguments(String service) {
        try {
            Program program = program(service);
            if (service.equals(Ports.CONNECT)) {
                return program.arguments();
            }
            String trainer = trainerOf(service);
            ClassArchive archive = archive(trainer);
            if (archive.exists()) {
                return archive.running(program);
            }
            return service.equals(trainer) && writesArchives()
                    ? archive.training(classList(trainer))
                    : program.arguments();
        } catch (IOException e) {
            throw notUnpacked(service, e);
        }
    }

    /// Returns the service's plain jar, without nested libraries.
    Path jar(String service) {
        try {
            return program(service).jar();
        } catch (IOException e) {
            throw notUnpacked(service, e);
        }
    }

    /// Returns a warning for each application that gets a different version of a library in the shared JVM.
    public List<String> libraryConflicts(List<String> hosted) {
        var conflicts = new ArrayList<String>();
        try {
            List<Path> common = hosted.isEmpty() ? List.of() : host().libraries();
            for (String name : hosted) {
                List<String> replaced =
                        program(ServiceCatalog.current().get(name).module()).librariesHiddenIn(common);
                if (!replaced.isEmpty()) {
                    conflicts.add(
                            "in the common JVM, %1$s gets another service's version of %2$s. If it fails, use the same version, or start without --light or with --without %1$s"
                                    .formatted(name, String.join(", ", replaced)));
                }
            }
        } catch (IOException e) {
            throw notUnpacked(ProcessLayout.HOST, e);
        }
        return conflicts;
    }

    private PlatformException notUnpacked(String service, IOException cause) {
        return new PlatformException(
                "cannot unpack %s into %s: %s".formatted(service, installation.cache(), cause), cause);
    }

    /// Deletes outdated unpacked programs, and writes missing class archives from the running services' class
    /// lists. An interrupt stops the work at once; the next start resumes it.
    public void prepareNextStart(List<String> running, Consumer<String> report) {
        try {
            var lists = listsForMissingArchives(running);
            removeOutdatedPrograms();
            for (var list : lists.entrySet()) {
                archive(list.getKey())
                        .write(list.getValue(), installation.directory().log("class-archive"));
                report.accept("archived the classes of %s for quicker starts".formatted(list.getKey()));
            }
        } catch (IOException e) {
            if (!Thread.currentThread().isInterrupted()) {
                report.accept("cannot archive classes, so the next start is no quicker than this one: " + e);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Reads all class lists up front, because a service that is killed and restarted overwrites its list.
    private Map<String, String> listsForMissingArchives(List<String> running) throws IOException {
        var lists = new LinkedHashMap<String, String>();
        for (String trainer : running) {
            boolean isProgram =
                    trainer.equals(ProcessLayout.HOST) || applicationModules().contains(trainer);
            if (writesArchives()
                    && isProgram
                    && trainerOf(trainer).equals(trainer)
                    && !archive(trainer).exists()) {
                lists.put(trainer, Files.readString(classList(trainer)));
            }
        }
        return lists;
    }

    private void removeOutdatedPrograms() throws IOException {
        var current = new ArrayList<Program>();
        for (String service : ServiceCatalog.current().modules()) {
            current.add(program(service));
        }
        programs().keepOnly(current);
    }

    /// Returns the program whose class archive the service uses: the first whose libraries the service also has.
    private String trainerOf(String service) throws IOException {
        Program program = program(service);
        for (String other : applicationModules()) {
            if (javaOptions(other).equals(javaOptions(service)) && program.includes(program(other))) {
                return other;
            }
        }
        return service;
    }

    private static List<String> applicationModules() {
        return ServiceCatalog.current().modules().stream()
                .filter(module -> !module.equals(Ports.CONNECT))
                .toList();
    }

    private Path javaOptions(String service) {
        return installation.javaOptions(
                List.of(Ports.CONSOLE, ProcessLayout.HOST).contains(service) ? service : "service");
    }

    private boolean writesArchives() {
        return installation.classArchives() && Files.isWritable(installation.workspace());
    }

    private ClassArchive archive(String trainer) throws IOException {
        return new ClassArchive(
                trainer,
                program(trainer),
                installation.java(),
                javaOptions(trainer),
                installation.cache().resolve("class-archives"));
    }

    private Path classList(String trainer) {
        return installation.directory().folder("run").resolve(trainer + ".classes");
    }

    private Program program(String service) throws IOException {
        return service.equals(ProcessLayout.HOST) ? host() : programs().of(installation.serviceJar(service));
    }

    /// Returns the host with all applications on its class path, so that one archive serves any `--without` choice.
    private Program host() throws IOException {
        var applications = new LinkedHashSet<Program>();
        for (String module : applicationModules()) {
            applications.add(program(module));
        }
        return Program.hosting(installation.hostJar(), "io.highwater.host.ApplicationHost", List.copyOf(applications));
    }

    private Programs programs() {
        return new Programs(installation.unpacked());
    }
}
