package io.highwater.broker.server.runtime.cluster;

import io.highwater.broker.core.controller.image.BrokerImage;
import io.highwater.broker.core.controller.image.InternalTopics;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.core.controller.image.TopicImage;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.server.runtime.peer.Peer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Holds the latest committed metadata image for all shards. Images are immutable; only the reference is replaced.
public final class MetadataCache {
    private final OfflinePartitions offline = new OfflinePartitions();
    private final Stalls stalls = new Stalls();
    private final Stalls warnings = new Stalls();
    private final ReplicaReports reports = new ReplicaReports();
    private final String interBrokerListener;
    private volatile MetadataImage image = MetadataImage.EMPTY;
    private volatile MetadataImage lastKnown = MetadataImage.EMPTY;
    private volatile long committedOffset;
    private volatile OptionalInt controllerId = OptionalInt.empty();

    public MetadataCache(String interBrokerListener) {
        this.interBrokerListener = interBrokerListener;
    }

    /// Returns another broker's inter-broker address; empty if the broker is not registered.
    public Optional<Peer> peer(int brokerId) {
        return Optional.ofNullable(image.brokers().get(brokerId)).flatMap(this::peer);
    }

    private Optional<Peer> peer(BrokerImage broker) {
        return broker.endpoint(interBrokerListener)
                .map(endpoint -> new Peer(broker.id(), endpoint.host(), endpoint.port(), Peer.Role.BROKER));
    }

    /// Returns the addresses of the brokers in [#lastKnown].
    public List<Peer> lastKnownPeers() {
        return lastKnown.brokers().values().stream()
                .flatMap(broker -> peer(broker).stream())
                .toList();
    }

    /// Returns the latest committed metadata image.
    public MetadataImage image() {
        return image;
    }

    /// Returns [#image], or the image loaded from disk until the first one is published. Nodes need its credentials
    /// and certificates to elect the leader that commits them.
    public MetadataImage lastKnown() {
        return lastKnown;
    }

    public void loaded(MetadataImage onDisk) {
        lastKnown = onDisk;
    }

    /// Returns the metadata log offset after the last record in the image.
    public long committedOffset() {
        return committedOffset;
    }

    /// Returns the node for clients' controller requests: the active controller if it is an active broker.
    ///
    /// @param self this node's id, which is returned otherwise, because this node forwards such requests
    public int controllerId(int self) {
        OptionalInt active = controllerId;
        return active.isPresent() && isActive(active.getAsInt()) ? active.getAsInt() : self;
    }

    private boolean isActive(int brokerId) {
        BrokerImage broker = image.brokers().get(brokerId);
        return broker != null && broker.isActive();
    }

    public void setController(OptionalInt leaderId) {
        controllerId = leaderId;
    }

    public void publish(MetadataImage committed, long nextOffset) {
        image = committed;
        lastKnown = committed;
        committedOffset = nextOffset;
    }

    /// Returns the [Tenant#owner] of a stored resource name; empty if it belongs to no tenant.
    public Optional<String> tenantOwning(String name) {
        return lastKnown.tenants().containing(name).map(Tenant::owner);
    }

    public Optional<String> topicName(Uuid id) {
        return image.topic(id).map(TopicImage::name);
    }

    /// Returns the number of partitions; 0 if the topic does not exist.
    public int partitionCount(String topic) {
        return image.topic(topic).map(found -> found.partitions().size()).orElse(0);
    }

    /// Returns a partition's metadata; empty if the partition does not exist.
    public Optional<PartitionImage> partition(TopicPartition id) {
        return image.topic(id.topic()).flatMap(topic -> topic.partition(id.partition()));
    }

    /// Returns the leader's node id; [PartitionImage#NO_LEADER] if there is no leader or no such partition.
    public int leaderOf(TopicPartition id) {
        return partition(id).map(PartitionImage::leader).orElse(PartitionImage.NO_LEADER);
    }

    /// Whether the node is assigned a replica of the partition.
    public boolean isReplica(int nodeId, TopicPartition partition) {
        return partition(partition)
                .filter(decided -> decided.replicas().contains(nodeId))
                .isPresent();
    }

    public OfflinePartitions offline() {
        return offline;
    }

    /// Returns the components of this node that are stalled.
    public Stalls stalls() {
        return stalls;
    }

    /// Returns the conditions that need an operator although this node is healthy.
    public Stalls warnings() {
        return warnings;
    }

    /// Returns the reports on this node's replicas for the controller.
    public ReplicaReports reports() {
        return reports;
    }

    /// Returns the error for a partition that this node does not serve.
    public ErrorCode missing(TopicPartition partition) {
        if (offline.contains(partition)) {
            return ErrorCode.KAFKA_STORAGE_ERROR;
        }
        return partition.partition() >= 0 && partition.partition() < partitionCount(partition.topic())
                ? ErrorCode.NOT_LEADER_OR_FOLLOWER
                : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }

    public boolean isInternal(String topic) {
        return InternalTopics.isInternal(topic);
    }
}
