package io.highwater.testkit;

import io.highwater.contracts.MessageType;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads `@MessageType`. Only a project that has message classes needs the annotation on its class path.
final class MessageTypes {
    private static final String ANNOTATION = "io.highwater.contracts.MessageType";
    private static final String EXTERNALIZED = "io.highwater.contracts.Externalized";

    private MessageTypes() {}

    /// @throws IllegalArgumentException if the class has neither `@MessageType` nor `@Externalized`
    static String of(Class<?> message) {
        return find(message)
                .orElseThrow(() -> new IllegalArgumentException(message.getName() + " has no @MessageType"));
    }

    /// Returns the message type or else the class name, as the outbox does for a payload with a serializer.
    static String orClassName(Class<?> message) {
        return find(message).orElseGet(message::getName);
    }

    private static Optional<String> find(Class<?> message) {
        for (var annotation : message.getAnnotations()) {
            if (annotation.annotationType().getName().equals(ANNOTATION)) {
                return Optional.of(((MessageType) annotation).value());
            }
        }
        return isExternalized(message) ? Optional.of(message.getSimpleName() + ".v1") : Optional.empty();
    }

    private static boolean isExternalized(Class<?> type) {
        return Stream.of(type.getAnnotations())
                        .anyMatch(each -> each.annotationType().getName().equals(EXTERNALIZED))
                || Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
                        .anyMatch(MessageTypes::isExternalized);
    }
}
