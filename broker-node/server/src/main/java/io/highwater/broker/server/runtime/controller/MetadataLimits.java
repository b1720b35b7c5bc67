package io.highwater.broker.server.runtime.controller;

import io.highwater.broker.core.controller.MetadataTable;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.server.limit.Limit;
import io.highwater.broker.server.limit.Limits;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Keeps the tables of the metadata within their limits. They follow from the heap of the active controller.
///
/// Thread-safety: any thread.
public final class MetadataLimits {
    private final Limits limits;

    /// What the metrics show.
    private final Map<MetadataTable, Long> shown = new EnumMap<>(MetadataTable.class);

    public MetadataLimits(Limits limits) {
        this.limits = limits;
    }

    /// A table that is too large already may still shrink. Tokens are left to their own decision, which knows users.
    ///
    /// @throws MetadataFullException when the records must not be written
    void check(MetadataImage before, List<MetadataRecord> records, MetadataImage after) {
        var grown = records.stream()
                .map(MetadataTable::grownBy)
                .flatMap(Optional::stream)
                .distinct()
                .toList();
        for (MetadataTable table : grown) {
            long bytes = table.bytes(after);
            if (table != MetadataTable.TOKENS && bytes > limits.capacity(limit(table)) && bytes > table.bytes(before)) {
                limits.usage(limit(table)).refused("any");
                throw new MetadataFullException(
                        "Nothing was changed: %s.".formatted(limit(table).complaint()));
            }
        }
    }

    /// Brings the metrics up to date. Looks at every entry.
    public synchronized void show(MetadataImage image) {
        for (MetadataTable table : MetadataTable.values()) {
            long bytes = table.bytes(image);
            limits.usage(limit(table)).changed(bytes - shown.getOrDefault(table, 0L));
            shown.put(table, bytes);
        }
    }

    private static Limit limit(MetadataTable table) {
        return switch (table) {
            case USERS -> Limit.USERS;
            case TOKENS -> Limit.TOKENS;
            case QUOTAS -> Limit.QUOTAS;
            case CONFIGS -> Limit.CONFIGS;
            case BROKERS -> Limit.BROKERS;
        };
    }
}
