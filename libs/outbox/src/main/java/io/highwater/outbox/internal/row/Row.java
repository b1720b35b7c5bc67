package io.highwater.outbox.internal.row;

import org.jspecify.annotations.Nullable;

/// A row that satisfies the outbox table's constraints. The constructor throws as described in [Limits].
///
/// @param headers the application's and the serializer's headers, as JSON
public record Row(
        String id,
        Content content,
        String type,
        String subject,
        @Nullable String traceparent,
        @Nullable String tracestate,
        @Nullable String correlationId,
        @Nullable String causationId,
        @Nullable String headers) {
    /// The default message type of a tombstone. Listeners do not use it to select a handler.
    public static final String TOMBSTONE_TYPE = "io.highwater.tombstone";

    public Row {
        Limits.requireText("type", type, 128);
        Limits.requireChars("subject", subject, Limits.MAX_KEY_CHARS);
        Limits.requireChars("traceparent", traceparent, 64);
        Limits.requireChars("correlation id", correlationId, 128);
        Limits.requireChars("causation id", causationId, 128);
    }

    boolean isBinary() {
        return content.binaryTopic() != null;
    }
}
