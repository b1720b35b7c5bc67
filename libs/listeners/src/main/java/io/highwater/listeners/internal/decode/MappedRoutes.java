package io.highwater.listeners.internal.decode;

import io.highwater.listeners.internal.decode.Routes.Route;
import io.highwater.listeners.internal.endpoint.ListenerDeclaration;
import io.highwater.listeners.internal.endpoint.ListenerMethod;
import io.highwater.listeners.internal.endpoint.MessageClasses;
import io.highwater.outbox.LogText;
import io.highwater.outbox.MessageTypes;
import io.highwater.outbox.UndecodableMessageException;
import io.highwater.outbox.schema.SetupException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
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

    private final ListenerDeclaration listener;
    private final Routes named;
    private final boolean hasHandlers;
    private final Map<Class<?>, Route> declared = new LinkedHashMap<>();
    private final Map<String, Route> unnamed = new HashMap<>();
    private final Set<String> loggedTypes = ConcurrentHashMap.newKeySet();

    /// @param named the routes of the classes with a `@MessageType`, and of the default handler
    /// @param isOnce whether the inbox deduplicates the messages of a method
    public MappedRoutes(ListenerDeclaration listener, Routes named, Predicate<ListenerMethod> isOnce) {
        this.listener = listener;
        this.named = named;
        this.hasHandlers = listener.any(method -> method.has(KafkaHandler.class));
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
    /// @throws UndecodableMessageException if the type is needed and missing, or has an unknown version
    Optional<Route> find(String topic, Optional<String> type, boolean isDeserialized) {
        var first = declared.values().stream().findFirst().or(named::others);
        if (type.isEmpty()) {
            var isClear = isDeserialized || declared.size() <= 1;
            return (isClear ? first : named.others()).or(() -> {
                throw new UndecodableMessageException("the record names no type, and the listener takes several");
            });
        }
        if (!unnamed.isEmpty() && isDeserialized) {
            return first;
        }
        if (!unnamed.isEmpty() && !hasHandlers) {
            if (isNew(simpleNameOf(type.get())) && loggedTypes.size() > 1) {
                LOG.warn(
                        "The listener {} reads the types {} as one class. If it is meant for only one, name that in a @MessageType on the class.",
                        listener,
                        LogText.of(loggedTypes));
            }
            return first;
        }
        var route = findByName(topic, type.get());
        if (route.isEmpty() && isNew(type.get())) {
            LOG.info("The listener {} skips the type {}. It takes {}.", listener, LogText.of(type.get()), types(topic));
        }
        return route;
    }

    private Optional<Route> findByName(String topic, String type) {
        var known = named.types(topic);
        var simpleName = simpleNameOf(type);
        if (!known.contains(type) && unnamed.containsKey(simpleName)) {
            return Optional.of(unnamed.get(simpleName));
        }
        // A type without a version predates its producer's versioning, so it maps to the first version.
        var mayLackVersion = !known.contains(type) && MessageTypes.nameOf(type).equals(type);
        var wireName = known.stream()
                .filter(it -> mayLackVersion && List.of(type, simpleName).contains(MessageTypes.nameOf(it)))
                .min(String::compareTo)
                .orElse(type);
        return named.find(topic, wireName).map(route -> declared.getOrDefault(route.type(), route));
    }

    /// Returns `OrderPlaced` for `com.example.Orders$OrderPlaced`, and for `OrderPlaced.v1`.
    private static String simpleNameOf(String type) {
        var name = MessageTypes.nameOf(type);
        return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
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

    Set<String> types(String topic) {
        var types = new HashSet<>(named.types(topic));
        types.addAll(unnamed.keySet());
        return types;
    }
}
