package io.highwater.outbox;

import io.highwater.outbox.internal.json.ExactReader;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// Decodes payloads. Unknown fields are ignored. A field of a record may be null unless it is null-marked. It may be
/// absent only if it is `@Nullable` or its null would not be written, so that a renamed field does not pass for one.
/// Final fields with a getter are filled, and a time keeps its offset unless the mapper has a time zone.
///
/// Thread-safety: any thread.
public final class PayloadReader {
    private final ExactReader reader;
    private final AbsentFields absentFields;

    public PayloadReader(JsonMapper json) {
        var tolerant = json.rebuild()
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .build();
        this.reader = new ExactReader(tolerant);
        this.absentFields = new AbsentFields(tolerant);
    }

    /// @throws UndecodableMessageException when the payload is not JSON of this shape, or lacks a required field
    public <T> T read(Envelope message, Class<T> type) {
        return read(message.payload(), message.type(), type);
    }

    <T> T read(byte[] bytes, String name, Class<T> type) {
        try {
            var payload = reader.read(type, json -> json.readValue(bytes));
            if (payload == null) {
                throw new UndecodableMessageException(name + " is missing");
            }
            if (NullFields.check(payload, name)) {
                absentFields.check(payload, bytes, name);
            }
            return payload;
        } catch (JacksonException e) {
            throw new UndecodableMessageException("%s: %s".formatted(name, e.getOriginalMessage()), e);
        }
    }
}
