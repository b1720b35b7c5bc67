package io.highwater.runner.generator;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.runner.PlatformException;
import io.highwater.runner.topology.PlatformExtension;
import io.highwater.runner.topology.Project;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Generates a [Project] and its additional services from `project-template`. Invalid input causes a
/// [PlatformException] before any file is written.
///
/// @param installation a checkout or an unpacked archive
/// @param folder the project's absolute path
public record ProjectGenerator(Path installation, Path folder) {
    private static final String TEMPLATE = "project-template";
    private static final String PACKAGE = "com.example.myproject";
    private static final String CONTRACTS = "contracts";
    private static final ServiceName PARTICIPANT = new ServiceName("venue");
    private static final int PARTICIPANT_PORT = 8051;

    /// @param javaPackage the base package, or null to derive it from the name
    public void write(String name, @Nullable String javaPackage) throws IOException {
        Names.requireLegal("project", name);
        if (name.equals("highwater")) {
            throw Names.refusal(name, "would share its containers and volumes with Highwater; take another name");
        }
        var base = new JavaPackage(javaPackage == null ? "com.example." + name.replace("-", "") : javaPackage);
        refuseUnusableFolder(name);
        Template template =
                template(base, base.text(), name + "-parent", "0.0.1-SNAPSHOT").replacing(Map.of("my-project", name));
        var changes = new FileChanges(folder);
        changes.create(template.withDependencies().copyContent(folder, "generator/root"));
        changes.create(code(template, ServiceCatalog.FILE, "contracts/asyncapi.yaml"));
        for (String module : List.of(CONTRACTS, "meetings", PARTICIPANT.text())) {
            changes.create(code(template, module + "/pom.xml", module + "/src"));
        }
        changes.write();
    }

    /// Adds a saga participant module, its messages in `contracts`, and its entries in the project's other files.
    public AddedService addService(ServiceName name) throws IOException {
        var project = new Project(folder);
        var existing = ExistingServices.in(folder);
        existing.refuseTaken(name);
        name.refuseIf(name.text().equals(project.pomValue("artifactId")), "the parent POM");
        name.refuseIf(isKnownToHighwater(name.text()), "a service that Highwater's runner and console treat specially");
        int port = existing.freePort(PARTICIPANT_PORT);
        JavaPackage base = basePackage();
        Template template = template(
                        base,
                        inherited(project, "groupId"),
                        project.pomValue("artifactId"),
                        inherited(project, "version"))
                .replacing(Map.of("my-project", project.name()))
                .replacing(name.inPlaceOf(PARTICIPANT))
                .replacing(base.child(name.javaPackage()).inPlaceOf(PACKAGE + ".venue"))
                .replacing(Map.of(String.valueOf(PARTICIPANT_PORT), String.valueOf(port)));
        var changes = new FileChanges(folder);
        changes.create(code(
                template,
                "venue/pom.xml",
                "venue/src",
                "contracts/src/main/java/com/example/myproject/contracts/VenueMessages.java"));
        changes.insert(template.insertions());
        changes.write();
        return new AddedService(port, changes.edited(), changes.byHand());
    }

    /// Copies template code without the `package-info.java` files, which only serve Highwater's null checks.
    private Map<Path, String> code(Template template, String... parts) throws IOException {
        var files = template.copy(folder, parts);
        files.keySet().removeIf(file -> file.endsWith("package-info.java"));
        return files;
    }

    private Template template(JavaPackage base, String group, String parent, String version) {
        return Template.in(installation, TEMPLATE)
                .replacing(base.inPlaceOf(PACKAGE))
                .replacing(Map.of(
                        "<groupId>" + PACKAGE,
                        "<groupId>" + group,
                        "my-project-parent",
                        parent,
                        "${revision}",
                        version));
    }

    private void refuseUnusableFolder(String name) throws IOException {
        if (Files.isDirectory(folder) && !List.of(".git", ".DS_Store").containsAll(FileChanges.namesIn(folder))) {
            throw new PlatformException("%s is not empty; name the project's own folder, such as %s"
                    .formatted(folder, folder.resolve(name)));
        }
        if (realPath(folder).startsWith(installation.toRealPath())) {
            throw new PlatformException("%s lies in Highwater's own folder; name one outside, such as --dir %s"
                    .formatted(folder, installation.resolveSibling(name)));
        }
        if (folder.toString().contains(File.pathSeparator)) {
            throw new PlatformException("Java cannot run programs from %s, because '%s' divides a class path"
                    .formatted(folder, File.pathSeparator));
        }
    }

    /// Returns the real path of `path`, or of its nearest existing ancestor.
    private static Path realPath(Path path) throws IOException {
        Path parent = path.getParent();
        return Files.exists(path) || parent == null ? path.toRealPath() : realPath(parent);
    }

    private static boolean isKnownToHighwater(String name) {
        return List.of(ServiceCatalog.RELAY, ServiceCatalog.CONSOLE, ServiceCatalog.CONNECT)
                        .contains(name)
                || PlatformExtension.ALL.stream()
                        .anyMatch(extension -> extension.reservedNames().contains(name));
    }

    private static String inherited(Project project, String element) {
        String own = project.pomValue(element);
        return own.isEmpty() ? project.pomValue("parent/" + element) : own;
    }

    /// Derives the base package from the sources, because the POM's group id may have been changed independently.
    private JavaPackage basePackage() throws IOException {
        Path sources = folder.resolve(CONTRACTS + "/src/main/java");
        if (Files.isDirectory(sources)) {
            try (var found = Files.find(
                    sources, Integer.MAX_VALUE, (path, kind) -> kind.isDirectory() && path.endsWith(CONTRACTS))) {
                var contracts = found.map(sources::relativize).max(Comparator.comparingInt(Path::getNameCount));
                if (contracts.isPresent() && contracts.get().getParent() != null) {
                    return new JavaPackage(
                            String.valueOf(contracts.get().getParent()).replace(File.separatorChar, '.'));
                }
            }
        }
        throw new PlatformException(
                "%s has no package that ends with .%s, for the messages of the service".formatted(sources, CONTRACTS));
    }
}
