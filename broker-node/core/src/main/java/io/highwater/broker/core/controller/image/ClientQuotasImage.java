package io.highwater.broker.core.controller.image;

import io.highwater.broker.core.controller.image.QuotaEntity.Name;
import io.highwater.broker.core.controller.image.QuotaEntity.Name.Absent;
import io.highwater.broker.core.controller.image.QuotaEntity.Name.Default;
import io.highwater.broker.core.controller.image.QuotaEntity.Name.Exact;
import io.highwater.broker.core.controller.image.QuotaLimit.Sharers;
import io.highwater.broker.protocol.metadata.ClientQuotaRecord;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// All configured client quotas. Immutable.
///
/// A client's quota is looked up for each key separately, the most specific entity first:
///
/// ```
/// 1 user + client id          not shared
/// 2 user + any client id      not shared
/// 3 user                      shared by all clients of the user
/// 4 any user + client id      not shared
/// 5 any user + any client id  not shared
/// 6 any user                  shared by all clients of the user
/// 7 client id                 shared by all users with that client id
/// 8 any client id             shared by all users with the same client id
/// ```
///
/// Source: KIP-55, KIP-546.
public final class ClientQuotasImage {
    public static final ClientQuotasImage EMPTY = new ClientQuotasImage(Map.of());

    private final Map<QuotaEntity, NavigableMap<String, Double>> quotas;

    private ClientQuotasImage(Map<QuotaEntity, NavigableMap<String, Double>> quotas) {
        this.quotas = quotas;
    }

    public boolean isEmpty() {
        return quotas.isEmpty();
    }

    /// Returns the most specific quota that applies to a client for one key.
    public Optional<QuotaLimit> limit(QuotaKey key, String user, String clientId) {
        var exactUser = new Exact(user);
        var exactClient = new Exact(clientId);
        for (var userName : new Name[] {exactUser, Default.DEFAULT, Absent.ABSENT}) {
            for (var clientName : new Name[] {exactClient, Default.DEFAULT, Absent.ABSENT}) {
                var value = value(QuotaEntity.client(userName, clientName), key);
                if (value != null) {
                    var who = new Sharers(
                            key, userName instanceof Absent ? "" : user, clientName instanceof Absent ? "" : clientId);
                    return Optional.of(new QuotaLimit(who, value));
                }
            }
        }
        return Optional.empty();
    }

    /// Returns the connection rate quota of an IP address, in connections per second.
    public OptionalDouble connectionRate(String address) {
        var value = value(QuotaEntity.address(new Exact(address)), QuotaKey.CONNECTION_CREATION_RATE);
        value = value == null ? value(QuotaEntity.address(Default.DEFAULT), QuotaKey.CONNECTION_CREATION_RATE) : value;
        return value == null ? OptionalDouble.empty() : OptionalDouble.of(value);
    }

    /// Returns the addresses that have their own quota, as configured: IP addresses or host names.
    public Set<String> addresses() {
        var names = new TreeSet<String>();
        for (var entity : quotas.keySet()) {
            if (entity.ip() instanceof Exact(var name)) {
                names.add(name);
            }
        }
        return names;
    }

    /// Returns the quotas that are set for an entity, by key.
    public NavigableMap<String, Double> of(QuotaEntity entity) {
        return quotas.getOrDefault(entity, Collections.emptyNavigableMap());
    }

    public Map<QuotaEntity, NavigableMap<String, Double>> all() {
        return quotas;
    }

    ClientQuotasImage with(List<ClientQuotaRecord> records) {
        if (records.isEmpty()) {
            return this;
        }
        var all = new HashMap<>(quotas);
        records.forEach(record -> apply(record, all));
        return new ClientQuotasImage(Collections.unmodifiableMap(all));
    }

    private static void apply(ClientQuotaRecord record, Map<QuotaEntity, NavigableMap<String, Double>> all) {
        var entity = QuotaEntity.client(Absent.ABSENT, Absent.ABSENT);
        for (var part : record.entity()) {
            var name = part.entityName();
            entity = entity.with(part.entityType(), name == null ? Default.DEFAULT : new Exact(name));
        }
        var changed = new TreeMap<>(all.getOrDefault(entity, Collections.emptyNavigableMap()));
        if (record.remove()) {
            changed.remove(record.key());
        } else {
            changed.put(record.key(), record.value());
        }
        if (changed.isEmpty()) {
            all.remove(entity);
        } else {
            all.put(entity, Collections.unmodifiableNavigableMap(changed));
        }
    }

    private @Nullable Double value(QuotaEntity entity, QuotaKey key) {
        var values = quotas.get(entity);
        return values == null ? null : values.get(key.configName());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ClientQuotasImage image && quotas.equals(image.quotas);
    }

    @Override
    public int hashCode() {
        return quotas.hashCode();
    }

    @Override
    public String toString() {
        return quotas.toString();
    }
}
