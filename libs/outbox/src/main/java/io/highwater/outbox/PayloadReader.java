package io.highwater.outbox;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;

/// Decodes payloads. Unknown fields are ignored. A field of a record may be null unless it is null-marked. It may be
/// absent only if it is `@Nullable` or the mapper leaves nulls out, so that a renamed field does not pass for a null.
///
/// Thread-safety: any thread.
public final class PayloadReader {
    private final JsonMapper json;
    private final JsonMapper requiring;

    public PayloadReader(JsonMapper json) {
        this.json = json.rebuild()
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .build();
        var builder = this.json.rebuild();
        this.requiring = builder.annotationIntrospector(
                        AnnotationIntrospector.pair(new RequiredFields(), builder.annotationIntrospector()))
                .build();
    }

    /// @throws UndecodableMessageException when the payload is not JSON of this shape, or lacks a required field
    public <T> T read(Envelope message, Class<T> type) {
        return read(message.payload(), message.type(), type);
    }

    <T> T read(byte[] bytes, String name, Class<T> type) {
        try {
            var payload = json.readValue(bytes, type);
            if (payload == null) {
                throw new UndecodableMessageException(name + " is missing");
            }
            // Jackson makes a null of an absent field, too.
            var hasUndeclaredNull = NullFields.check(payload, name);
            return hasUndeclaredNull && isWrittenWhole(payload) ? requiring.readValue(bytes, type) : payload;
        } catch (JacksonException e) {
            throw new UndecodableMessageException("%s: %s".formatted(name, e.getOriginalMessage()), e);
        }
    }

    private boolean isWrittenWhole(Object payload) {
        try {
            requiring.readValue(json.writeValueAsBytes(payload), payload.getClass());
            return true;
        } catch (MismatchedInputException e) {
            return false;
        }
    }

    /// As if each field without `@Nullable` had `@JsonProperty(required = true)`.
    private static final class RequiredFields extends NopAnnotationIntrospector {
        @Override
        public @Nullable Boolean hasRequiredMarker(MapperConfig<?> config, AnnotatedMember member) {
            var fields = member.getDeclaringClass().getRecordComponents();
            if (fields != null
                    && member instanceof AnnotatedParameter parameter
                    && parameter.getOwner().getParameterCount() == fields.length) {
                var field = fields[parameter.getIndex()];
                return !NullFields.isNullable(field) && field.getType() != Optional.class;
            }
            return null;
        }
    }
}
