package io.highwater.broker.core.controller.placement;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Chooses a preferred leader for each new partition, so that leaderships are spread evenly over the brokers. If all
/// replicas of a partition already lead more than other brokers, one of them leads the new partition and passes another
/// leadership to a less loaded broker.
final class PreferredLeaders {
    private static final int NONE = -1;

    private final BrokerLoads ofTopic;
    private final BrokerLoads ofCluster;
    private final List<Integer> leaders = new ArrayList<>();
    private final Map<Integer, Integer> counts = new HashMap<>();

    /// The partitions whose leadership could be transferred, by current leader and then by receiving replica.
    private final Map<Integer, Map<Integer, Set<Integer>>> shared = new HashMap<>();

    PreferredLeaders(BrokerLoads ofTopic, BrokerLoads ofCluster) {
        this.ofTopic = ofTopic;
        this.ofCluster = ofCluster;
    }

    /// @param partitions the replicas of each partition
    /// @return the preferred leader of each partition
    List<Integer> choose(List<List<Integer>> partitions) {
        var brokers = partitions.stream().flatMap(List::stream).distinct().toList();
        for (var partition = 0; partition < partitions.size(); partition++) {
            leaders.add(NONE);
            var fewest = Collections.min(brokers, byLeaderships());
            var offers = offers(partition, partitions.get(partition), fewest);
            for (var leader = Collections.min(offers.keySet(), byLeaderships()); leader != NONE; ) {
                int offered = Objects.requireNonNull(offers.get(leader));
                leader = lead(leader, offered, partitions.get(offered));
            }
        }
        return leaders;
    }

    private Comparator<Integer> byLeaderships() {
        return Comparator.<Integer>comparingInt(broker -> ofTopic.leaderships(broker) + count(broker))
                .thenComparingInt(broker -> ofCluster.leaderships(broker) + count(broker));
    }

    private int count(int broker) {
        return counts.getOrDefault(broker, 0);
    }

    /// Maps each broker that can lead one more partition to that partition: either the new one, or one whose leader
    /// can lead another instead.
    ///
    /// @param wanted the broker at which the search stops
    private Map<Integer, Integer> offers(int partition, List<Integer> replicas, int wanted) {
        var offers = new LinkedHashMap<Integer, Integer>();
        replicas.forEach(broker -> offers.put(broker, partition));
        var queue = new ArrayDeque<>(replicas);
        while (!queue.isEmpty() && !offers.containsKey(wanted)) {
            shared.getOrDefault(queue.remove(), Map.of()).forEach((broker, partitions) -> {
                if (!partitions.isEmpty() && !offers.containsKey(broker)) {
                    offers.put(broker, partitions.iterator().next());
                    queue.add(broker);
                }
            });
        }
        return offers;
    }

    /// @return the partition's previous leader
    private int lead(int leader, int partition, List<Integer> replicas) {
        int before = leaders.set(partition, leader);
        counts.merge(leader, 1, Integer::sum);
        counts.merge(before, -1, Integer::sum);
        for (var replica : replicas) {
            shared(before, replica).remove(partition);
            shared(leader, replica).add(partition);
        }
        return before;
    }

    private Set<Integer> shared(int leader, int replica) {
        return shared.computeIfAbsent(leader, _ -> new HashMap<>())
                .computeIfAbsent(replica, _ -> new LinkedHashSet<>());
    }
}
