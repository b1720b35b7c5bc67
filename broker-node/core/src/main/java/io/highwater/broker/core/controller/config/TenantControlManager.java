package io.highwater.broker.core.controller.config;

import io.highwater.broker.core.controller.image.ConfigResource;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.image.MetadataRecordCodec;
import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.core.controller.image.TenantKeys;
import io.highwater.broker.core.controller.result.ApiError;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.metadata.RemoveAccessControlEntryRecord;
import io.highwater.broker.protocol.metadata.RemoveTopicRecord;
import io.highwater.broker.protocol.wire.Namespace;
import io.highwater.broker.settings.Setting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Creates and deletes tenants when a request changes their `state`; see [TenantKeys].
///
/// @param random source of prefixes
record TenantControlManager(ControllerSettings settings, RandomGenerator random) {
    /// The size limit of a tenant deletion, which is one metadata batch. The rest needs another request.
    private static final int MAX_DELETION_BYTES = 256 * 1024;

    private static final int MAX_FORMER_PREFIXES = 100;

    /// @param values new values by key; null removes a key
    Optional<ApiError> check(MetadataImage image, ConfigResource resource, Map<String, @Nullable String> values) {
        var changes = changes(image, resource, values);
        Optional<String> problem = resource.equals(ConfigResource.allBrokers())
                ? new TenantValidator(settings, image, changes).problem()
                : changes.keySet().stream()
                        .filter(key -> changes.get(key) != null)
                        .findFirst()
                        .map(_ -> "Tenants are set for all brokers, not for one.");
        return problem.map(text -> new ApiError(ErrorCode.INVALID_CONFIG, text));
    }

    /// Returns the additional records that create or delete tenants, for values that are already validated.
    List<MetadataRecord> consequences(
            MetadataImage image, ConfigResource resource, Map<String, @Nullable String> values) {
        var records = new ArrayList<MetadataRecord>();
        for (var change : changes(image, resource, values).entrySet()) {
            Optional<String> tenant = TenantKeys.property(change.getKey())
                    .filter(property -> property.name().equals(TenantKeys.STATE))
                    .map(TenantKeys.Property::tenant);
            if (TenantKeys.ACTIVE.equals(change.getValue())) {
                tenant.ifPresent(name -> records.addAll(create(image, name, values.keySet())));
            } else if (TenantKeys.DELETED.equals(change.getValue())) {
                tenant.flatMap(image.tenants()::named).ifPresent(found -> records.addAll(delete(image, found)));
            }
        }
        return records;
    }

    private static Map<String, @Nullable String> changes(
            MetadataImage image, ConfigResource resource, Map<String, @Nullable String> values) {
        var changes = new TreeMap<String, @Nullable String>(values);
        changes.keySet()
                .removeIf(key -> !TenantKeys.contains(key)
                        || Objects.equals(
                                values.get(key), image.config(resource).get(key)));
        return changes;
    }

    /// Creates a tenant. Former prefixes stay blocked, as their groups and transactional ids take days to expire.
    private List<MetadataRecord> create(MetadataImage image, String name, Set<String> givenKeys) {
        var records = new ArrayList<MetadataRecord>();
        image.tenants().named(name).ifPresent(predecessor -> {
            String key = TenantKeys.of(name, TenantKeys.FORMER);
            var earlier = Setting.nonEmptyElements(
                    image.config(ConfigResource.allBrokers()).getOrDefault(key, ""));
            records.add(setting(
                    key,
                    Stream.concat(Stream.of(predecessor.namespace().prefix()), earlier.stream())
                            .limit(MAX_FORMER_PREFIXES)
                            .collect(Collectors.joining(","))));
        });
        String prefixKey = TenantKeys.of(name, TenantKeys.PREFIX);
        if (!givenKeys.contains(prefixKey)) {
            records.add(setting(prefixKey, newPrefix(image, name)));
        }
        return records;
    }

    /// Returns a random prefix, so that the tenant inherits nothing from other users or a former tenant.
    private String newPrefix(MetadataImage image, String name) {
        return Stream.generate(() -> name + "." + HexFormat.of().toHexDigits(random.nextInt()) + ".")
                .filter(prefix ->
                        image.withTopicsOf(new Namespace(prefix)).topics().isEmpty())
                .findFirst()
                .orElseThrow();
    }

    /// Deletes a tenant but keeps its prefix, so that an in-flight request cannot create a topic under it.
    private static List<MetadataRecord> delete(MetadataImage image, Tenant tenant) {
        var records = new ArrayList<MetadataRecord>();
        int bytes = 0;
        for (MetadataRecord removal : removals(image, tenant)) {
            if (bytes >= MAX_DELETION_BYTES || records.size() >= MetadataRecord.MAX_PER_BATCH / 2) {
                records.add(setting(TenantKeys.of(tenant.name(), TenantKeys.STATE), TenantKeys.DELETING));
                break;
            }
            records.add(removal);
            bytes += MetadataRecordCodec.bytes(removal).length;
        }
        return records;
    }

    /// Returns the records that delete a tenant and lock its users. Unlocked, they would become cluster-wide users
    /// and write to other topics of the same names.
    private static List<MetadataRecord> removals(MetadataImage image, Tenant tenant) {
        var records = new ArrayList<MetadataRecord>();
        image.tenants()
                .usersOf(tenant)
                .forEach(user -> records.add(setting(TenantKeys.ofUser(user), TenantKeys.LOCKED)));
        tenant.limits().keySet().stream()
                .sorted()
                .forEach(limit -> records.add(setting(TenantKeys.of(tenant.name(), limit.key()), null)));
        image.withTopicsOf(tenant.namespace())
                .topics()
                .forEach(topic -> records.add(MetadataRecord.of(new RemoveTopicRecord().topicId(topic.id()))));
        tenant.acls()
                .byId()
                .keySet()
                .forEach(id -> records.add(MetadataRecord.of(new RemoveAccessControlEntryRecord().id(id))));
        image.configs().keySet().stream()
                .filter(resource -> resource.type() == ConfigResource.Type.GROUP && tenant.owns(resource))
                .sorted(Comparator.comparing(ConfigResource::name))
                .forEach(group -> image.config(group)
                        .keySet()
                        .forEach(key -> records.add(ConfigurationValidator.record(group, key, null))));
        return records;
    }

    private static MetadataRecord setting(String key, @Nullable String value) {
        return ConfigurationValidator.record(ConfigResource.allBrokers(), key, value);
    }
}
