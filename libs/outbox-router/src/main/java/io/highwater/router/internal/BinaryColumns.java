package io.highwater.router.internal;

import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The additional columns of a binary outbox row. Such a row has a Base64 payload, and its topic is in [#TOPIC].
///
/// @param key the key in Base64; null if the key is a string, or the record has none
/// @param contentType the payload's content type; null for a tombstone
public record BinaryColumns(@Nullable String key, @Nullable String contentType) {
    public static final String TOPIC = "binary_topic";
    public static final String KEY = "binary_key";
    public static final String CONTENT_TYPE = "binary_content_type";

    /// Returns the row's binary columns, or empty for a JSON row.
    public static Optional<BinaryColumns> of(Map<String, String> columns) {
        return columns.containsKey(TOPIC) && columns.getOrDefault("topic", "").isEmpty()
                ? Optional.of(new BinaryColumns(columns.get(KEY), columns.get(CONTENT_TYPE)))
                : Optional.empty();
    }

    /// Returns the topic of a binary or JSON row, or null if it has none.
    public static @Nullable String topicOf(Map<String, String> columns) {
        return columns.get(of(columns).isPresent() ? TOPIC : "topic");
    }

    /// Decodes Base64, allowing the line breaks of PostgreSQL's `encode`. Returns empty for invalid input.
    public static Optional<byte[]> decode(String base64) {
        try {
            return Optional.of(Base64.getDecoder().decode(base64.replace("\n", "")));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
