package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.core.controller.image.TenantLimit;
import io.highwater.broker.core.controller.image.TenantsImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// Counts the bytes of each tenant's replicas on this node. They are counted by topic name prefix, because a tenant may
/// adopt topics that predate it.
///
/// Thread-safety: any thread.
public final class TenantStorage {
    private final Supplier<TenantsImage> tenants;
    private final Map<String, Long> bytes = new ConcurrentHashMap<>();
    private final Map<String, Long> refusals = new ConcurrentHashMap<>();

    public TenantStorage(Supplier<TenantsImage> tenants) {
        this.tenants = tenants;
    }

    void add(String prefix, long change) {
        if (change != 0) {
            bytes.merge(prefix, change, (before, more) -> before + more == 0 ? null : before + more);
        }
    }

    public long bytes(Tenant tenant) {
        return bytes.getOrDefault(tenant.owner(), 0L);
    }

    /// Returns the number of the tenant's batches that its storage limit has rejected.
    public long refusals(Tenant tenant) {
        return refusals.getOrDefault(tenant.owner(), 0L);
    }

    void refused(Tenant tenant) {
        refusals.merge(tenant.owner(), 1L, Long::sum);
    }

    /// Returns the tenant with this prefix if it has reached its storage limit.
    Optional<Tenant> full(String prefix) {
        return tenants.get().withOwner(prefix).filter(this::isFull);
    }

    /// Returns the tenants that have reached their storage limit.
    public List<Tenant> full() {
        return tenants.get().active().stream().filter(this::isFull).toList();
    }

    private boolean isFull(Tenant tenant) {
        return tenant.limit(TenantLimit.STORED_BYTES)
                .filter(limit -> bytes(tenant) >= limit)
                .isPresent();
    }
}
