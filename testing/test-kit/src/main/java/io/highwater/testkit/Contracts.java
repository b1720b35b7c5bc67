package io.highwater.testkit;

import io.highwater.outbox.MessageTypes;
import io.highwater.testkit.internal.contracts.AsyncApi;
import io.highwater.testkit.internal.contracts.BreakingChanges;
import io.highwater.testkit.internal.contracts.MessageScanner;
import io.highwater.testkit.internal.contracts.PayloadSchemas;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Compares message classes with a checked-in AsyncAPI document, so that the build fails on a change that would break
/// a reader or a stored message. It needs `highwater-outbox` on the test's class path.
///
/// ```java
/// Contracts.of("org.example.contracts")
///         .topic("loans", BookLent.class, BookReturned.class)
///         .assertCompatibleWith(Path.of("asyncapi.yaml"));
/// ```
///
/// With the system property `contracts.accept`, a compatible change is written to the document. If its value lists
/// message types, separated by commas, their breaking changes are written too.
///
/// Thread-safety: none.
public final class Contracts {
    private static final String ACCEPT = "contracts.accept";

    private final Map<String, Class<?>> messages = new TreeMap<>();
    private final Map<String, Set<String>> topics = new LinkedHashMap<>();
    private JsonMapper mapper = JsonMapper.shared();
    private @Nullable Path services;

    private Contracts() {}

    /// Finds the classes with `@MessageType` or `@Externalized` in these packages and their subpackages.
    ///
    /// @throws IllegalArgumentException if a package has none, or two classes have one type
    /// @throws IllegalStateException if `highwater-outbox` is missing
    public static Contracts of(String... packages) {
        if (!isPresent("io.highwater.outbox.MessageTypes")) {
            throw new IllegalStateException("Contracts needs io.highwater:highwater-outbox; add it in test scope");
        }
        var contracts = new Contracts();
        for (String name : packages) {
            List<Class<?>> found = MessageScanner.scan(name);
            if (found.isEmpty()) {
                throw new IllegalArgumentException("the package %s has no class with @MessageType".formatted(name));
            }
            found.forEach(contracts::add);
        }
        return contracts;
    }

    /// Declares that a topic carries these messages. A sealed type stands for its subclasses. A message that is on no
    /// topic is compared all the same.
    ///
    /// @throws IllegalArgumentException if a class has no message type
    public Contracts topic(String name, Class<?>... types) {
        Set<String> carried = topics.computeIfAbsent(name, _ -> new TreeSet<>());
        Stream.of(types).flatMap(MessageTypes::classesOf).map(this::add).forEach(carried::add);
        return this;
    }

    /// Takes the document's operations, that is who sends and who receives, from a `services.yml`.
    public Contracts services(Path list) {
        services = list;
        return this;
    }

    /// Uses the application's mapper in place of Jackson's defaults, as is needed for a naming strategy.
    public Contracts mapper(JsonMapper application) {
        mapper = application;
        return this;
    }

    /// @param file an AsyncAPI 3 document in YAML; the first accepted change creates it
    /// @throws AssertionError with each field and its remedy, or with the command that accepts a compatible change
    /// @throws IllegalArgumentException if the file has other content
    public void assertCompatibleWith(Path file) {
        try {
            compare(file.toAbsolutePath().normalize(), System.getProperty(ACCEPT));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void compare(Path file, @Nullable String accepted) throws IOException {
        AsyncApi known = Files.exists(file) ? AsyncApi.read(file) : AsyncApi.empty();
        AsyncApi current = update(known);
        var broken = new ArrayList<>(known.payloads().keySet());
        broken.removeAll(List.of(Objects.requireNonNullElse(accepted, "").split(",")));
        broken.removeIf(type -> breakingChanges(type, known, current).isEmpty());
        if (!broken.isEmpty()) {
            var changes = broken.stream().flatMap(type -> breakingChanges(type, known, current).stream());
            throw new AssertionError(
                    """
                These changes would break a reader or a stored message of %s:
                  %s
                Or keep the class as it is, and add one with the next version in its @MessageType.
                If no reader and no stored message can be affected, run: mvn test -D%s=%s\
                """.formatted(file, String.join("\n  ", changes.toList()), ACCEPT, String.join(",", broken)));
        }
        if (current.equals(known)) {
            return;
        }
        if (accepted == null || accepted.equals("false")) {
            throw new AssertionError("%s %s. To write it, run: mvn test -D%s"
                    .formatted(file, Files.exists(file) ? "lacks a compatible change" : "does not exist", ACCEPT));
        }
        current.write(file);
    }

    private AsyncApi update(AsyncApi known) throws IOException {
        var schemas = new PayloadSchemas(mapper);
        var payloads = new LinkedHashMap<String, ObjectNode>();
        messages.forEach((type, message) -> payloads.put(type, schemas.of(message)));
        AsyncApi current = known.with(payloads, topics);
        return (services == null ? current : current.withOperationsOf(services)).asStored();
    }

    private static List<String> breakingChanges(String type, AsyncApi known, AsyncApi current) {
        var before = Objects.requireNonNull(known.payloads().get(type));
        var after = current.payloads().get(type);
        if (after == null) {
            return List.of(type + " is gone. Keep its class until no such message is sent or stored.");
        }
        var changes = new ArrayList<>(BreakingChanges.between(type, before, after));
        known.topicsOf(type).stream()
                .filter(topic -> !current.topicsOf(type).contains(topic))
                .forEach(topic -> changes.add(
                        "%s has left the topic %s, where its readers wait. Keep it there.".formatted(type, topic)));
        return List.copyOf(changes);
    }

    private String add(Class<?> message) {
        String type = MessageTypes.of(message)
                .orElseThrow(() -> new IllegalArgumentException(message.getName() + " has no @MessageType"));
        Class<?> other = messages.put(type, message);
        if (other != null && !other.equals(message)) {
            throw new IllegalArgumentException(
                    "%s and %s both have the type %s".formatted(other.getName(), message.getName(), type));
        }
        MessageScanner.topicOf(message)
                .ifPresent(topic ->
                        topics.computeIfAbsent(topic, _ -> new TreeSet<>()).add(type));
        return type;
    }

    private static boolean isPresent(String className) {
        return Contracts.class.getResource("/" + className.replace('.', '/') + ".class") != null;
    }
}
