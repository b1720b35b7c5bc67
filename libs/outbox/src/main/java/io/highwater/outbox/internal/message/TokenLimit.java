package io.highwater.outbox.internal.message;

import io.highwater.outbox.UndecodableMessageException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Refuses a record's JSON before objects are made of it, which can take twenty times as much heap.
public final class TokenLimit {
    /// A token takes up to about 50 bytes of heap. The largest payload of an outbox has at most 600,000.
    private static final int MAX_TOKENS = 1_000_000;

    private TokenLimit() {}

    /// @throws UndecodableMessageException if the JSON exceeds the limit
    public static void require(byte[] json) {
        if (json.length > MAX_TOKENS && hasTooMany(json)) {
            throw new UndecodableMessageException(
                    "the value exceeds the limit of %s JSON tokens".formatted(MAX_TOKENS));
        }
    }

    private static boolean hasTooMany(byte[] json) {
        try (var parser = JsonMapper.shared().createParser(json)) {
            var count = 0;
            while (count <= MAX_TOKENS && parser.nextToken() != null) {
                count++;
            }
            return count > MAX_TOKENS;
        } catch (JacksonException e) { // The reader of the value reports this, with the field.
            return false;
        }
    }
}
