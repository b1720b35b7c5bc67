package io.highwater.catalog;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.reader.UnicodeReader;

/// The services of the platform, in the order of `services.yml`. Immutable.
public record ServiceCatalog(List<ServiceDefinition> services) {
    public static final String FILE = "services.yml";
    public static final String FILE_VARIABLE = "HIGHWATER_SERVICES_FILE";

    // Names of the platform's own programs. A catalog may omit any of them.
    public static final String RELAY = "outbox-relay";
    public static final String CONSOLE = "console";
    public static final String CONNECT = "connect-worker";

    private static @Nullable ServiceCatalog current;
    private static @Nullable String used;

    public ServiceCatalog {
        services = List.copyOf(services);
    }

    /// Returns the catalog in the [#givenFile], or else the one packaged at build time. It is read once.
    /// `HIGHWATER_EXTERNAL_SERVICES=false` excludes the external services.
    ///
    /// @throws ServiceCatalogException if the catalog is unreadable or invalid
    public static synchronized ServiceCatalog current() {
        if (current == null) {
            var listed = givenFile().map(ServiceCatalog::read).orElseGet(ServiceCatalog::packed);
            current = "false".equals(System.getenv("HIGHWATER_EXTERNAL_SERVICES")) ? listed.withoutExternal() : listed;
        }
        return current;
    }

    /// Makes this file the [#givenFile] of the JVM, overriding the environment.
    public static synchronized void use(Path file) {
        used = file.toString();
        current = null;
    }

    /// Returns the absolute path of the file set by [#use], or else by [#FILE_VARIABLE].
    public static synchronized Optional<Path> givenFile() {
        return Optional.ofNullable(used != null ? used : System.getenv(FILE_VARIABLE))
                .filter(file -> !file.isBlank())
                .map(file -> Path.of(file).toAbsolutePath());
    }

    /// @throws ServiceCatalogException if the file is unreadable or invalid
    public static ServiceCatalog read(Path file) {
        try (var content = new FileInputStream(file.toFile())) {
            return new CatalogParser(file.toString()).parse(new UnicodeReader(content).readAllAsString());
        } catch (CharacterCodingException e) {
            throw new ServiceCatalogException("cannot read %s: it is not in UTF-8".formatted(file));
        } catch (IOException e) {
            throw new ServiceCatalogException("cannot read " + e.getMessage());
        }
    }

    private static ServiceCatalog packed() {
        try (var content = Objects.requireNonNull(ServiceCatalog.class.getResourceAsStream(FILE), FILE)) {
            return new CatalogParser(FILE + " of the last build").parse(new UnicodeReader(content).readAllAsString());
        } catch (IOException e) {
            throw new ServiceCatalogException(
                    "cannot read %s of the last build; save it in UTF-8: %s".formatted(FILE, e));
        }
    }

    public Optional<ServiceDefinition> find(String name) {
        return services.stream().filter(service -> service.name().equals(name)).findAny();
    }

    public boolean has(String name) {
        return find(name).isPresent();
    }

    /// @throws ServiceCatalogException if there is no such service
    public ServiceDefinition get(String name) {
        return find(name)
                .orElseThrow(() -> new ServiceCatalogException("%s has no service '%s'".formatted(FILE, name)));
    }

    public ServiceCatalog withoutExternal() {
        return new ServiceCatalog(
                services.stream().filter(service -> !service.external()).toList());
    }

    public List<String> databases() {
        return services.stream()
                .filter(ServiceDefinition::hasDatabase)
                .map(ServiceDefinition::database)
                .distinct()
                .toList();
    }

    /// Returns the first topic that any service writes.
    public Optional<String> firstTopic() {
        return services.stream().flatMap(service -> service.writes().stream()).findFirst();
    }

    /// Returns, for each database, the first service that uses it. That service creates the database's outbox.
    public List<ServiceDefinition> databaseOwners() {
        return databases().stream()
                .flatMap(database -> services.stream()
                        .filter(service -> service.database().equals(database))
                        .limit(1))
                .toList();
    }

    /// Returns the Spring Boot applications in start order: database owners first, as the relay waits for outboxes.
    public List<ServiceDefinition> applications() {
        return Stream.concat(databaseOwners().stream(), services.stream())
                .distinct()
                .filter(service -> !service.name().equals(CONNECT))
                .toList();
    }

    /// Returns the names of the services that can have read models, because they read topics and have a database.
    public List<String> consumersWithDatabase() {
        return applications().stream()
                .filter(service -> service.hasDatabase() && !service.reads().isEmpty())
                .map(ServiceDefinition::name)
                .toList();
    }

    /// Returns the names of the applications that read the topic.
    public List<String> readersOf(String topic) {
        return applications().stream()
                .filter(service -> service.reads().contains(topic))
                .map(ServiceDefinition::name)
                .toList();
    }

    /// Returns the Maven modules of all services that are not external.
    public List<String> modules() {
        return withoutExternal().services.stream()
                .map(ServiceDefinition::module)
                .distinct()
                .toList();
    }
}
