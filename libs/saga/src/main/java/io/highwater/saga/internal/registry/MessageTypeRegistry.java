package io.highwater.saga.internal.registry;

import io.highwater.outbox.MessageTypes;
import io.highwater.outbox.schema.SetupException;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.internal.store.SharedRoutes.Route;
import io.highwater.saga.internal.store.Version;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the message classes that the definitions of this instance read, by their `@MessageType` names.
///
/// Thread-safety: immutable.
public final class MessageTypeRegistry {
    private final Map<String, Class<?>> byName = new HashMap<>();
    private final Map<Version, List<Route>> routesByVersion = new HashMap<>();
    private final Set<Route> routes;

    /// @throws SetupException when the listener would skip a message, or read it as the wrong class
    MessageTypeRegistry(List<SagaDefinition<?>> definitions) {
        for (var definition : definitions) {
            var own = new ArrayList<Route>();
            definition
                    .messageTypes()
                    .forEach((topic, types) ->
                            records(types).forEach(type -> own.add(new Route(definition.type(), topic, add(type)))));
            records(definition.signalTypes()).forEach(this::add);
            routesByVersion.put(new Version(definition.type(), definition.version()), List.copyOf(own));
        }
        routes = routesByVersion.values().stream().flatMap(List::stream).collect(Collectors.toUnmodifiableSet());
    }

    public Map<Version, List<Route>> routesByVersion() {
        return Map.copyOf(routesByVersion);
    }

    public Set<Route> routes() {
        return routes;
    }

    public Set<String> topics() {
        return routes.stream().map(Route::topic).collect(Collectors.toUnmodifiableSet());
    }

    public Optional<Class<?>> classOf(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /// Returns the classes by their `@MessageType` names, with each sealed type replaced by its subtypes.
    public static SortedMap<String, Class<?>> byName(Set<Class<?>> types) {
        var named = new TreeMap<String, Class<?>>();
        records(types).forEach(type -> named.put(MessageTypes.of(type).orElseThrow(), type));
        return named;
    }

    /// Whether any route reads this message type, in any major version.
    public boolean readsSomeVersionOf(String name) {
        return routes.stream()
                .anyMatch(it -> MessageTypes.nameOf(it.messageType()).equals(MessageTypes.nameOf(name)));
    }

    private String add(Class<?> type) {
        var name = MessageTypes.of(type)
                .orElseThrow(() ->
                        new SetupException("A saga reads %s, which has no message type: annotate it with @MessageType."
                                .formatted(type.getName())));
        var other = byName.put(name, type);
        if (other != null && !other.equals(type)) {
            throw new SetupException("Sagas read %s both as %s and as %s: use one class in all definitions."
                    .formatted(name, other.getName(), type.getName()));
        }
        return name;
    }

    private static Stream<Class<?>> records(Collection<Class<?>> types) {
        return types.stream().flatMap(MessageTypes::classesOf);
    }
}
