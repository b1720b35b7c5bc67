package io.highwater.outbox.internal.message;

import io.highwater.contracts.MessageType;
import io.highwater.outbox.MessageTypes;
import io.highwater.outbox.schema.SetupException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Remembers the class behind each message type of an application, so that two events cannot get the same type.
///
/// Thread-safety: any thread.
public final class MessageTypeOwners {
    private final Map<String, Class<?>> owners = new ConcurrentHashMap<>();

    /// Claims the type of a class that is read, unless it has a `@MessageType`: a consumer may have its own class.
    ///
    /// @throws SetupException if another class has the type
    void claimForReading(Class<?> message) {
        MessageTypes.of(message)
                .filter(_ -> !message.isAnnotationPresent(MessageType.class))
                .flatMap(type -> claim(type, message))
                .ifPresent(clash -> {
                    throw new SetupException(clash + ".");
                });
    }

    /// Returns a description of the clash, if another class has the type.
    Optional<String> claim(String type, Class<?> message) {
        var owner = owners.computeIfAbsent(type, _ -> message);
        return owner == message
                ? Optional.empty()
                : Optional.of("%s and %s both have the type %s: give each its own @MessageType"
                        .formatted(owner.getName(), message.getName(), type));
    }
}
