package io.highwater.outbox.internal.message;

import io.highwater.outbox.MessageTypes;
import io.highwater.outbox.internal.json.MessageWriter;
import io.highwater.outbox.internal.json.StrictJson;
import io.highwater.outbox.internal.row.Limits;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/// Encodes payloads that a listener reads as the same class with the same values.
///
/// Thread-safety: any thread.
public final class PayloadWriter {
    private final MessageWriter json;
    private final MessageTypeOwners types;

    public PayloadWriter(JsonMapper json) {
        this(json, new MessageTypeOwners());
    }

    /// @param types shared with the application's listeners
    public PayloadWriter(JsonMapper json, MessageTypeOwners types) {
        this.json = new MessageWriter(new StrictJson(json));
        this.types = types;
    }

    /// Returns the type name that a class declares, or empty if it has none.
    ///
    /// @throws IllegalArgumentException if another class has the same name
    public Optional<String> typeOf(Class<?> message) {
        var type = MessageTypes.of(message);
        type.flatMap(name -> types.claim(name, message)).ifPresent(clash -> {
            throw new IllegalArgumentException(clash);
        });
        return type;
    }

    /// @param type the message type, for error messages
    /// @throws IllegalArgumentException if the payload would arrive changed, or not at all
    /// @throws DataIntegrityViolationException if the payload is too large
    public String write(Object payload, String type) {
        try {
            return json.write(payload, Limits.MAX_PAYLOAD_BYTES).orElseThrow(() -> Limits.payloadTooLarge(type));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("%s would not arrive as it is. %s".formatted(type, e.getMessage()), e);
        }
    }
}
