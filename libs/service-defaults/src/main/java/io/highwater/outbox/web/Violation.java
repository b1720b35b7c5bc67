package io.highwater.outbox.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/// A validation error in one request field, such as `lines[1].quantity`, `must be between 1 and 1000`, `0`.
///
/// @param reason the rule that the field violates
/// @param value the rejected value, truncated if long; absent if none was sent
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Violation(
        String field, String reason, @Nullable Object value) {
    /// Enough to recognise a value, without echoing a large one in the response.
    private static final int MAX_VALUE_CHARS = 100;

    public Violation {
        value = value == null || value instanceof Number || value instanceof Boolean
                ? value
                : shortened(String.valueOf(value));
    }

    /// Creates a violation without a value, for a field that was not sent or is too large to show.
    public Violation(String field, String reason) {
        this(field, reason, null);
    }

    private static String shortened(String text) {
        return text.length() <= MAX_VALUE_CHARS ? text : text.substring(0, MAX_VALUE_CHARS) + "…";
    }
}
