package io.highwater.outbox.internal.message;

import io.highwater.outbox.Envelope;
import io.highwater.outbox.UndecodableMessageException;
import io.highwater.outbox.internal.json.EnumNames;
import io.highwater.outbox.internal.json.ExactReader;
import io.highwater.outbox.internal.json.PayloadCheck;
import io.highwater.outbox.internal.json.Warnings;
import java.lang.reflect.Type;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.ResolvableType;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// Decodes JSON payloads. Unknown fields are ignored. A field may be null unless it is null-marked. It may be absent
/// only if it is `@Nullable` or the mapper omits its null, so that a renamed field is not mistaken for a null. Final
/// fields with a getter are populated, and a date-time keeps its offset unless the mapper has a time zone.
///
/// Thread-safety: any thread.
public final class PayloadReader {
    private final ExactReader reader;
    private final PayloadCheck ofRecords;
    private final PayloadCheck ofAllClasses;
    private final boolean strict;
    private final Warnings warnings = new Warnings(PayloadReader.class);

    /// Creates a non-strict reader.
    public PayloadReader(JsonMapper json) {
        this(json, false);
    }

    /// @param strict whether violations outside records and their collections, and duplicates dropped by a set,
    ///     also reject the payload. Otherwise each such field is logged once as a warning
    public PayloadReader(JsonMapper json, boolean strict) {
        var tolerant = EnumNames.addTo(json)
                .rebuild()
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .build();
        this.reader = new ExactReader(tolerant);
        this.ofRecords = new PayloadCheck(tolerant, true);
        this.ofAllClasses = new PayloadCheck(tolerant, false);
        this.strict = strict;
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
        if (bytes.length == 0 && ResolvableType.forType(type).toClass().isRecord()) {
            try {
                return read(new byte[] {'{', '}'}, name, type);
            } catch (UndecodableMessageException e) {
                // The record has required fields. The "no data" error below is clearer than naming one of them.
            }
        }
        var payload = decode(bytes, bytes.length == 0 ? name + " has no data" : name, type);
        var problems = problemsOf(payload, bytes, name);
        if (!problems.isEmpty()) {
            requireFieldsOfRecords(payload, bytes, name);
        }
        for (var problem : problems) {
            if (strict) {
                throw new UndecodableMessageException(problem);
            }
            warnings.once(problem + ", but the message is handled (see highwater.listener.strict-payloads)");
        }
        return payload;
    }

    /// Decodes a payload, rejecting only the violations that every listener rejects. Logs nothing.
    Object readBack(byte[] bytes, String name, Type type) {
        var payload = decode(bytes, name, type);
        requireFieldsOfRecords(payload, bytes, name);
        return payload;
    }

    private Object decode(byte[] bytes, String name, Type type) {
        var payload = translating(name, () -> reader.read(type, json -> json.readValue(bytes)));
        if (payload == null) {
            throw new UndecodableMessageException(name + " is missing");
        }
        return payload;
    }

    private void requireFieldsOfRecords(Object payload, byte[] bytes, String name) {
        var problems = translating(name, () -> ofRecords.problems(payload, bytes, name));
        if (!problems.isEmpty()) {
            throw new UndecodableMessageException(problems.iterator().next());
        }
    }

    /// Reports only the class of an exception: a getter may throw for an absent field, and quote the payload.
    private Set<String> problemsOf(Object payload, byte[] bytes, String name) {
        try {
            return ofAllClasses.problems(payload, bytes, name);
        } catch (RuntimeException | StackOverflowError e) {
            return Set.of(name + " cannot be checked: "
                    + NestedExceptionUtils.getMostSpecificCause(e).getClass().getName());
        }
    }

    private static <T> T translating(String name, Supplier<T> jackson) {
        try {
            return jackson.get();
        } catch (JacksonException e) {
            throw new UndecodableMessageException("%s: %s".formatted(name, e.getOriginalMessage()), e);
        }
    }
}
