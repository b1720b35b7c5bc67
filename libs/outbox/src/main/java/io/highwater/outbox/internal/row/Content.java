package io.highwater.outbox.internal.row;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataIntegrityViolationException;

/// The columns that become a record's topic, key and value, in the JSON or binary form of `3-outbox-binary.sql`.
public record Content(
        @Nullable String topic,
        @Nullable String key,
        String payload,
        @Nullable String binaryTopic,
        @Nullable String binaryKey,
        @Nullable String binaryContentType) {
    /// The longest key whose Base64 form the relay's quarantine stores without truncation.
    private static final int MAX_KEY_BYTES = 768;

    /// Creates the JSON form, which every version of the relay can send.
    ///
    /// @param json a payload of at most [Limits#MAX_PAYLOAD_BYTES]
    /// @throws DataIntegrityViolationException if the table would reject the row
    public static Content json(String topic, String key, String json) {
        Limits.requireTopic(topic);
        requireTextKey(key);
        return new Content(topic, key, json, null, null, null);
    }

    /// @param key null for a record without a key
    /// @param value null for a tombstone
    /// @param type the message type, for error messages
    /// @throws DataIntegrityViolationException if the table would reject the row
    public static Content binary(
            String topic, byte @Nullable [] key, byte @Nullable [] value, String contentType, String type) {
        Limits.requireTopic(topic);
        var textKey = key == null ? null : asText(key);
        var binaryKey = key == null || textKey != null ? null : encodeKey(key);
        if (value == null) {
            return new Content(null, textKey, "", topic, binaryKey, null);
        }
        Limits.requirePayload(value, type);
        Limits.requireText("content type", contentType, 255);
        return new Content(null, textKey, Base64.getEncoder().encodeToString(value), topic, binaryKey, contentType);
    }

    /// Validates and returns a string key.
    ///
    /// @throws DataIntegrityViolationException if the key is null, empty or too long
    public static String requireTextKey(@Nullable String key) {
        if (key == null || key.isEmpty()) {
            throw new DataIntegrityViolationException(
                    "the key is null or empty: for a message without a key, use OutboxMessage.of(topic, payload)");
        }
        Limits.requireChars("key", key, Limits.MAX_KEY_CHARS);
        return key;
    }

    /// Returns the key as a string if `message_key` can hold it, otherwise null. A key must always be stored in the
    /// same form, because a backfill orders its rows by it.
    private static @Nullable String asText(byte[] key) {
        var text = new String(key, UTF_8);
        var fits =
                !text.isEmpty() && text.indexOf('\0') < 0 && text.codePoints().count() <= Limits.MAX_KEY_CHARS;
        return fits && Arrays.equals(text.getBytes(UTF_8), key) ? text : null;
    }

    private static String encodeKey(byte[] key) {
        Limits.requireBytes("key", key, MAX_KEY_BYTES);
        return Base64.getEncoder().encodeToString(key);
    }
}
