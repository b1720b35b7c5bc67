package io.highwater.saga.internal.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.Envelope;
import io.highwater.saga.engine.SagaEvent.CancelRequested;
import io.highwater.saga.store.StoredSaga;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A message or cancellation that waits in the database for its saga, or for an instance that has its definition.
///
/// @param envelope the message, of which only the topic, key, type, causation id and payload are stored
public record ParkedInput(Kind kind, Address address, Envelope envelope) {
    /// The kind of a parked input. The names are stored in the database.
    public enum Kind {
        /// A cancellation, whose payload is the reason, and whose key is the operator, if any.
        CANCELLATION,
        REPLY,
        /// A reply that may be for a saga of another type. It applies only if it names a command of this saga.
        SHARED_REPLY,
        /// A message that the receiving instance has no route for. The address has only the saga type.
        UNREAD
    }

    /// Identifies a saga by its id or, if that is null, by its type and business key.
    public record Address(@Nullable UUID sagaId, String type, String businessKey) {
        public static Address of(UUID sagaId) {
            return new Address(sagaId, "", "");
        }

        public static Address of(String type, String businessKey) {
            return new Address(null, type, businessKey);
        }

        @Override
        public String toString() {
            return sagaId == null ? type + " " + businessKey : sagaId.toString();
        }
    }

    public static ParkedInput cancellation(Address address, CancelRequested request) {
        return new ParkedInput(
                Kind.CANCELLATION,
                address,
                envelope("", request.operator(), "", "", request.reason().getBytes(UTF_8)));
    }

    /// Creates the input for a signal that comes from application code rather than from a topic.
    public static ParkedInput signal(Address address, StoredSaga.Reply message) {
        return new ParkedInput(
                Kind.REPLY,
                address,
                envelope("", "", message.type(), "", message.json().getBytes(UTF_8)));
    }

    /// Returns the request that a cancellation stands for.
    public CancelRequested cancellation() {
        return new CancelRequested(new String(envelope.payload(), UTF_8), envelope.key());
    }

    static Envelope envelope(String topic, String key, String type, String causedBy, byte[] payload) {
        return new Envelope("", type, "", "", Instant.EPOCH, "", causedBy, "", key, payload, topic, 0, 0);
    }
}
