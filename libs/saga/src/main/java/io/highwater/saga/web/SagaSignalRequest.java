package io.highwater.saga.web;

import io.highwater.outbox.Envelope;
import io.highwater.outbox.UndecodableMessageException;
import io.highwater.outbox.internal.message.PayloadReader;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.json.JsonMapper;

/// The request body of an operator's signal.
///
/// @param type the message's `@MessageType` name, such as `Approved.v1`
/// @param message the payload; `{}` if absent
/// @param reason the justification, which is recorded in the timeline
/// @param operator the operator's name, used if the request has no principal; "operator" if absent
/// @param seen the length of the timeline that the caller has seen; refused if an operator has acted since
record SagaSignalRequest(
        @NotNull(message = Text.MISSING) @Size(max = Text.SHORT, message = Text.TOO_LONG) @Text(blank = false)
        String type,

        @JsonDeserialize(using = Verbatim.class) @Nullable Object message,

        @NotNull(message = Text.MISSING) @Size(max = 1_000, message = Text.TOO_LONG) @Text(blank = false)
        String reason,

        @Size(max = Text.SHORT, message = Text.TOO_LONG) @Text(blank = false) @Nullable
        String operator,

        @Nullable Integer seen) {
    /// The maximum payload size that the outbox accepts.
    private static final int MAX_MESSAGE_BYTES = 900_000;

    /// Decodes the message by the same rules as a listener.
    Object read(PayloadReader payloads, Class<?> as) {
        var payload = Objects.toString(message, "{}").getBytes(StandardCharsets.UTF_8);
        if (payload.length > MAX_MESSAGE_BYTES) {
            throw new InvalidRequestException(
                    HttpStatus.BAD_REQUEST, "message", "must have at most %s bytes".formatted(MAX_MESSAGE_BYTES), null);
        }
        try {
            return payloads.read(new Envelope("", type, "", "", Instant.EPOCH, "", "", "", "", payload, "", 0, 0), as);
        } catch (UndecodableMessageException e) {
            throw new InvalidRequestException(
                    HttpStatus.BAD_REQUEST, "message", "does not fit its type: " + e.getMessage(), null);
        }
    }

    /// Keeps the JSON as text, because a map or a tree would round its decimals.
    static final class Verbatim extends ValueDeserializer<Object> {
        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) {
            var text = new StringWriter();
            try (var generator = JsonMapper.shared().createGenerator(text)) {
                generator.copyCurrentStructureExact(parser);
            }
            return text.toString();
        }
    }
}
