package io.highwater.broker.server.runtime.controller;

import io.highwater.broker.core.controller.MetadataTable;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.image.MetadataRecordCodec;
import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.protocol.metadata.AccessControlEntryRecord;
import io.highwater.broker.protocol.metadata.ConfigRecord;
import io.highwater.broker.server.limit.Limit;
import io.highwater.broker.server.limit.Limits;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Enforces the size limits of the metadata tables, which are derived from the active controller's heap.
///
/// Thread-safety: any thread.
public final class MetadataLimits {
    /// Half of the batch limit of Apache Kafka's quorum. A much larger batch could not be fetched, and would block
    /// all controller operations.
    private static final int MAX_BATCH_BYTES = 4 * 1024 * 1024;

    private final Limits limits;

    /// The size of each table as last reported to the metrics, in bytes.
    private final Map<MetadataTable, Long> shown = new EnumMap<>(MetadataTable.class);

    public MetadataLimits(Limits limits) {
        this.limits = limits;
    }

    /// Checks the limits. An oversized table may still shrink. The token operations check their own limit, per
    /// user.
    ///
    /// @throws MetadataFullException if the records must not be written
    void check(MetadataImage before, List<MetadataRecord> records, MetadataImage after) {
        List<Tenant> tenants = tenantsOf(records, after).toList();
        if (!tenants.isEmpty() && encodedBytes(records) > MAX_BATCH_BYTES) {
            throw new MetadataFullException(
                    "Nothing was changed: the request takes more than %s bytes of metadata; split it."
                            .formatted(MAX_BATCH_BYTES));
        }
        var grown = records.stream()
                .map(MetadataTable::grownBy)
                .flatMap(Optional::stream)
                .distinct()
                .toList();
        for (MetadataTable table : grown) {
            long bytes = table.bytes(after);
            tenants.forEach(tenant -> checkShare(table, tenant, before, after));
            if (table != MetadataTable.TOKENS && bytes > limits.capacity(limit(table)) && bytes > table.bytes(before)) {
                limits.usage(limit(table)).refused("any");
                throw new MetadataFullException(
                        "Nothing was changed: %s.".formatted(limit(table).complaint()));
            }
        }
    }

    private static long encodedBytes(List<MetadataRecord> records) {
        return records.stream()
                .mapToLong(record -> MetadataRecordCodec.bytes(record).length)
                .sum();
    }

    private static Stream<Tenant> tenantsOf(List<MetadataRecord> records, MetadataImage image) {
        return records.stream()
                .flatMap(record -> switch (record.message()) {
                    case ConfigRecord config -> image.tenants().containing(config.resourceName()).stream();
                    case AccessControlEntryRecord acl -> image.tenants().containing(acl.resourceName()).stream();
                    default -> Stream.empty();
                })
                .collect(Collectors.toMap(Tenant::owner, tenant -> tenant, (same, _) -> same))
                .values()
                .stream();
    }

    private void checkShare(MetadataTable table, Tenant tenant, MetadataImage before, MetadataImage after) {
        long held = table.bytes(after, tenant);
        long heldBefore = before.tenants()
                .withOwner(tenant.owner())
                .map(former -> table.bytes(before, former))
                .orElse(0L);
        if (held > heldBefore && !tenant.mayHold(limits.capacity(limit(table)), table.bytes(after), held)) {
            limits.usage(limit(table)).refused(tenant.owner());
            throw new MetadataFullException(
                    "Nothing was changed: %s.".formatted(limit(table).complaint(tenant.name())));
        }
    }

    /// Updates the size metrics. Visits every entry of every table.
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
