package io.highwater.runner.rebalance;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/// Selects just enough replicas to give a new broker its share of replicas and of preferred leaders. Each is taken from
/// the broker that has the most. No other replica moves.
final class ReassignmentPlan {
    private final int newcomer;
    private final Map<TopicPartition, List<Integer>> replicas;
    private final Map<TopicPartition, List<Integer>> moves = new LinkedHashMap<>();

    private ReassignmentPlan(Map<TopicPartition, List<Integer>> replicas, int newcomer) {
        this.newcomer = newcomer;
        this.replicas = new LinkedHashMap<>(replicas);
    }

    /// Returns the new replica list of each partition that changes.
    ///
    /// @param replicas the current replicas of all partitions, with the preferred leader first
    /// @param brokers all brokers, including the new one
    static Map<TopicPartition, List<Integer>> plan(
            Map<TopicPartition, List<Integer>> replicas, Collection<Integer> brokers, int newcomer) {
        var plan = new ReassignmentPlan(replicas, newcomer);
        int all = replicas.values().stream().mapToInt(List::size).sum();
        while (plan.count(newcomer, false) < all / brokers.size()) {
            boolean leads = plan.count(newcomer, true) < replicas.size() / brokers.size();
            if (!plan.move(leads) && !plan.move(!leads)) {
                break;
            }
        }
        return plan.moves;
    }

    /// Counts a broker's replicas or, with `leads`, the partitions whose preferred leader it is.
    private long count(int broker, boolean leads) {
        return replicas.values().stream()
                .filter(ids -> leads ? ids.getFirst() == broker : ids.contains(broker))
                .count();
    }

    /// Moves one leader or follower replica from the broker with the most. Returns false if none can move.
    private boolean move(boolean leads) {
        Optional<Integer> giver = replicas.values().stream()
                .flatMap(List::stream)
                .distinct()
                .filter(broker -> broker != newcomer && candidate(broker, leads).isPresent())
                .max(Comparator.comparingLong((Integer broker) -> count(broker, leads))
                        .thenComparingLong(broker -> count(broker, false))
                        .thenComparing(Comparator.reverseOrder()));
        giver.flatMap(broker -> candidate(broker, leads)).ifPresent(partition -> {
            var changed = new ArrayList<>(replicas.getOrDefault(partition, List.of()));
            changed.set(changed.indexOf(giver.get()), newcomer);
            replicas.put(partition, List.copyOf(changed));
            moves.put(partition, List.copyOf(changed));
        });
        return giver.isPresent();
    }

    /// Picks a partition whose replica the broker can hand over. Prefers the topics with the fewest moves so far,
    /// so that the new broker gets a part of every topic.
    private Optional<TopicPartition> candidate(int broker, boolean leads) {
        var taken = new HashMap<String, Integer>();
        moves.keySet().forEach(partition -> taken.merge(partition.topic(), 1, Integer::sum));
        return replicas.entrySet().stream()
                .filter(entry -> !entry.getValue().contains(newcomer)
                        && entry.getValue().contains(broker)
                        && (entry.getValue().getFirst() == broker) == leads)
                .map(Map.Entry::getKey)
                .min(Comparator.comparingInt((TopicPartition partition) -> taken.getOrDefault(partition.topic(), 0))
                        .thenComparing(TopicPartition::topic)
                        .thenComparingInt(TopicPartition::partition));
    }
}
