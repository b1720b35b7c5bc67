package io.highwater.testkit.bridge;

import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A record as it was read from the broker.
///
/// @param headers     as UTF-8; the last value of each name
/// @param headerBytes the same values as they are
@SuppressWarnings("ArrayRecordComponent") // never compared
public record StoredRecord(
        String topic,
        int partition,
        long offset,
        Instant timestamp,
        byte @Nullable [] key,
        byte @Nullable [] value,
        Map<String, String> headers,
        Map<String, byte @Nullable []> headerBytes) {
    /// Without the bytes of its headers.
    public StoredRecord(
            String topic,
            int partition,
            long offset,
            Instant timestamp,
            byte @Nullable [] key,
            byte @Nullable [] value,
            Map<String, String> headers) {
        this(topic, partition, offset, timestamp, key, value, headers, Map.of());
    }
}
