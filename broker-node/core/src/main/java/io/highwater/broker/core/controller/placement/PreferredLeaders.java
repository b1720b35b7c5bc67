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

/// Chooses a preferred leader among the replicas of each new partition, so that all brokers lead equally many. Where
/// the replicas of a partition lead more than others, leaderships are handed on: one of them leads the new partition,
/// and leaves another one to a broker that leads fewer.
final class PreferredLeaders {
    private static final int NONE = -1;

    private final BrokerLoads ofTopic;
    private final BrokerLoads ofCluster;
    private final List<Integer> leaders = new ArrayList<>();
    private final Map<Integer, Integer> counts = new HashMap<>();

    /// By leader and by each of its other replicas: the partitions that the one could hand on to the other.
    private final Map<Integer, Map<Integer, Set<Integer>>> shared = new HashMap<>();

    PreferredLeaders(BrokerLoads ofTopic, BrokerLoads ofCluster) {
        this.ofTopic = ofTopic;
        this.ofCluster = ofCluster;
    }

    /// @param partitions the replicas of each
    /// @return the leader of each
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

    /// For each broker that can lead one more partition, which one: the new one, or one whose leader can lead another.
    ///
    /// @param wanted the search ends with this broker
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

    /// @return the leader until now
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
