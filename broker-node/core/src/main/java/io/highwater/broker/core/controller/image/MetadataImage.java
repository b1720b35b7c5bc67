package io.highwater.broker.core.controller.image;

import io.highwater.broker.core.controller.security.SecurityImage;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.wire.Namespace;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An immutable snapshot of the cluster metadata: brokers, topics, configs, features and quotas. Applying records to an
/// image returns a new one. Every node holds an image and serves requests from it.
public final class MetadataImage {
    public static final MetadataImage EMPTY = new MetadataImage(new MetadataDelta());

    private final NavigableMap<Integer, BrokerImage> brokers;
    private final NavigableMap<String, TopicImage> topics;
    private final Map<Uuid, String> topicNames;
    private final Map<ConfigResource, NavigableMap<String, String>> configs;
    private final NavigableMap<String, Short> features;
    private final ClientQuotasImage quotas;
    private final long nextProducerId;
    private final SecurityImage security;
    private final TenantsImage tenants;
    private final ControllerRegistrations kept;
    private final List<TopicImage> deletedTieredTopics;

    MetadataImage(MetadataDelta fold) {
        this.brokers = Collections.unmodifiableNavigableMap(fold.brokers);
        this.topics = Collections.unmodifiableNavigableMap(fold.topics());
        this.topicNames = Collections.unmodifiableMap(fold.topicNames);
        this.configs = Collections.unmodifiableMap(fold.configs);
        this.features = Collections.unmodifiableNavigableMap(fold.features);
        this.quotas = fold.quotas();
        this.nextProducerId = fold.nextProducerId;
        this.security = fold.security();
        this.tenants = fold.tenants(security.acls());
        this.kept = fold.kept;
        this.deletedTieredTopics = fold.deletedTieredTopics();
    }

    private MetadataImage(MetadataImage whole, NavigableMap<String, TopicImage> topics) {
        this.topics = topics;
        this.brokers = whole.brokers;
        this.topicNames = whole.topicNames;
        this.configs = whole.configs;
        this.features = whole.features;
        this.quotas = whole.quotas;
        this.nextProducerId = whole.nextProducerId;
        this.security = whole.security;
        this.tenants = whole.tenants;
        this.kept = whole.kept;
        this.deletedTieredTopics = whole.deletedTieredTopics;
    }

    /// Returns a view with only the topics of a namespace, by name and by id. Nothing is copied. Records must not
    /// be applied to the view.
    public MetadataImage withTopicsOf(Namespace namespace) {
        String prefix = namespace.prefix();
        return prefix.isEmpty()
                ? this
                : new MetadataImage(this, topics.subMap(prefix, true, prefix + Character.MAX_VALUE, false));
    }

    public MetadataImage apply(MetadataRecord record) {
        return apply(List.of(record));
    }

    /// Returns a new image with these records applied. This is much cheaper than applying them one by one.
    public MetadataImage apply(List<MetadataRecord> records) {
        if (records.isEmpty()) {
            return this;
        }
        var fold = new MetadataDelta(this);
        records.forEach(record -> fold.apply(record.message()));
        return new MetadataImage(fold);
    }

    /// Returns the registered brokers by id.
    public NavigableMap<Integer, BrokerImage> brokers() {
        return brokers;
    }

    /// Returns the brokers that may lead and be assigned new replicas.
    public List<BrokerImage> activeBrokers() {
        return brokers.values().stream().filter(BrokerImage::isActive).toList();
    }

    /// Returns all topics, sorted by name.
    public Collection<TopicImage> topics() {
        return topics.values();
    }

    /// Returns the total number of partitions of all topics.
    public long partitionCount() {
        return topics().stream().mapToLong(topic -> topic.partitions().size()).sum();
    }

    /// Returns the topics that are missing or different in `other`, sorted by name. Successive images share nearly
    /// all topic instances, so this is much cheaper than comparing their contents.
    @SuppressWarnings("ReferenceEquality")
    public List<TopicImage> topicsNotIn(MetadataImage other) {
        var found = new ArrayList<TopicImage>();
        Iterator<TopicImage> others = other.topics.values().iterator();
        @Nullable TopicImage next = others.hasNext() ? others.next() : null;
        for (TopicImage topic : topics.values()) {
            while (next != null && next != topic && next.name().compareTo(topic.name()) < 0) {
                next = others.hasNext() ? others.next() : null;
            }
            if (next == topic) {
                next = others.hasNext() ? others.next() : null;
            } else {
                found.add(topic);
            }
        }
        return found;
    }

    public Optional<TopicImage> topic(String name) {
        return Optional.ofNullable(topics.get(name));
    }

    public Optional<TopicImage> topic(Uuid id) {
        return Optional.ofNullable(topicNames.get(id)).map(topics::get);
    }

    /// Returns the topics that have tiered storage enabled, or had it until it was disabled.
    public List<TopicImage> tieredTopics() {
        return topics().stream()
                .filter(topic -> TopicImage.usesStore(config(ConfigResource.topic(topic.name()))))
                .toList();
    }

    /// Returns the most recently deleted [#tieredTopics], without partitions. They are not part of the state:
    /// snapshots and [#equals] omit them.
    public List<TopicImage> deletedTieredTopics() {
        return deletedTieredTopics;
    }

    /// Returns the replicas whose broker is unregistered or fenced, or whose log directory has failed.
    public List<Integer> offlineReplicas(PartitionImage partition) {
        return partition.replicas().stream()
                .filter(broker -> isFenced(broker) || partition.isLost(broker))
                .toList();
    }

    /// Whether the broker is active and its replica's log directory has not failed.
    public boolean mayLead(PartitionImage partition, int broker) {
        var registered = brokers.get(broker);
        return registered != null && registered.isActive() && !partition.isLost(broker);
    }

    private boolean isFenced(int broker) {
        var registered = brokers.get(broker);
        return registered == null || registered.fenced();
    }

    /// Returns the dynamic configs of the resource by key, or an empty map if it has none.
    public NavigableMap<String, String> config(ConfigResource resource) {
        return configs.getOrDefault(resource, Collections.emptyNavigableMap());
    }

    /// Returns all dynamic configs by resource.
    public Map<ConfigResource, NavigableMap<String, String>> configs() {
        return configs;
    }

    /// Returns the finalized feature levels.
    public NavigableMap<String, Short> features() {
        return features;
    }

    /// Returns the feature levels that all brokers support.
    public NavigableMap<String, BrokerImage.SupportedLevels> supportedFeatures() {
        return Features.supportedByAll(this);
    }

    public ClientQuotasImage quotas() {
        return quotas;
    }

    /// Returns the ACLs, credentials and delegation tokens.
    public SecurityImage security() {
        return security;
    }

    public TenantsImage tenants() {
        return tenants;
    }

    /// Returns the first producer id that has not been allocated to a broker.
    public long nextProducerId() {
        return nextProducerId;
    }

    /// Returns the controller registrations that Apache Kafka has written and Highwater only preserves.
    ControllerRegistrations kept() {
        return kept;
    }

    NavigableMap<String, TopicImage> topicsByName() {
        return topics;
    }

    Map<Uuid, String> topicNames() {
        return topicNames;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof MetadataImage image
                && brokers.equals(image.brokers)
                && topics.equals(image.topics)
                && configs.equals(image.configs)
                && features.equals(image.features)
                && quotas.equals(image.quotas)
                && nextProducerId == image.nextProducerId
                && security.equals(image.security)
                && kept.equals(image.kept);
    }

    @Override
    public int hashCode() {
        return Objects.hash(brokers, topics, configs, features, quotas, nextProducerId, security, kept);
    }

    @Override
    public String toString() {
        return "MetadataImage[brokers=%s, topics=%s, configs=%s, features=%s, quotas=%s, nextProducerId=%s, %s, %s]"
                .formatted(brokers, topics, configs, features, quotas, nextProducerId, security, kept);
    }
}
