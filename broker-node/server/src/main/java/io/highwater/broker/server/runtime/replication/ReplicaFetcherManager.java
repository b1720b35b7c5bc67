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

/// Fetches for the partitions of this node what other nodes lead.
///
/// As a rule there is one [ReplicaFetcher] for each shard and leader. Its request may just be waiting at the leader
/// when a partition has to be fetched at once, because its leader has changed and producers wait for us. Such a
/// partition gets a fetcher of its own, which the first one takes over when its answer has come.
///
/// Thread-safety: each partition on its own shard.
public final class ReplicaFetcherManager {
    private final Settings settings;
    private final Peers peers;
    private final ReplicationThrottle throttle;
    private final MetadataCache metadata;
    private final LongSupplier brokerEpoch;
    /// By the id of the shard, then by the id of the leader; each touched on its shard only.
    private final List<Map<Integer, List<ReplicaFetcher>>> byShard;

    /// How replicas fetch.
    ///
    /// @param nodeId            this node
    /// @param waitMs            how long the leader keeps a request that finds nothing new
    /// @param partitionMaxBytes most bytes of one partition in an answer
    /// @param maxBytes          most bytes in an answer
    /// @param backoffMs         pause after a failure
    public record Settings(int nodeId, int waitMs, int partitionMaxBytes, int maxBytes, int backoffMs) {}

    /// @param throttle    for partitions that have to take their time
    /// @param metadata    where other nodes listen for their kind
    /// @param brokerEpoch the registration of this node, -1 while there is none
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

    /// The partition has another role: fetch for it, from another leader, or no longer.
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

    /// An answer has come. The oldest fetcher of a leader takes over what the others fetch from it, but not their
    /// wait for a disk.
    void answered(ReplicaFetcher fetcher) {
        List<ReplicaFetcher> ofLeader = byShard.get(fetcher.shard().id()).getOrDefault(fetcher.leaderId(), List.of());
        if (ofLeader.size() > 1 && ofLeader.getFirst() == fetcher) {
            List<ReplicaFetcher> others = List.copyOf(ofLeader.subList(1, ofLeader.size()));
            others.stream()
                    .filter(other -> !other.waitsForDisk())
                    .forEach(other -> other.handOver().forEach(fetcher::add));
        }
    }

    /// The fetcher has nothing left to fetch.
    void ended(ReplicaFetcher fetcher) {
        List<ReplicaFetcher> ofLeader = byShard.get(fetcher.shard().id()).get(fetcher.leaderId());
        if (ofLeader != null) {
            ofLeader.remove(fetcher);
        }
    }

    Settings settings() {
        return settings;
    }

    /// Whether producers wait for this node's replica.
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
