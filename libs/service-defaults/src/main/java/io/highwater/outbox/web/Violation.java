package io.highwater.outbox.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/// What is wrong with one field of a request: `lines[1].quantity`, `must be between 1 and 1000`, `0`.
///
/// @param reason what it must be instead
/// @param value  as it was sent, long texts shortened; absent when there was none
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Violation(
        String field, String reason, @Nullable Object value) {
    /// Enough to recognise it; a problem is no echo of a megabyte.
    private static final int MAX_VALUE_CHARS = 100;

    public Violation {
        value = value == null || value instanceof Number || value instanceof Boolean
                ? value
                : shortened(String.valueOf(value));
    }

    /// Of a field that was not sent, or whose value is too large to be shown.
    public Violation(String field, String reason) {
        this(field, reason, null);
    }

    private static String shortened(String text) {
        return text.length() <= MAX_VALUE_CHARS ? text : text.substring(0, MAX_VALUE_CHARS) + "…";
    }
}
