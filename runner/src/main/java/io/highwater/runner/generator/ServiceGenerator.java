package io.highwater.runner.generator;

import io.highwater.runner.PlatformException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// Generates a service for a checkout's platform from `service-template`. Invalid input causes a [PlatformException]
/// before any file is written.
public record ServiceGenerator(Path checkout, ServiceName name) {
    static final String TEMPLATE = "service-template";
    private static final int PORT = 8050;

    /// The size of the port range for standalone projects, which cannot coordinate and so hash their names.
    private static final int PROJECT_PORTS = 40;

    /// Adds the service as a module of the checkout, with its entries in the checkout's other files.
    public AddedService addModule() throws IOException {
        Template template = Template.in(checkout, TEMPLATE);
        int port = freePort(PORT);
        Template renamed = renamed(template, port).replacing(Map.of(TEMPLATE, name.text()));
        var changes = new FileChanges(checkout);
        changes.create(renamed.copy(checkout.resolve(name.text()), "pom.xml", "src"));
        changes.create(renamed.copyContent(checkout, "generator/checkout"));
        changes.insert(renamed.insertions());
        changes.write();
        return new AddedService(port, changes.edited(), changes.byHand());
    }

    /// Writes the service as a standalone Maven project with the same dependencies. The checkout is not changed.
    ///
    /// @param folder an absolute path that is new or contains only hidden entries such as `.git`
    public void writeProject(Path folder) throws IOException {
        Template template = Template.in(checkout, TEMPLATE);
        int port = freePort(PORT - 1 - Math.floorMod(name.text().hashCode(), PROJECT_PORTS));
        if (Files.isDirectory(folder)
                && !FileChanges.namesIn(folder).stream().allMatch(entry -> entry.startsWith("."))) {
            throw new PlatformException("%s is not empty; name the project's own folder, such as %s"
                    .formatted(folder, folder.resolve(name.text())));
        }
        Template renamed = renamed(template, port).withDependencies();
        var files = renamed.copy(folder, "src");
        files.putAll(renamed.copyContent(folder, "generator/standalone"));
        // A new repository may have its own .gitignore.
        files.keySet().removeIf(Files::exists);
        var changes = new FileChanges(folder);
        changes.create(files);
        changes.write();
    }

    private int freePort(int first) throws IOException {
        var existing = ExistingServices.in(checkout);
        existing.refuseTaken(name);
        return existing.freePort(first);
    }

    private Template renamed(Template template, int port) {
        return template.replacing(name.inPlaceOf(new ServiceName("courier")))
                .replacing(new JavaPackage("com.example." + name.javaPackage()).inPlaceOf("com.example.courier"))
                .replacing(Map.of(String.valueOf(PORT), String.valueOf(port)));
    }
}
