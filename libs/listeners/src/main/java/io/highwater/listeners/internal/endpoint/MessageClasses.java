package io.highwater.listeners.internal.endpoint;

import io.highwater.outbox.MessageTypes;
import java.util.stream.Stream;
/// Finds the classes that have a message type name.

public final class MessageClasses {
    private MessageClasses() {}

    /// Returns the class itself if it has a type name, or the message classes that it permits if it is sealed.
    public static Stream<Class<?>> of(Class<?> type) {
        return MessageTypes.classesOf(type).filter(it -> MessageTypes.of(it).isPresent());
    }

    static boolean standsForMessages(Class<?> type) {
        return of(type).findAny().isPresent();
    }
}
