package io.highwater.runner.generator;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import io.highwater.runner.PlatformException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The service names and ports already in use in a checkout or a project.
record ExistingServices(Path root, ServiceCatalog catalog) {
    /// The exclusive upper bound: ports from 8090 collide with the brokers' under `--port-offset 1000`.
    private static final int PORTS_END = 8080;

    /// Reads the catalog from disk, because the one built into the runner lacks services added since the build.
    static ExistingServices in(Path root) {
        return new ExistingServices(root, ServiceCatalog.read(root.resolve(ServiceCatalog.FILE)));
    }

    /// @throws PlatformException if any form of the name is already in use
    void refuseTaken(ServiceName name) throws IOException {
        for (ServiceDefinition other : catalog.services()) {
            name.refuseIf(name.collidesWith(other.name()), "the service " + other.name());
        }
        var topics = Set.of(name.database() + "_events", name.database() + "_commands");
        for (ServiceDefinition other : catalog.services()) {
            name.refuseIf(name.collidesWith(other.database()), "the database of " + other.name());
            name.refuseIf(
                    Stream.concat(other.reads().stream(), other.writes().stream())
                            .anyMatch(topics::contains),
                    "a topic of " + other.name());
            name.refuseIf(
                    other.usesGroup(name.text()) || other.usesGroup(name.text() + "-sagas"),
                    "the consumer groups of " + other.name());
            name.refuseIf(
                    other.label().equals(ServiceDefinition.defaultLabel(name.text())), other.name() + " in the log");
        }
        for (String entry : FileChanges.namesIn(root)) {
            name.refuseIf(name.collidesWith(entry), root.resolve(entry).toString());
        }
        name.refuseIf(
                contains("docker-compose.yml", "(?s)^services:.*^  %s:".formatted(name.text())),
                "an entry of docker-compose.yml");
        name.refuseIf(
                contains("infrastructure/postgres/init.sql", "^CREATE \\w+ %s\\b".formatted(name.database())),
                "a database in init.sql");
    }

    int freePort(int first) throws IOException {
        var listed = catalog.services().stream().map(ServiceDefinition::port).toList();
        for (int port = first; port < PORTS_END; port++) {
            if (!listed.contains(port) && !contains(".env", "=%s\\b".formatted(port))) {
                return port;
            }
        }
        throw new PlatformException("the ports %s to %s are all taken; give a service in %s another one"
                .formatted(first, PORTS_END - 1, ServiceCatalog.FILE));
    }

    private boolean contains(String path, String regex) throws IOException {
        Path file = root.resolve(path);
        return Files.exists(file)
                && Pattern.compile(regex, Pattern.MULTILINE)
                        .matcher(FileChanges.read(file))
                        .find();
    }
}
