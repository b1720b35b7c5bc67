package io.highwater.outbox.internal.message;

import io.highwater.outbox.Envelope;
import io.highwater.outbox.UndecodableMessageException;
import io.highwater.outbox.internal.json.StrictJson;
import io.highwater.outbox.schema.SetupException;
import java.lang.reflect.Type;
import org.springframework.core.ResolvableType;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Decodes JSON payloads by the rules of [StrictJson].
///
/// Thread-safety: any thread.
public final class PayloadReader {
    private static final byte[] EMPTY_OBJECT = {'{', '}'};

    private final StrictJson json;
    private final MessageTypeOwners types;

    public PayloadReader(JsonMapper json) {
        this(json, new MessageTypeOwners());
    }

    /// @param types shared with the application's outbox
    public PayloadReader(JsonMapper json, MessageTypeOwners types) {
        this.json = new StrictJson(json);
        this.types = types;
    }

    /// @param reader names the listener in the error message
    /// @throws SetupException if payloads cannot be read as this type without losing a value, or if another class
    ///     has its message type
    public void requireReadable(Type type, Object reader) {
        types.claimForReading(ResolvableType.forType(type).toClass());
        json.problemOfReading(type).ifPresent(problem -> {
            throw new SetupException("%s cannot read its messages. %s.".formatted(reader, problem));
        });
    }

    /// Whether the class has a JSON property of this name, or keeps any JSON, as a map or a text does.
    public boolean mayRead(Class<?> type, String property) {
        return json.mayRead(type, property);
    }

    /// @throws UndecodableMessageException if the payload is not JSON of this type, or lacks a required field
    public <T> T read(Envelope message, Class<T> type) {
        return type.cast(read(message.payload(), message.type(), type));
    }

    /// Decodes `bytes`. For a record type, an empty array is read as `{}`.
    ///
    /// @param name the message type, for error messages
    /// @param type the target type, which may be parameterized
    /// @throws UndecodableMessageException if the bytes are not JSON of this type, or lack a required field
    public Object read(byte[] bytes, String name, Type type) {
        TokenLimit.require(bytes);
        var isEmptyRecord =
                bytes.length == 0 && ResolvableType.forType(type).toClass().isRecord();
        try {
            return json.readMessage(isEmptyRecord ? EMPTY_OBJECT : bytes, type);
        } catch (JacksonException e) {
            var problem = StrictJson.describe(name, e);
            throw new UndecodableMessageException(bytes.length == 0 ? name + " has no data: " + problem : problem, e);
        }
    }
}
