package io.highwater.broker.server.runtime.local;

import io.highwater.broker.core.controller.config.ConfigDescriptions;
import io.highwater.broker.core.controller.image.BrokerImage;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.core.replication.PartitionState;
import io.highwater.broker.core.replication.ReplicationEvent;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.server.runtime.cluster.ReplicaReports;
import io.highwater.broker.server.runtime.coordinator.CoordinatorRuntime;
import io.highwater.broker.server.runtime.partition.LeaderRole;
import io.highwater.broker.server.runtime.partition.LeaderStart;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.replication.ReplicationSetup;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Makes this node's replicas leaders or followers according to the metadata image.
///
/// Thread-safety: each partition on its own shard.
final class ReplicaRoles {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRoles.class);

    private final int nodeId;
    private final List<CoordinatorRuntime<?>> coordinators;
    private final ConfigDescriptions configs;
    private final ReplicationSetup setup;
    private final ReplicaReports reports;
    /// The leader partitions that have been under-replicated since an active broker dropped out of their ISR.
    private final Set<TopicPartition> lagging = ConcurrentHashMap.newKeySet();

    ReplicaRoles(
            int nodeId,
            List<CoordinatorRuntime<?>> coordinators,
            ConfigDescriptions configs,
            ReplicationSetup setup,
            ReplicaReports reports) {
        this.nodeId = nodeId;
        this.coordinators = coordinators;
        this.configs = configs;
        this.setup = setup;
        this.reports = reports;
    }

    /// Whether this node is assigned a replica of the partition.
    boolean isReplica(PartitionImage partition) {
        return partition.replicas().contains(nodeId);
    }

    /// Whether the image has this process's registration. Roles assigned to an earlier process do not apply,
    /// because its logs may have been longer.
    boolean isKnown(MetadataImage image) {
        BrokerImage registered = image.brokers().get(nodeId);
        return registered != null && registered.incarnationId().equals(setup.incarnationId());
    }

    /// Gives the partition the role that the image assigns, or updates the state of its current role.
    void assume(Partition partition, MetadataImage image) {
        Optional<PartitionImage> found = find(partition, image);
        if (found.isEmpty() || !partition.isInUse() || !isKnown(image)) {
            return;
        }
        PartitionImage decided = found.get();
        if (decided.leaderEpoch() != partition.leaderEpoch()) {
            begin(partition, decided, image);
        } else {
            brokersChanged(partition, image);
            partition.leading().ifPresent(leading -> decided(partition, leading, state(decided), image));
        }
    }

    private void decided(Partition partition, LeaderRole leading, PartitionState state, MetadataImage image) {
        Set<Integer> before = leading.rules().state().inSync();
        leading.on(new ReplicationEvent.Decided(state, partition.shard().monotonicMs()));
        int left = missing(before, state.inSync());
        int joined = missing(state.inSync(), before);
        if (left + joined > 0) {
            setup.metrics().inSyncChanged(left, joined);
            // DEBUG if a broker left or joined: that affects all its partitions, and the controller logs it once.
            boolean fellBehind = before.stream()
                    .filter(replica -> !state.inSync().contains(replica))
                    .map(image.brokers()::get)
                    .anyMatch(broker -> broker != null && broker.isActive());
            if (fellBehind) {
                lagging.add(partition.id());
            }
            LOG.atLevel(lagging.contains(partition.id()) ? Level.INFO : Level.DEBUG)
                    .addKeyValue("partition", partition.id())
                    .addKeyValue("epoch", state.leaderEpoch())
                    .log("in sync are now {} of {}", new TreeSet<>(state.inSync()), new TreeSet<>(state.replicas()));
        }
        if (state.inSync().containsAll(state.replicas())) {
            lagging.remove(partition.id());
        }
    }

    /// Counts the elements of `some` that are not in `others`.
    private static int missing(Set<Integer> some, Set<Integer> others) {
        return (int) some.stream().filter(replica -> !others.contains(replica)).count();
    }

    /// Stops the coordinators and the fetching of a partition that has stopped or failed.
    void end(Partition partition) {
        resign(partition.id());
        setup.fetchers().assign(partition);
    }

    private void resign(TopicPartition id) {
        lagging.remove(id);
        reports.withdraw(id);
        coordinators.forEach(kind -> kind.leadershipEnded(id));
    }

    private void begin(Partition partition, PartitionImage decided, MetadataImage image) {
        resign(partition.id());
        if (decided.isRecovering() || !decided.hasLeader()) {
            partition.tiering().mayBeBehind(true);
        }
        if (decided.leader() == nodeId) {
            if (decided.isRecovering()) {
                LOG.info(
                        "no running replica of {} was known to be complete; this one leads, and ends at offset {}",
                        partition.id(),
                        partition.nextOffset());
            }
            partition.lead(start(partition, decided, image), setup.changes());
        } else if (decided.leader() == PartitionImage.NO_LEADER) {
            partition.idle(decided.leaderEpoch());
            reports.leaderless(partition);
        } else {
            partition.follow(decided.leader(), decided.leaderEpoch());
        }
        setup.fetchers().assign(partition);
        if (partition.isLeader()) {
            coordinators.forEach(kind -> kind.leadershipBegan(partition));
        }
        if (decided.replicas().size() > 1) {
            LOG.atDebug()
                    .addKeyValue("partition", partition.id())
                    .addKeyValue("epoch", decided.leaderEpoch())
                    .addKeyValue("node", decided.leader())
                    .log("another leader epoch has begun");
        }
    }

    private LeaderStart start(Partition partition, PartitionImage decided, MetadataImage image) {
        return new LeaderStart(
                nodeId,
                state(decided),
                eligible(partition, image),
                configs.minInSync(image, partition.id().topic()),
                setup.maxLagMs());
    }

    /// Updates a leader after brokers have joined, left, moved, or lost their replica.
    void brokersChanged(Partition partition, MetadataImage image) {
        partition
                .leading()
                .filter(leading -> leading.rules().hasFollowers())
                .ifPresent(leading -> leading.on(new ReplicationEvent.Brokers(
                        eligible(partition, image), partition.shard().monotonicMs())));
    }

    private static Optional<PartitionImage> find(Partition partition, MetadataImage image) {
        return image.topic(partition.topicId())
                .flatMap(topic -> topic.partition(partition.id().partition()));
    }

    /// Returns the epochs of the brokers that may be in the ISR. A lost replica is excluded even if it was caught
    /// up.
    private static Map<Integer, Long> eligible(Partition partition, MetadataImage image) {
        Optional<PartitionImage> decided = find(partition, image);
        var epochs = new HashMap<Integer, Long>();
        for (BrokerImage broker : image.brokers().values()) {
            if (broker.isActive()
                    && decided.filter(found -> found.isLost(broker.id())).isEmpty()) {
                epochs.put(broker.id(), broker.epoch());
            }
        }
        return epochs;
    }

    private static PartitionState state(PartitionImage decided) {
        return new PartitionState(
                decided.leaderEpoch(),
                decided.partitionEpoch(),
                new HashSet<>(decided.replicas()),
                new HashSet<>(decided.isr()));
    }
}
