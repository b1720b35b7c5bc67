package io.highwater.outbox.consume.internal.decode;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.PayloadReader;
import io.highwater.outbox.UndecodableMessageException;
import java.lang.reflect.Type;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.support.KafkaNull;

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

    /// For the types that no class is named for; empty if they are left to others.
    default Optional<Route> others() {
        return Optional.empty();
    }

    /// For the records that delete their key, whatever its type; empty unless a method asks for them.
    default Optional<Route> tombstones() {
        return Optional.empty();
    }

    /// @param type        the class of its payload
    /// @param genericType the same, with its arguments
    /// @param once        whether a repeated delivery is passed over
    /// @param takesNull   whether a handler asks for records without a value
    record Route(Class<?> type, Type genericType, boolean once, boolean takesNull) {
        public Route(Class<?> type, boolean once) {
            this(type, type, once, false);
        }

        Route withoutNull() {
            return new Route(type, genericType, once, false);
        }

        /// @param value null for an event without data. An empty one is no deletion
        /// @param name of the type, for errors
        /// @throws UndecodableMessageException when the data is not of this class
        Object decode(byte @Nullable [] value, String name, PayloadReader payloads) {
            // An event without fields has no data either, and must not pass for a deletion.
            if (value == null && takesNull && !isRecordWithoutFields()) {
                return KafkaNull.INSTANCE;
            }
            var data = Records.orEmpty(value);
            if (type == byte[].class) {
                return data;
            }
            return type == String.class ? new String(data, UTF_8) : payloads.read(data, name, genericType);
        }

        private boolean isRecordWithoutFields() {
            return type.isRecord() && type.getRecordComponents().length == 0;
        }
    }

    static UndecodableMessageException unexpectedTombstone() {
        return new UndecodableMessageException(
                "the record is a tombstone, and the listener takes no @Payload(required = false)");
    }

    static UndecodableMessageException unknownVersion(String type) {
        return new UndecodableMessageException("%s has a major version that is not known here".formatted(type));
    }
}
