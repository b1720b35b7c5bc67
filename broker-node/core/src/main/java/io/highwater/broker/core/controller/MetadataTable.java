package io.highwater.broker.core.controller;

import io.highwater.broker.core.controller.access.DelegationTokenControlManager;
import io.highwater.broker.core.controller.image.BrokerImage;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.core.controller.security.Acl;
import io.highwater.broker.protocol.metadata.AccessControlEntryRecord;
import io.highwater.broker.protocol.metadata.BrokerRegistrationChangeRecord;
import io.highwater.broker.protocol.metadata.ClientQuotaRecord;
import io.highwater.broker.protocol.metadata.ConfigRecord;
import io.highwater.broker.protocol.metadata.DelegationTokenRecord;
import io.highwater.broker.protocol.metadata.RegisterBrokerRecord;
import io.highwater.broker.protocol.metadata.UserScramCredentialRecord;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/// The parts of the metadata that clients can fill with arbitrary names and values. Every node holds them in memory.
public enum MetadataTable {
    USERS,
    TOKENS,
    QUOTAS,
    CONFIGS,
    BROKERS;

    /// Heap overhead of an entry in bytes, excluding its characters.
    private static final int ENTRY_BYTES = 220;

    private static final int SETTING_BYTES = 120;

    /// Returns the table that a record can grow, if any.
    public static Optional<MetadataTable> grownBy(MetadataRecord record) {
        return Optional.ofNullable(
                switch (record.message()) {
                    case AccessControlEntryRecord _, UserScramCredentialRecord _ -> USERS;
                    case DelegationTokenRecord _ -> TOKENS;
                    case ClientQuotaRecord _ -> QUOTAS;
                    case ConfigRecord _ -> CONFIGS;
                    case RegisterBrokerRecord _, BrokerRegistrationChangeRecord _ -> BROKERS;
                    default -> null;
                });
    }

    /// Estimates the table's heap usage in bytes. Scans all its entries.
    public long bytes(MetadataImage image) {
        var security = image.security();
        return switch (this) {
            case USERS ->
                sum(security.acls().byId().values(), MetadataTable::bytes)
                        + sum(security.credentials().values(), user -> 2 * entry(user.name()) + user.salt().length);
            case TOKENS -> sum(security.tokens().values(), DelegationTokenControlManager::bytes);
            case QUOTAS -> sum(image.quotas().all().keySet(), entity -> ENTRY_BYTES + entry(entity.toString()));
            case CONFIGS ->
                sum(image.configs().entrySet(), one -> entry(one.getKey().name()) + bytes(one.getValue()));
            case BROKERS -> sum(image.brokers().values(), MetadataTable::bytes);
        };
    }

    /// Estimates a tenant's part of the table. As in a snapshot, a resource name counts once per config key.
    public long bytes(MetadataImage image, Tenant tenant) {
        return switch (this) {
            case USERS -> sum(tenant.acls().byId().values(), MetadataTable::bytes);
            case CONFIGS ->
                sum(
                        image.configs().entrySet(),
                        one -> tenant.owns(one.getKey())
                                ? entry()
                                        + (long) one.getValue().size()
                                                * one.getKey().name().length()
                                        + bytes(one.getValue())
                                : 0);
            case TOKENS, QUOTAS, BROKERS -> 0;
        };
    }

    private static long bytes(Acl acl) {
        return entry(acl.pattern().name(), acl.principal(), acl.host());
    }

    private static long bytes(Map<String, String> settings) {
        return sum(
                settings.entrySet(),
                one -> SETTING_BYTES + one.getKey().length() + one.getValue().length());
    }

    private static long bytes(BrokerImage broker) {
        return entry(broker.rack().orElse(""))
                + sum(broker.endpoints(), endpoint -> entry(endpoint.toString()))
                + sum(broker.features().keySet(), MetadataTable::entry)
                + (long) SETTING_BYTES
                        * (broker.logDirs().size() + broker.cordoned().size());
    }

    private static long entry(String... texts) {
        return ENTRY_BYTES + sum(List.of(texts), String::length);
    }

    private static <T> long sum(Collection<T> entries, ToLongFunction<T> bytes) {
        return entries.stream().mapToLong(bytes).sum();
    }
}
