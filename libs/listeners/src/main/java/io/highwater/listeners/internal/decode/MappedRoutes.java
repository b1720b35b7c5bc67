package io.highwater.listeners.internal.decode;

import io.highwater.listeners.internal.decode.Routes.Route;
import io.highwater.listeners.internal.endpoint.ListenerDeclaration;
import io.highwater.listeners.internal.endpoint.ListenerMethod;
import io.highwater.listeners.internal.endpoint.MessageClasses;
import io.highwater.outbox.LogText;
import io.highwater.outbox.MessageTypes;
import io.highwater.outbox.UndecodableMessageException;
import io.highwater.outbox.schema.SetupException;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.util.ClassUtils;

/// Chooses the payload class for a record of any producer, whose type may be unknown or lack a version. A class is
/// matched by its `@MessageType`, or else by its simple name.
///
/// Thread-safety: any thread.
public final class MappedRoutes {
    private static final Logger LOG = LoggerFactory.getLogger(MappedRoutes.class);

    /// Limit on the logged types, because a producer can send any number of them.
    private static final int MAX_LOGGED_TYPES = 20;

    /// Matches a version above the first at the end of a type. Before a class's name, it is only part of a package.
    private static final Pattern LATER_VERSION = Pattern.compile("\\.v(?!1(?!\\d))\\d[^A-Z]*$");

    private final ListenerDeclaration listener;
    private final Routes named;
    private final boolean hasHandlers;
    private final Set<String> ownTypes;
    private final Map<Class<?>, Route> declared = new LinkedHashMap<>();
    private final Map<String, Route> unnamed = new HashMap<>();
    private final Set<String> loggedTypes = ConcurrentHashMap.newKeySet();

    private final SimpleNames simpleNames = new SimpleNames();

    /// @param named the routes of the classes with a `@MessageType`, and of the default handler
    /// @param isOnce whether the inbox deduplicates the messages of a method
    public MappedRoutes(ListenerDeclaration listener, Routes named, Predicate<ListenerMethod> isOnce) {
        this.listener = listener;
        this.named = named;
        this.hasHandlers = listener.any(method -> method.has(KafkaHandler.class));
        this.ownTypes = Set.copyOf(List.of(listener.mapping().orElseThrow().types()));
        var takesNull = named.tombstones().isPresent();
        for (var method : listener.methods()) {
            method.messageTypes()
                    .forEach(type -> add(new Route(type.toClass(), type.getType(), isOnce.test(method), takesNull)));
        }
    }

    private void add(Route route) {
        var name = route.type().getSimpleName();
        declared.put(route.type(), route);
        if (MessageClasses.of(route.type()).findAny().isEmpty() && unnamed.put(name, route) != null) {
            throw new SetupException("The typed listener %s takes two classes named %s: give each a @MessageType."
                    .formatted(listener, name));
        }
    }

    /// Returns the route for a record's type, or empty if the listener skips the record.
    ///
    /// @param isDeserialized whether [#forPayload] makes the final choice, by the class of the deserialized value
    /// @throws UndecodableMessageException if the type is needed and missing, has an unknown version, or is unclear
    Optional<Route> find(String topic, Optional<String> type, boolean isDeserialized) {
        var first = declared.values().stream().findFirst().or(named::others);
        if (type.isEmpty()) {
            var isClear = isDeserialized || declared.size() <= 1;
            return (isClear ? first : named.others()).or(() -> {
                throw new UndecodableMessageException("the record names no type, and the listener takes several");
            });
        }
        var route = ownTypes.isEmpty()
                ? findByClass(topic, type.get(), isDeserialized)
                : first.filter(_ -> ownTypes.contains(type.get()));
        if (route.isEmpty() && isNew(type.get())) {
            LOG.info("The listener {} skips the type {}. It takes {}.", listener, LogText.of(type.get()), types(topic));
        }
        return route;
    }

    /// Returns the route for the class name in Spring's header, for a listener that has not asked for that header.
    /// So it may never have seen these names, and skips none unless it lists its types.
    Optional<Route> findByClassName(String topic, String className) {
        if (!ownTypes.isEmpty()) {
            return find(topic, Optional.of(className), false);
        }
        return findByClass(topic, className, false)
                .or(() -> all().filter(route -> route.type().getSimpleName().equals(SimpleNames.of(className)))
                        .findFirst())
                .or(() -> {
                    throw new UndecodableMessageException(("the record's %1$s is %2$s, and the listener takes %3$s:"
                                    + " name its types in @RecordMapping, or set typeHeader = \"%1$s\" to skip the others")
                            .formatted(SpringTypeHeader.NAME, className, types(topic)));
                });
    }

    private Optional<Route> findByClass(String topic, String type, boolean isDeserialized) {
        if (unnamed.isEmpty() || (hasHandlers && !isDeserialized)) {
            return findByName(topic, type);
        }
        var first = declared.values().iterator().next();
        if (declared.size() > 1 || takesEveryType(first.type())) {
            return Optional.of(first);
        }
        // Skipping would lose every record of a producer that only has another name for this class.
        return findByName(topic, type).or(() -> {
            throw unclear("the record has the type %s, and the listener takes %s"
                    .formatted(type, first.type().getSimpleName()));
        });
    }

    private static boolean takesEveryType(Class<?> type) {
        return Modifier.isAbstract(type.getModifiers()) || !SpringTypeHeader.namesEvent(type.getName());
    }

    private Optional<Route> findByName(String topic, String type) {
        var known = named.types(topic);
        if (known.contains(type)) {
            return routeOf(topic, type);
        }
        var name = MessageTypes.nameOf(type);
        var simpleName = SimpleNames.of(type);
        var own = all().filter(it -> type.equals(it.type().getName())
                        || type.equals(it.type().getCanonicalName()))
                .findFirst();
        if (own.isPresent()) {
            simpleNames.note(topic, name);
            return own;
        }
        if (unnamed.containsKey(simpleName)) {
            if (LATER_VERSION.matcher(type).find()) {
                throw Routes.unknownVersion(type);
            }
            requireOneFullName(topic, name);
            return Optional.of(unnamed.get(simpleName));
        }
        // A type without a version predates its producer's versioning, so it maps to the first version.
        var mayLackVersion = type.endsWith(simpleName);
        var wireName = known.stream()
                .filter(it -> mayLackVersion && List.of(type, simpleName).contains(MessageTypes.nameOf(it)))
                .min(String::compareTo)
                .orElse(type);
        var route = routeOf(topic, wireName);
        if (route.isPresent() && !MessageTypes.nameOf(wireName).equals(name)) {
            requireOneFullName(topic, name);
        }
        return route;
    }

    private Optional<Route> routeOf(String topic, String wireName) {
        return named.find(topic, wireName).map(route -> declared.getOrDefault(route.type(), route));
    }

    /// Keeps `loans.Created` and `fines.Created` from both reaching a class `Created`. Once both are seen, neither
    /// does, unless it is the class's own name.
    private void requireOneFullName(String topic, String name) {
        var seen = simpleNames.note(topic, name);
        if (seen.size() > 1) {
            throw unclear("the types %s both match the class %s".formatted(seen, SimpleNames.of(name)));
        }
    }

    private static UndecodableMessageException unclear(String problem) {
        return new UndecodableMessageException(
                problem + ": name the type that it stands for in a @MessageType, or in @RecordMapping(types = …)");
    }

    private boolean isNew(String type) {
        return loggedTypes.size() < MAX_LOGGED_TYPES && loggedTypes.add(type);
    }

    /// @throws UndecodableMessageException if no method accepts the deserialized object
    Route forPayload(Object payload) {
        return declared.values().stream()
                .filter(route -> ClassUtils.isAssignableValue(route.type(), payload))
                .findFirst()
                .or(named::others)
                .orElseThrow(
                        () -> new UndecodableMessageException("the deserializer has made a %s, which %s does not take"
                                .formatted(payload.getClass().getName(), listener)));
    }

    /// Returns the route for tombstones, or empty if no method accepts them.
    Optional<Route> forTombstones() {
        return named.tombstones();
    }

    /// Returns the routes of all classes. A sealed interface is replaced by the messages that it permits.
    Stream<Route> all() {
        var classes =
                declared.values().stream().filter(route -> !route.type().isSealed() || unnamed.containsValue(route));
        return Stream.concat(classes, named.all().filter(route -> !declared.containsKey(route.type())));
    }

    /// Whether a class other than the default handler's meets the condition.
    boolean anyClass(Predicate<Class<?>> condition) {
        return all().anyMatch(route -> !route.equals(named.others().orElse(null)) && condition.test(route.type()));
    }

    private Set<String> types(String topic) {
        if (!ownTypes.isEmpty()) {
            return ownTypes;
        }
        var types = new HashSet<>(named.types(topic));
        types.addAll(unnamed.keySet());
        return types;
    }
}
