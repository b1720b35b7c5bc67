package io.highwater.broker.core.controller.placement;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Counts the replicas and the preferred leaderships of each broker.
final class BrokerLoads {
    private final Map<Integer, Integer> replicas = new HashMap<>();
    private final Map<Integer, Integer> leaderships = new HashMap<>();

    /// Counts a partition's replicas. The first broker is the preferred leader.
    void add(List<Integer> brokers) {
        brokers.forEach(broker -> replicas.merge(broker, 1, Integer::sum));
        leaderships.merge(brokers.getFirst(), 1, Integer::sum);
    }

    int replicas(int broker) {
        return replicas.getOrDefault(broker, 0);
    }

    int leaderships(int broker) {
        return leaderships.getOrDefault(broker, 0);
    }
}
