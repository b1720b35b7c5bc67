package io.highwater.broker.core.controller.image;

import io.highwater.broker.core.controller.security.Acls;
import io.highwater.broker.protocol.wire.Namespace;
import io.highwater.broker.settings.Setting;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The tenants of a cluster and their users, as the [TenantKeys] and the ACLs define them. Immutable.
public final class TenantsImage {
    public static final TenantsImage EMPTY = new TenantsImage(Map.of(), Acls.NONE);

    private final Map<String, Tenant> byName = new TreeMap<>();
    private final Map<String, Tenant> byPrefix = new HashMap<>();
    private final Map<String, Tenant.Member> members = new HashMap<>();

    /// Skips invalid tenants and locks their users, because Apache Kafka stores these configs unvalidated.
    ///
    /// @param settings the cluster-wide broker defaults
    TenantsImage(Map<String, String> settings, Acls acls) {
        List<String> names = settings.entrySet().stream()
                .flatMap(setting -> TenantKeys.property(setting.getKey())
                        .filter(key -> key.name().equals(TenantKeys.PREFIX)
                                && TenantKeys.isPrefixOf(key.tenant(), setting.getValue()))
                        .stream())
                .map(TenantKeys.Property::tenant)
                .toList();
        Map<String, Acls> aclsByPrefix = names.isEmpty() ? Map.of() : acls.splitBy(TenantKeys::prefixIn);
        for (String name : names) {
            Tenant tenant =
                    read(name, property -> settings.getOrDefault(TenantKeys.of(name, property), ""), aclsByPrefix);
            for (String former :
                    Setting.nonEmptyElements(settings.getOrDefault(TenantKeys.of(name, TenantKeys.FORMER), ""))) {
                byPrefix.put(former, new Tenant(name, new Namespace(former), false, Map.of(), Acls.NONE));
            }
            byName.put(name, tenant);
            byPrefix.put(tenant.namespace().prefix(), tenant);
        }
        settings.forEach((key, value) -> TenantKeys.user(key).ifPresent(user -> members.put(user, readMember(value))));
        if (!members.isEmpty()) {
            byPrefix.put(Tenant.LOCKED.owner(), Tenant.LOCKED);
        }
    }

    private static Tenant read(String name, UnaryOperator<String> properties, Map<String, Acls> aclsByPrefix) {
        var limits = new EnumMap<TenantLimit, Long>(TenantLimit.class);
        for (TenantLimit limit : TenantLimit.values()) {
            limit.parse(properties.apply(limit.key())).ifPresent(value -> limits.put(limit, value));
        }
        String prefix = properties.apply(TenantKeys.PREFIX);
        return new Tenant(
                name,
                new Namespace(prefix),
                properties.apply(TenantKeys.STATE).equals(TenantKeys.ACTIVE),
                limits,
                aclsByPrefix.getOrDefault(prefix, Acls.NONE));
    }

    private Tenant.Member readMember(String value) {
        return TenantKeys.assignment(value)
                .flatMap(assigned ->
                        named(assigned.tenant()).map(tenant -> new Tenant.Member(tenant, assigned.isAdmin())))
                .orElseGet(() -> new Tenant.Member(Tenant.LOCKED, false));
    }

    public boolean isEmpty() {
        return byName.isEmpty();
    }

    /// Returns the active tenants, sorted by name.
    public List<Tenant> active() {
        return byName.values().stream().filter(Tenant::isActive).toList();
    }

    /// Returns the tenant with this name, even if it is deleted.
    public Optional<Tenant> named(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /// Returns the active or deleted tenant of a stored topic name, group id or transactional id.
    public Optional<Tenant> containing(String stored) {
        return byPrefix.isEmpty() ? Optional.empty() : withOwner(TenantKeys.prefixIn(stored));
    }

    /// Returns the namespace of the tenant that [#containing] finds, or the root namespace if there is none.
    public Namespace namespaceOf(String stored) {
        return containing(stored).map(Tenant::namespace).orElse(Namespace.ROOT);
    }

    /// Returns the tenant with this [Tenant#owner].
    public Optional<Tenant> withOwner(String owner) {
        return Optional.ofNullable(byPrefix.get(owner));
    }

    /// Returns the user's tenant membership, or empty for a cluster-wide user.
    public Optional<Tenant.Member> member(String user) {
        return Optional.ofNullable(members.get(user));
    }

    public Stream<String> usersOf(Tenant tenant) {
        return members.entrySet().stream()
                .filter(member -> member.getValue().tenant().name().equals(tenant.name()))
                .map(Map.Entry::getKey)
                .sorted();
    }
}
