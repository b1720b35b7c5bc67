package io.highwater.broker.core.controller.image;

import java.util.Arrays;
import java.util.Optional;

/// The limits that an operator can set for a tenant. All except [#PARTITIONS] apply per node.
public enum TenantLimit {
    PARTITIONS("max.partitions", 0, Integer.MAX_VALUE),
    CONNECTIONS("max.connections", 0, Integer.MAX_VALUE),
    /// The size of the segments of all the tenant's replicas, excluding those only in the object store.
    STORED_BYTES("max.stored.bytes", 0, Long.MAX_VALUE),
    PRODUCER_BYTE_RATE("producer.byte.rate", 1, Long.MAX_VALUE),
    CONSUMER_BYTE_RATE("consumer.byte.rate", 1, Long.MAX_VALUE),
    /// The tenant's share of each bounded table.
    MEMORY_PERCENTAGE("memory.percentage", 1, 100);

    private final String key;
    private final long min;
    private final long max;

    TenantLimit(String key, long min, long max) {
        this.key = key;
        this.min = min;
        this.max = max;
    }

    public static Optional<TenantLimit> withKey(String key) {
        return Arrays.stream(values()).filter(limit -> limit.key.equals(key)).findFirst();
    }

    /// Returns the suffix of the limit's config key.
    public String key() {
        return key;
    }

    /// Parses a value, or returns empty if it is not [#allowed].
    public Optional<Long> parse(String text) {
        try {
            return Optional.of(Long.parseLong(text.strip())).filter(value -> value >= min && value <= max);
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    /// Describes the valid values, for error messages.
    public String allowed() {
        return "a whole number from %s to %s".formatted(min, max);
    }
}
