package io.highwater.listeners.internal.decode;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.Envelope;
import io.highwater.outbox.UndecodableMessageException;
import io.highwater.outbox.internal.message.PayloadReader;
import java.lang.reflect.Type;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.support.KafkaNull;

/// Maps message types to the payload classes that a listener handles.
public interface Routes {
    /// Returns the route for a message type, or empty if the listener skips that type.
    ///
    /// @param type the message type name, as in `ce_type`
    /// @throws UndecodableMessageException if the listener handles this name, but not this major version
    Optional<Route> find(String topic, String type);

    /// Returns the routes of all types that are known.
    default Stream<Route> all() {
        return Stream.empty();
    }

    /// Returns the type names that the listener handles in a topic, or an empty set if they are unknown.
    default Set<String> types(String topic) {
        return Set.of();
    }

    /// Returns the route for types without a message class, or empty if the listener skips them.
    default Optional<Route> others() {
        return Optional.empty();
    }

    /// Returns the route for tombstones of any type, or empty if no method accepts them.
    default Optional<Route> tombstones() {
        return Optional.empty();
    }

    /// @param type the payload class
    /// @param genericType the payload class with its type arguments
    /// @param once whether the inbox deduplicates the messages
    /// @param takesNull whether a handler accepts records without a value
    record Route(Class<?> type, Type genericType, boolean once, boolean takesNull) {
        public Route(Class<?> type, boolean once) {
            this(type, type, once, false);
        }

        Route withoutNull() {
            return new Route(type, genericType, once, false);
        }

        /// @throws SetupException if [#decode] would lose values of the payload class
        public void requireDecodable(PayloadReader payloads, Object listener) {
            if (type != Envelope.class) {
                payloads.requireReadable(genericType, "The listener " + listener);
            }
        }

        /// @param value the data, or null for an event without data. An empty array is not a tombstone
        /// @param name the type name, for error messages
        /// @throws UndecodableMessageException if the data does not match the payload class
        Object decode(byte @Nullable [] value, String name, PayloadReader payloads) {
            // An event without fields also has no data, and must not be mistaken for a tombstone.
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
