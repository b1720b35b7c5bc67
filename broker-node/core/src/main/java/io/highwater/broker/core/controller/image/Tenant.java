package io.highwater.broker.core.controller.image;

import io.highwater.broker.core.controller.security.Acls;
import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.protocol.wire.Namespace;
import java.util.Map;
import java.util.Optional;

/// A group of users with their own topics, groups, transactional ids and ACLs.
///
/// @param isActive false once the tenant is deleted; it then has no permissions and no memory share
/// @param limits the limits that are configured
/// @param acls the tenant's ACLs, with the resource names that its clients use
public record Tenant(String name, Namespace namespace, boolean isActive, Map<TenantLimit, Long> limits, Acls acls) {
    /// The tenant of users who were removed from their tenant, or whose tenant was deleted. No topic can have its
    /// prefix. These users can connect, but have no permissions.
    static final Tenant LOCKED =
            new Tenant("(locked)", new Namespace("locked:"), false, Map.of(TenantLimit.CONNECTIONS, 100L), Acls.NONE);

    private static final long WHOLE_PERCENT = 100;

    /// A user of the tenant.
    ///
    /// @param isAdmin whether the user may do everything within the tenant, regardless of ACLs
    public record Member(Tenant tenant, boolean isAdmin) {}

    public Tenant {
        limits = Map.copyOf(limits);
    }

    /// Returns the owner name under which all the tenant's users are charged to a [Budget].
    public String owner() {
        return namespace.prefix();
    }

    public Optional<Long> limit(TenantLimit limit) {
        return Optional.ofNullable(limits.get(limit));
    }

    /// Returns the quota that all of the tenant's clients share on one node. Each quota value gets its own meter;
    /// otherwise lowering the rate would throttle the clients for hours, for traffic that the old rate allowed.
    public Optional<QuotaLimit> rate(QuotaKey key) {
        Optional<Long> perSecond = switch (key) {
            case PRODUCER_BYTE_RATE -> limit(TenantLimit.PRODUCER_BYTE_RATE);
            case CONSUMER_BYTE_RATE -> limit(TenantLimit.CONSUMER_BYTE_RATE);
            default -> Optional.empty();
        };
        return perSecond.map(
                value -> new QuotaLimit(new QuotaLimit.Sharers(key, owner(), value.toString()), value.doubleValue()));
    }

    /// Returns the tenant's maximum share of a table with this capacity.
    public long shareOf(long capacity) {
        return isActive
                ? (long) ((double) capacity
                        * limit(TenantLimit.MEMORY_PERCENTAGE).orElse(WHOLE_PERCENT)
                        / WHOLE_PERCENT)
                : 0;
    }

    /// Whether `held` is within the tenant's share and leaves capacity for others; see [Budget#isFair].
    public boolean mayHold(long capacity, long used, long held) {
        return held <= shareOf(capacity) && Budget.isFair(capacity, used, held);
    }

    public boolean owns(ConfigResource resource) {
        return (resource.type() == ConfigResource.Type.TOPIC || resource.type() == ConfigResource.Type.GROUP)
                && namespace.contains(resource.name());
    }
}
