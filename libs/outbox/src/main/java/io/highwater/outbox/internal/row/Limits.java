package io.highwater.outbox.internal.row;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataIntegrityViolationException;

/// Checks the outbox table's constraints before the insert, because PostgreSQL would omit the size and quote the row in
/// its error and its log. A violation throws a [DataIntegrityViolationException], as it would in the database.
public final class Limits {
    static final int MAX_KEY_CHARS = 256;

    /// Keeps a record with the largest headers below the broker's default size limit.
    public static final int MAX_PAYLOAD_BYTES = 900_000;

    private Limits() {}

    /// Returns the refusal of a payload whose writing was stopped at the limit, so that its size is unknown.
    public static DataIntegrityViolationException payloadTooLarge(String type) {
        return new DataIntegrityViolationException("the payload of %s has more than the %s bytes that the outbox allows"
                .formatted(type, MAX_PAYLOAD_BYTES));
    }

    static void requirePayload(byte[] value, String type) {
        requireBytes("payload of " + type, value, MAX_PAYLOAD_BYTES);
    }

    static void requireTopic(String topic) {
        requireText("topic", topic, 249);
        for (var i = 0; i < topic.length(); i++) {
            var c = topic.charAt(i);
            if (!(c < 128 && Character.isLetterOrDigit(c)) && c != '.' && c != '_' && c != '-') {
                throw new DataIntegrityViolationException(
                        "the topic '%s' has other characters than A-Z, a-z, 0-9, '.', '_' and '-'".formatted(topic));
            }
        }
    }

    static void requireBytes(String what, byte[] value, int maxBytes) {
        requireAtMost(what, value.length, maxBytes, "bytes");
    }

    /// Requires a non-empty value that passes [#requireChars].
    public static void requireText(String what, String value, int maxChars) {
        if (value.isEmpty()) {
            throw new DataIntegrityViolationException("the %s is empty".formatted(what));
        }
        requireChars(what, value, maxChars);
    }

    static void requireChars(String what, @Nullable String value, int maxChars) {
        if (value != null && value.length() > maxChars) {
            requireAtMost(what, value.codePointCount(0, value.length()), maxChars, "characters");
        }
    }

    private static void requireAtMost(String what, int size, int max, String unit) {
        if (size > max) {
            throw new DataIntegrityViolationException(
                    String.format(Locale.ROOT, "the %s has %d %s, but the outbox allows %d", what, size, unit, max));
        }
    }
}
