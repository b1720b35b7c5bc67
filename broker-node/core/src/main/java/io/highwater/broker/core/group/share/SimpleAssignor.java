package io.highwater.broker.core.group.share;

import io.highwater.broker.core.group.assignor.Partition;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Assigns share group members to partitions, with the same counts as Apache Kafka's `simple` assignor: each partition
/// gets as many members as are needed to give every member a partition. Assignments are sticky, because a partition
/// that moves is not read between the heartbeats of the two members.
final class SimpleAssignor {
    static final String NAME = "simple";

    private SimpleAssignor() {}

    /// @param previous the previous targets of members with the same subscription, by member id; not empty
    static Map<String, SortedSet<Partition>> assign(List<Partition> partitions, Map<String, Set<Partition>> previous) {
        var seatsEach = Math.ceilDiv(previous.size(), Math.max(1, partitions.size()));
        var freeSeats = new HashMap<Partition, Integer>();
        partitions.forEach(partition -> freeSeats.put(partition, seatsEach));
        var quotas = quotas(previous, seatsEach * partitions.size());

        var targets = new LinkedHashMap<String, SortedSet<Partition>>();
        quotas.forEach((memberId, quota) -> {
            var kept = previous.getOrDefault(memberId, Set.of()).stream()
                    .filter(partition -> freeSeats.getOrDefault(partition, 0) > 0)
                    .limit(quota)
                    .collect(Collectors.toCollection(TreeSet::new));
            kept.forEach(partition -> freeSeats.merge(partition, -1, Integer::sum));
            targets.put(memberId, kept);
        });

        var emptiestFirst =
                new TreeSet<>(Comparator.comparingInt((Partition partition) -> -freeSeats.getOrDefault(partition, 0))
                        .thenComparing(Comparator.naturalOrder()));
        emptiestFirst.addAll(partitions);
        targets.forEach((memberId, target) -> {
            var added = emptiestFirst.stream()
                    .filter(partition -> !target.contains(partition))
                    .limit(quotas.getOrDefault(memberId, 0) - target.size())
                    .toList();
            for (var partition : added) {
                target.add(partition);
                emptiestFirst.remove(partition);
                freeSeats.merge(partition, -1, Integer::sum);
                emptiestFirst.add(partition);
            }
        });
        return targets;
    }

    /// Returns each member's partition count. The remainder goes to the members that had the most before.
    private static Map<String, Integer> quotas(Map<String, Set<Partition>> previous, int seats) {
        var quotas = new LinkedHashMap<String, Integer>();
        previous.entrySet().stream()
                .sorted(Comparator.comparingInt(member -> -member.getValue().size()))
                .forEachOrdered(
                        member -> quotas.put(member.getKey(), Math.ceilDiv(seats - quotas.size(), previous.size())));
        return quotas;
    }
}
