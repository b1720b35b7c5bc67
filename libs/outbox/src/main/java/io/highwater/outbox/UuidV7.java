package io.highwater.outbox;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.UUID;

/// Generates time-ordered UUIDs (RFC 9562, version 7): 48 bits of milliseconds, then 74 random bits. New rows are
/// therefore inserted at the end of an index instead of at random positions.
public final class UuidV7 {
    private static final SecureRandom RANDOM = new SecureRandom();

    private UuidV7() {}

    public static UUID next(Clock clock) {
        var time = clock.millis() << 16;
        var version = 0x7000L;
        var variant = 0x8000_0000_0000_0000L;
        return new UUID(time | version | (RANDOM.nextLong() & 0x0FFFL), variant | (RANDOM.nextLong() >>> 2));
    }

    /// Returns the time at which the id was generated.
    public static Instant timeOf(UUID id) {
        return Instant.ofEpochMilli(id.getMostSignificantBits() >>> 16);
    }

    /// Returns the lower bound, in PostgreSQL's order, of the ids generated in this millisecond or later. All
    /// earlier ids are smaller, so an index of ids can be searched by time.
    public static UUID firstAt(Instant time) {
        return new UUID(Math.max(0, time.toEpochMilli()) << 16, 0);
    }
}
