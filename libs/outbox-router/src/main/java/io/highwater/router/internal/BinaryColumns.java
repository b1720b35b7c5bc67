package io.highwater.router.internal;

import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What a binary row has besides the usual columns. Its payload is Base64, and its topic is in [#TOPIC].
///
/// @param key         in Base64; null if the key is a text, or the record has none
/// @param contentType null for a tombstone
public record BinaryColumns(@Nullable String key, @Nullable String contentType) {
    public static final String TOPIC = "binary_topic";
    public static final String KEY = "binary_key";
    public static final String CONTENT_TYPE = "binary_content_type";

    /// Empty for a row of JSON.
    public static Optional<BinaryColumns> of(Map<String, String> columns) {
        return columns.containsKey(TOPIC) && columns.getOrDefault("topic", "").isEmpty()
                ? Optional.of(new BinaryColumns(columns.get(KEY), columns.get(CONTENT_TYPE)))
                : Optional.empty();
    }

    /// The topic of a row of either form; null if it has none.
    public static @Nullable String topicOf(Map<String, String> columns) {
        return columns.get(of(columns).isPresent() ? TOPIC : "topic");
    }

    /// Empty if it is no Base64. It may have the line breaks of PostgreSQL's `encode`.
    public static Optional<byte[]> decode(String base64) {
        try {
            return Optional.of(Base64.getDecoder().decode(base64.replace("\n", "")));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
