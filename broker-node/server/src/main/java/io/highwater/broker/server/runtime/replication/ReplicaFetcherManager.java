package io.highwater.broker.server.runtime.replication;

import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.peer.Peer;
import io.highwater.broker.server.runtime.peer.Peers;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.shard.Shards;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/// Manages the fetchers for the partitions that this node follows.
///
/// There is normally one [ReplicaFetcher] per shard and leader. After a leader change, a partition must be fetched
/// immediately because producers wait for this replica, but that fetcher's request may be parked at the leader. The
/// partition then gets a temporary fetcher, which the regular one takes over when its response arrives.
///
/// Thread-safety: each partition on its own shard.
public final class ReplicaFetcherManager {
    private final Settings settings;
    private final Peers peers;
    private final ReplicationThrottle throttle;
    private final MetadataCache metadata;
    private final LongSupplier brokerEpoch;
    /// The fetchers by shard id and leader id; each map is accessed only on its shard.
    private final List<Map<Integer, List<ReplicaFetcher>>> byShard;

    /// The settings of replica fetchers.
    ///
    /// @param waitMs how long the leader holds a request that finds no new records
    /// @param partitionMaxBytes the maximum bytes per partition in a response
    /// @param maxBytes the maximum bytes in a response
    /// @param backoffMs the back-off after a failure
    public record Settings(int nodeId, int waitMs, int partitionMaxBytes, int maxBytes, int backoffMs) {}

    /// @param throttle limits the fetch rate of throttled replicas
    /// @param metadata provides the leaders' inter-broker addresses
    /// @param brokerEpoch supplies this node's broker epoch; -1 while it is not registered
    public ReplicaFetcherManager(
            Settings settings,
            Shards shards,
            Peers peers,
            ReplicationThrottle throttle,
            MetadataCache metadata,
            LongSupplier brokerEpoch) {
        this.settings = settings;
        this.peers = peers;
        this.throttle = throttle;
        this.metadata = metadata;
        this.brokerEpoch = brokerEpoch;
        this.byShard = shards.all().stream()
                .<Map<Integer, List<ReplicaFetcher>>>map(_ -> new HashMap<>())
                .toList();
    }

    /// Starts, redirects or stops the fetching of a partition, according to its current role.
    public void assign(Partition partition) {
        Map<Integer, List<ReplicaFetcher>> ofShard =
                byShard.get(partition.shard().id());
        for (List<ReplicaFetcher> ofLeader : ofShard.values()) {
            ofLeader.forEach(fetcher -> fetcher.drop(partition));
        }
        partition
                .following()
                .ifPresent(following -> readyFetcher(ofShard, partition.shard(), following.leaderId())
                        .add(partition));
    }

    private ReplicaFetcher readyFetcher(Map<Integer, List<ReplicaFetcher>> ofShard, Shard shard, int leaderId) {
        List<ReplicaFetcher> ofLeader = ofShard.computeIfAbsent(leaderId, _ -> new ArrayList<>(1));
        for (ReplicaFetcher fetcher : ofLeader) {
            if (fetcher.isReady()) {
                return fetcher;
            }
        }
        var fetcher = new ReplicaFetcher(this, shard, leaderId);
        ofLeader.add(fetcher);
        return fetcher;
    }

    /// Called after a response. The oldest fetcher for a leader takes over the partitions of the others, except
    /// those that are waiting for a flush.
    void answered(ReplicaFetcher fetcher) {
        List<ReplicaFetcher> ofLeader = byShard.get(fetcher.shard().id()).getOrDefault(fetcher.leaderId(), List.of());
        if (ofLeader.size() > 1 && ofLeader.getFirst() == fetcher) {
            List<ReplicaFetcher> others = List.copyOf(ofLeader.subList(1, ofLeader.size()));
            others.stream()
                    .filter(other -> !other.waitsForDisk())
                    .forEach(other -> other.handOver().forEach(fetcher::add));
        }
    }

    /// Removes a fetcher that has no partitions left.
    void ended(ReplicaFetcher fetcher) {
        List<ReplicaFetcher> ofLeader = byShard.get(fetcher.shard().id()).get(fetcher.leaderId());
        if (ofLeader != null) {
            ofLeader.remove(fetcher);
        }
    }

    Settings settings() {
        return settings;
    }

    /// Whether this node's replica is in the ISR.
    boolean isInSync(Partition partition) {
        return metadata.image()
                .topic(partition.topicId())
                .flatMap(topic -> topic.partition(partition.id().partition()))
                .filter(decided -> decided.isr().contains(settings.nodeId()))
                .isPresent();
    }

    ReplicationThrottle throttle() {
        return throttle;
    }

    Peers peers() {
        return peers;
    }

    Optional<Peer> address(int nodeId) {
        return metadata.peer(nodeId);
    }

    long brokerEpoch() {
        return brokerEpoch.getAsLong();
    }
}
