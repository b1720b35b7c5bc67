package io.highwater.outbox;

import io.highwater.contracts.Externalized;
import io.highwater.contracts.MessageType;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.annotation.AnnotationUtils;

/// Resolves the wire names of message classes: a name and a major version, such as `BookLent.v1`.
public final class MessageTypes {
    /// Matches the last version segment, such as `.v2`, `.v2.1` or `.v2beta1`, but no word that starts with `v`.
    private static final Pattern VERSION = Pattern.compile("\\.v\\d(?!.*?\\.v\\d)[^.]*(\\.\\d[^.]*){0,2}");

    private MessageTypes() {}

    /// Returns the wire name of a message class, or empty if it declares none.
    public static Optional<String> of(Class<?> message) {
        return Optional.ofNullable(message.getAnnotation(MessageType.class))
                .map(MessageType::value)
                .or(() -> AnnotationUtils.findAnnotation(message, Externalized.class) != null
                        ? Optional.of(message.getSimpleName() + ".v1")
                        : Optional.empty());
    }

    /// Returns the class itself or, if it is sealed, the classes that it permits at any depth.
    public static Stream<Class<?>> classesOf(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(MessageTypes::classesOf)
                : Stream.of(type);
    }

    /// Returns the type name without its version, which is stable across breaking changes.
    public static String nameOf(String type) {
        return VERSION.matcher(type).replaceFirst("");
    }
}
