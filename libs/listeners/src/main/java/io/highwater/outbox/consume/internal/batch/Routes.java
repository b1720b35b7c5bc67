package io.highwater.outbox.consume.internal.batch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.Envelope;
import io.highwater.outbox.PayloadReader;
import io.highwater.outbox.UndecodableMessageException;
import java.util.Optional;
import java.util.Set;

/// What a listener handles.
public interface Routes {
    /// How to take a message; empty when it is left to others.
    ///
    /// @param type its name on the wire
    /// @throws UndecodableMessageException when the listener handles this name, but not this major version
    Optional<Route> find(String topic, String type);

    /// The names on the wire that it takes from a topic; empty if they are not known.
    default Set<String> types(String topic) {
        return Set.of();
    }

    /// @param type the class of its payload
    /// @param once whether a repeated delivery is passed over
    record Route(Class<?> type, boolean once) {
        /// @throws UndecodableMessageException when the payload is not of this class
        public Object decode(Envelope envelope, PayloadReader payloads) {
            if (type == Envelope.class) {
                return envelope;
            }
            if (type == byte[].class) {
                return envelope.payload();
            }
            return type == String.class ? new String(envelope.payload(), UTF_8) : payloads.read(envelope, type);
        }
    }

    static UndecodableMessageException unknownVersion(String type) {
        return new UndecodableMessageException("%s has a major version that is not known here".formatted(type));
    }
}
