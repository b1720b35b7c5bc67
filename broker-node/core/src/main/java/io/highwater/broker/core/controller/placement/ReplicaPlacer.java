package io.highwater.broker.core.controller.placement;

import io.highwater.broker.core.controller.image.BrokerImage;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.PartitionImage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// Chooses brokers for the replicas of new partitions. Replicas and leaderships are spread evenly, first within each
/// topic and then across all topics, as far as racks allow: each partition spans as many racks as possible.
///
/// Fenced brokers get replicas only if there are too few active brokers, and never as the preferred leader. Brokers
/// whose log directories are all cordoned get none.
public final class ReplicaPlacer {
    private final List<Integer> active;
    private final List<Integer> inactive;
    private final Map<Integer, Optional<String>> racks = new HashMap<>();
    private final BrokerLoads ofCluster = new BrokerLoads();
    private final RandomGenerator random;

    public ReplicaPlacer(MetadataImage image, RandomGenerator random) {
        this.active = image.activeBrokers().stream()
                .filter(BrokerImage::takesNewReplicas)
                .map(BrokerImage::id)
                .toList();
        this.inactive = image.brokers().values().stream()
                .filter(broker -> !broker.isActive() && broker.takesNewReplicas())
                .map(BrokerImage::id)
                .toList();
        image.brokers().forEach((id, broker) -> racks.put(id, broker.rack()));
        image.topics().forEach(topic -> topic.partitions().forEach(partition -> ofCluster.add(partition.replicas())));
        this.random = random;
    }

    public int brokerCount() {
        return active.size() + inactive.size();
    }

    public boolean hasActiveBrokers() {
        return !active.isEmpty();
    }

    /// Returns the replicas for new partitions of a topic, each with the preferred leader first.
    ///
    /// @param present the topic's existing partitions
    public List<List<Integer>> place(List<PartitionImage> present, int count, int replicationFactor) {
        var ofTopic = new BrokerLoads();
        present.forEach(partition -> ofTopic.add(partition.replicas()));
        var fromActive = Math.min(replicationFactor, active.size());
        var candidates = spread(active, ofTopic, count, fromActive);
        var others = spread(inactive, ofTopic, count, replicationFactor - fromActive);
        var leaders = new PreferredLeaders(ofTopic, ofCluster).choose(candidates);
        var placed = new ArrayList<List<Integer>>();
        for (var i = 0; i < count; i++) {
            var leader = leaders.get(i);
            var replicas = new ArrayList<>(List.of(leader));
            candidates.get(i).stream().filter(broker -> !broker.equals(leader)).forEach(replicas::add);
            replicas.addAll(others.get(i));
            ofCluster.add(replicas);
            placed.add(replicas);
        }
        return inTurns(placed);
    }

    /// Orders partitions round-robin by leader id. Topics with the same partition count then map a key to the same
    /// broker, so a client's writes or reads for that key fit into one request.
    private static List<List<Integer>> inTurns(List<List<Integer>> partitions) {
        var byLeader = new TreeMap<Integer, Queue<List<Integer>>>();
        partitions.forEach(replicas -> byLeader.computeIfAbsent(replicas.getFirst(), _ -> new ArrayDeque<>())
                .add(replicas));
        var ordered = new ArrayList<List<Integer>>(partitions.size());
        while (!byLeader.isEmpty()) {
            byLeader.values().forEach(led -> ordered.add(led.remove()));
            byLeader.values().removeIf(Queue::isEmpty);
        }
        return ordered;
    }

    private List<List<Integer>> spread(List<Integer> brokers, BrokerLoads ofTopic, int count, int replicationFactor) {
        return new RackAwareAssignment(brokers, racks, ofTopic, ofCluster, random).spread(count, replicationFactor);
    }
}
