package io.highwater.outbox.consume.internal.endpoint;

import io.highwater.outbox.MessageTypes;
import java.util.stream.Stream;
/// Finds the classes that have a name on the wire.

public final class MessageClasses {
    private MessageClasses() {}

    /// The class itself if it has a name, or those that it permits if it is sealed.
    public static Stream<Class<?>> of(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(MessageClasses::of)
                : Stream.<Class<?>>of(type).filter(it -> MessageTypes.of(it).isPresent());
    }

    static boolean standsForMessages(Class<?> type) {
        return of(type).findAny().isPresent();
    }
}
