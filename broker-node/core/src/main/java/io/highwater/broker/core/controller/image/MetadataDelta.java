package io.highwater.broker.core.controller.image;

import io.highwater.broker.core.InvariantViolation;
import io.highwater.broker.core.controller.image.BrokerImage.Endpoint;
import io.highwater.broker.core.controller.image.BrokerImage.SupportedLevels;
import io.highwater.broker.core.controller.security.Acls;
import io.highwater.broker.core.controller.security.SecurityImage;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.metadata.AccessControlEntryRecord;
import io.highwater.broker.protocol.metadata.BrokerRegistrationChangeRecord;
import io.highwater.broker.protocol.metadata.ClearElrRecord;
import io.highwater.broker.protocol.metadata.ClientQuotaRecord;
import io.highwater.broker.protocol.metadata.ConfigRecord;
import io.highwater.broker.protocol.metadata.DelegationTokenRecord;
import io.highwater.broker.protocol.metadata.FeatureLevelRecord;
import io.highwater.broker.protocol.metadata.FenceBrokerRecord;
import io.highwater.broker.protocol.metadata.PartitionChangeRecord;
import io.highwater.broker.protocol.metadata.PartitionRecord;
import io.highwater.broker.protocol.metadata.ProducerIdsRecord;
import io.highwater.broker.protocol.metadata.RegisterBrokerRecord;
import io.highwater.broker.protocol.metadata.RemoveAccessControlEntryRecord;
import io.highwater.broker.protocol.metadata.RemoveDelegationTokenRecord;
import io.highwater.broker.protocol.metadata.RemoveTopicRecord;
import io.highwater.broker.protocol.metadata.RemoveUserScramCredentialRecord;
import io.highwater.broker.protocol.metadata.TopicRecord;
import io.highwater.broker.protocol.metadata.UnfenceBrokerRecord;
import io.highwater.broker.protocol.metadata.UnregisterBrokerRecord;
import io.highwater.broker.protocol.metadata.UserScramCredentialRecord;
import io.highwater.broker.protocol.wire.ApiMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A mutable copy of the metadata image, into which one batch of records is replayed to build the next image.
///
/// The copy is shallow: maps are copied for each batch, and topics only when a record changes them.
final class MetadataDelta {
    final TreeMap<Integer, BrokerImage> brokers;
    final Map<Uuid, String> topicNames;
    final Map<ConfigResource, NavigableMap<String, String>> configs;
    final TreeMap<String, Short> features;
    private final ClientQuotasImage quotas;
    private final List<ClientQuotaRecord> quotaRecords = new ArrayList<>();
    long nextProducerId;
    final ControllerRegistrations kept;
    private final List<TopicImage> deleted = new ArrayList<>();
    private List<TopicImage> deletedBefore = List.of();
    private final SecurityImage security;
    private final List<ApiMessage> securityRecords = new ArrayList<>();
    private TenantsImage tenants = TenantsImage.EMPTY;

    /// The configs that this batch has copied, and may therefore modify.
    private final Map<ConfigResource, NavigableMap<String, String>> changedConfigs = new HashMap<>();

    private final TreeMap<String, TopicImage> topics;

    /// The partitions of the topics that this batch has changed, so that a large topic is rebuilt only once.
    private final Map<String, List<PartitionImage>> touched = new HashMap<>();

    MetadataDelta() {
        this.brokers = new TreeMap<>();
        this.topics = new TreeMap<>();
        this.topicNames = new HashMap<>();
        this.configs = new HashMap<>();
        this.features = new TreeMap<>();
        this.quotas = ClientQuotasImage.EMPTY;
        this.kept = new ControllerRegistrations();
        this.security = SecurityImage.EMPTY;
    }

    MetadataDelta(MetadataImage image) {
        this.brokers = new TreeMap<>(image.brokers());
        this.topics = new TreeMap<>(image.topicsByName());
        this.topicNames = new HashMap<>(image.topicNames());
        this.configs = new HashMap<>(image.configs());
        this.features = new TreeMap<>(image.features());
        this.quotas = image.quotas();
        this.nextProducerId = image.nextProducerId();
        this.kept = new ControllerRegistrations(image.kept());
        this.security = image.security();
        this.tenants = image.tenants();
        this.deletedBefore = image.deletedTieredTopics();
    }

    /// Returns the topics with all changes of this batch applied.
    NavigableMap<String, TopicImage> topics() {
        touched.forEach((name, partitions) ->
                topics.computeIfPresent(name, (_, topic) -> new TopicImage(name, topic.id(), partitions)));
        touched.clear();
        return topics;
    }

    List<TopicImage> deletedTieredTopics() {
        return deleted.isEmpty()
                ? deletedBefore
                : Stream.concat(
                                deletedBefore.stream()
                                        .skip(Math.max(0, deletedBefore.size() - MetadataRecord.MAX_PER_BATCH)),
                                deleted.stream())
                        .toList();
    }

    ClientQuotasImage quotas() {
        return quotas.with(quotaRecords);
    }

    SecurityImage security() {
        return security.with(securityRecords);
    }

    /// @param acls the ACLs with all changes of this batch applied
    TenantsImage tenants(Acls acls) {
        if (securityRecords.isEmpty() && !changedConfigs.containsKey(ConfigResource.allBrokers())) {
            return tenants;
        }
        var settings = configs.getOrDefault(ConfigResource.allBrokers(), new TreeMap<>());
        return settings.keySet().stream().anyMatch(TenantKeys::contains)
                ? new TenantsImage(settings, acls)
                : TenantsImage.EMPTY;
    }

    void apply(ApiMessage record) {
        switch (record) {
            case TopicRecord topic -> {
                topics.put(topic.name(), new TopicImage(topic.name(), topic.topicId(), List.of()));
                topicNames.put(topic.topicId(), topic.name());
            }
            case RemoveTopicRecord removed -> removeTopic(removed);
            case PartitionRecord partition -> put(partition.topicId(), PartitionImage.of(partition));
            case PartitionChangeRecord change -> change(change);
            case ConfigRecord config -> configure(config);
            case FeatureLevelRecord feature -> feature(feature);
            case ClientQuotaRecord quota -> quotaRecords.add(quota);
            case ProducerIdsRecord block -> nextProducerId = block.nextProducerId();
            case RegisterBrokerRecord broker -> brokers.put(broker.brokerId(), registered(broker));
            case UnregisterBrokerRecord broker -> brokers.remove(broker.brokerId());
            case FenceBrokerRecord broker -> update(broker.id(), b -> b.withFenced(true));
            case UnfenceBrokerRecord broker -> update(broker.id(), b -> b.withFenced(false));
            case BrokerRegistrationChangeRecord change -> change(change);
            case ClearElrRecord cleared -> clearEligible(cleared.topicName());
            case AccessControlEntryRecord _,
                    RemoveAccessControlEntryRecord _,
                    UserScramCredentialRecord _,
                    RemoveUserScramCredentialRecord _,
                    DelegationTokenRecord _,
                    RemoveDelegationTokenRecord _ -> securityRecords.add(record);
            default -> kept.apply(record);
        }
    }

    // ---- topics

    private void removeTopic(RemoveTopicRecord removed) {
        var name = topicNames.remove(removed.topicId());
        if (name != null) {
            topics.remove(name);
            touched.remove(name);
            changedConfigs.remove(ConfigResource.topic(name));
            var config = configs.remove(ConfigResource.topic(name));
            if (config != null && TopicImage.usesStore(config)) {
                deleted.add(new TopicImage(name, removed.topicId(), List.of()));
            }
        }
    }

    private void put(Uuid topicId, PartitionImage partition) {
        var partitions = partitionsOf(topicId);
        if (partition.partition() < partitions.size()) {
            partitions.set(partition.partition(), partition);
        } else if (partition.partition() == partitions.size()) {
            partitions.add(partition);
        } else {
            throw new InvariantViolation("metadata names partition %s of topic %s, which has %s"
                    .formatted(partition.partition(), topicId, partitions.size()));
        }
    }

    private void change(PartitionChangeRecord change) {
        var partitions = partitionsOf(change.topicId());
        if (change.partitionId() >= partitions.size()) {
            throw new InvariantViolation("metadata changes partition %s of topic %s, which has %s"
                    .formatted(change.partitionId(), change.topicId(), partitions.size()));
        }
        partitions.set(
                change.partitionId(), partitions.get(change.partitionId()).with(change));
    }

    /// @param name the topic name, or an empty string for all topics
    private void clearEligible(String name) {
        var cleared =
                new PartitionChangeRecord().eligibleLeaderReplicas(List.of()).lastKnownElr(List.of());
        for (var topic : List.copyOf(topics.values())) {
            if (name.isEmpty() || name.equals(topic.name())) {
                partitionsOf(topic.id())
                        .replaceAll(partition -> partition.elr().isEmpty()
                                        && partition.lastKnownElr().isEmpty()
                                ? partition
                                : partition.with(cleared));
            }
        }
    }

    private List<PartitionImage> partitionsOf(Uuid topicId) {
        var name = topicNames.get(topicId);
        var topic = name == null ? null : topics.get(name);
        if (name == null || topic == null) {
            throw new InvariantViolation("metadata names a partition of the unknown topic " + topicId);
        }
        return touched.computeIfAbsent(name, _ -> new ArrayList<>(topic.partitions()));
    }

    // ---- configuration and features

    private void configure(ConfigRecord config) {
        var resource = new ConfigResource(ConfigResource.Type.of(config.resourceType()), config.resourceName());
        var changed = changedConfigs.computeIfAbsent(
                resource, _ -> new TreeMap<>(configs.getOrDefault(resource, new TreeMap<>())));
        if (config.value() == null) {
            changed.remove(config.name());
        } else {
            changed.put(config.name(), config.value());
        }
        if (changed.isEmpty()) {
            configs.remove(resource);
        } else {
            configs.put(resource, changed);
        }
    }

    private void feature(FeatureLevelRecord feature) {
        if (feature.featureLevel() == 0) {
            features.remove(feature.name());
        } else {
            features.put(feature.name(), feature.featureLevel());
        }
    }

    // ---- brokers

    private static BrokerImage registered(RegisterBrokerRecord broker) {
        return new BrokerImage(
                broker.brokerId(),
                broker.brokerEpoch(),
                broker.incarnationId(),
                broker.endPoints().stream()
                        .map(e -> new Endpoint(e.name(), e.host(), e.port(), e.securityProtocol()))
                        .toList(),
                Optional.ofNullable(broker.rack()),
                broker.fenced(),
                broker.inControlledShutdown(),
                broker.features().stream()
                        .collect(Collectors.toMap(
                                f -> f.name(),
                                f -> new SupportedLevels(f.minSupportedVersion(), f.maxSupportedVersion()))),
                broker.logDirs(),
                Objects.requireNonNullElse(broker.cordonedLogDirs(), List.of()));
    }

    private void change(BrokerRegistrationChangeRecord change) {
        update(change.brokerId(), broker -> {
            var changed = change.fenced() == 0 ? broker : broker.withFenced(change.fenced() > 0);
            changed = change.inControlledShutdown() == 0 ? changed : changed.withInControlledShutdown(true);
            changed = change.logDirs().isEmpty() ? changed : changed.withLogDirs(change.logDirs());
            var cordoned = change.cordonedLogDirs();
            return cordoned == null ? changed : changed.withCordoned(cordoned);
        });
    }

    private void update(int brokerId, UnaryOperator<BrokerImage> change) {
        brokers.computeIfPresent(brokerId, (_, broker) -> change.apply(broker));
    }
}
