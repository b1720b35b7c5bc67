package io.highwater.testkit.internal.bridge;

import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A record as it was read from the broker.
///
/// @param headers     the last value of each header, decoded as UTF-8
/// @param headerBytes the last raw value of each header
@SuppressWarnings("ArrayRecordComponent") // instances are never compared
public record StoredRecord(
        String topic,
        int partition,
        long offset,
        Instant timestamp,
        byte @Nullable [] key,
        byte @Nullable [] value,
        Map<String, String> headers,
        Map<String, byte @Nullable []> headerBytes) {}
