package io.highwater.outbox;

import io.highwater.contracts.Externalized;
import io.highwater.contracts.MessageType;
import java.util.Optional;
import java.util.regex.Pattern;
import org.springframework.core.annotation.AnnotationUtils;

/// Names of message classes on the wire, `OrderPlaced.v1`: a name and a major version.
public final class MessageTypes {
    /// The last segment such as `.v2`, `.v2.1` or `.v2beta1`. A word that begins with a `v` is part of the name.
    private static final Pattern VERSION = Pattern.compile("\\.v\\d(?!.*?\\.v\\d)[^.]*(\\.\\d[^.]*){0,2}");

    private MessageTypes() {}

    /// The wire name of a message class; empty when it carries none.
    public static Optional<String> of(Class<?> message) {
        return Optional.ofNullable(message.getAnnotation(MessageType.class))
                .map(MessageType::value)
                .or(() -> AnnotationUtils.findAnnotation(message, Externalized.class) != null
                        ? Optional.of(message.getSimpleName() + ".v1")
                        : Optional.empty());
    }

    /// The name without its version: what stays the same over breaking changes.
    public static String nameOf(String type) {
        return VERSION.matcher(type).replaceFirst("");
    }
}
