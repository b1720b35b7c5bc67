package io.highwater.listeners.internal.decode;

import io.highwater.contracts.MessageType;
import io.highwater.listeners.internal.decode.Routes.Route;
import io.highwater.listeners.internal.endpoint.ListenerDeclaration;
import io.highwater.listeners.internal.endpoint.ListenerMethod;
import io.highwater.listeners.internal.endpoint.MessageClasses;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.MessageTypes;
import io.highwater.outbox.consume.EveryDelivery;
import io.highwater.outbox.consume.Receiver;
import io.highwater.outbox.schema.SetupException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.kafka.support.KafkaNull;

/// The routes of a typed listener, one for each parameter class that has a message type name. A sealed interface stands
/// for all its messages.
public final class TypedRoutes implements Routes {
    private final Map<String, Route> byType;
    private final Set<String> names;
    private final @Nullable Route others;
    private final @Nullable Route tombstones;

    /// @param others the route for unknown types; null to skip them
    private TypedRoutes(Map<String, Route> byType, @Nullable Route others, @Nullable Route tombstones) {
        this.tombstones = tombstones;
        this.others = others;
        this.byType = Map.copyOf(byType);
        this.names = byType.keySet().stream().map(MessageTypes::nameOf).collect(Collectors.toUnmodifiableSet());
    }

    public static TypedRoutes of(ListenerDeclaration listener) {
        var routes = new HashMap<String, Route>();
        Route others = null;
        var tombstones = listener.methodForNull()
                .map(method -> new Route(KafkaNull.class, KafkaNull.class, isOnce(method), true));
        for (var method : listener.methods()) {
            var once = isOnce(method);
            add(method.messageTypes(), once, tombstones.isPresent(), routes);
            if (method.isDefault() && !method.mentionsMessages()) {
                others = new Route(method.payloadClass(), once);
            }
        }
        return new TypedRoutes(routes, others, tombstones.orElse(null));
    }

    public static TypedRoutes of(Receiver receiver) {
        var routes = new HashMap<String, Route>();
        add(receiver.messages().stream().map(ResolvableType::forClass), isOnce(receiver), false, routes);
        return new TypedRoutes(
                routes, receiver.messages().contains(Envelope.class) ? new Route(Envelope.class, false) : null, null);
    }

    public static boolean isOnce(ListenerMethod method) {
        return isOnce(method.implementation()) && isOnce(method.beanType());
    }

    public static boolean isOnce(Receiver receiver) {
        return isOnce(AopUtils.getTargetClass(receiver));
    }

    private static boolean isOnce(AnnotatedElement listener) {
        return !AnnotatedElementUtils.hasAnnotation(listener, EveryDelivery.class);
    }

    private static void add(
            Stream<ResolvableType> declared, boolean once, boolean takesNull, Map<String, Route> routes) {
        declared.flatMap(TypedRoutes::messagesOf).forEach(type -> {
            var message = type.toClass();
            var name = MessageTypes.of(message).orElseThrow();
            if (Modifier.isAbstract(message.getModifiers()) && !message.isAnnotationPresent(MessageType.class)) {
                throw new SetupException(
                        "A listener takes %s, whose events are not known: seal it.".formatted(message.getName()));
            }
            var other = routes.put(name, new Route(message, type.getType(), once, takesNull));
            if (other != null && !other.genericType().equals(type.getType())) {
                throw new SetupException("A listener reads %s both as %s and as %s: give each its own @MessageType."
                        .formatted(name, other.genericType().getTypeName(), type));
            }
        });
    }

    /// A permitted class gets the type arguments of its sealed interface, if it passes its own on unchanged.
    private static Stream<ResolvableType> messagesOf(ResolvableType declared) {
        return MessageClasses.of(declared.toClass()).map(message -> {
            if (message == declared.toClass()) {
                return declared;
            }
            var asDeclared = ResolvableType.forClass(message).as(declared.toClass());
            var passesOn = Stream.of(asDeclared.getGenerics())
                    .map(ResolvableType::getType)
                    .toList()
                    .equals(List.of(message.getTypeParameters()));
            return passesOn && declared.hasGenerics()
                    ? ResolvableType.forClassWithGenerics(message, declared.getGenerics())
                    : ResolvableType.forClass(message);
        });
    }

    @Override
    public Stream<Route> all() {
        return Stream.concat(byType.values().stream(), others().stream());
    }

    @Override
    public Set<String> types(String topic) {
        return byType.keySet();
    }

    @Override
    public Optional<Route> others() {
        return Optional.ofNullable(others);
    }

    @Override
    public Optional<Route> tombstones() {
        return Optional.ofNullable(tombstones);
    }

    @Override
    public Optional<Route> find(String topic, String type) {
        var route = byType.get(type);
        if (route != null) {
            return Optional.of(route);
        }
        // A receiver that accepts envelopes handles unknown versions itself.
        if (names.contains(MessageTypes.nameOf(type)) && (others == null || others.type() != Envelope.class)) {
            throw Routes.unknownVersion(type);
        }
        return others();
    }
}
