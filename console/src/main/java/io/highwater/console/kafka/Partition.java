package io.highwater.console.kafka;

import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/// A partition's leader and replicas, as broker ids.
///
/// @param leader -1 if there is no leader
public record Partition(TopicPartition id, int leader, List<Integer> brokers, List<Integer> inSync) {
    /// @param role `leader`, `in-sync` or `out-of-sync`
    public record Replica(int broker, String role) {}

    static Partition of(String topic, TopicPartitionInfo info) {
        return new Partition(
                new TopicPartition(topic, info.partition()),
                info.leader() == null ? -1 : info.leader().id(),
                ids(info.replicas()),
                ids(info.isr()));
    }

    /// Returns a copy in which only the given brokers can be leader or in sync.
    Partition among(Set<Integer> up) {
        return up.containsAll(brokers)
                ? this
                : new Partition(
                        id,
                        up.contains(leader) ? leader : -1,
                        brokers,
                        inSync.stream().filter(up::contains).toList());
    }

    public boolean hasLeader() {
        return leader >= 0;
    }

    public boolean lacksReplicas() {
        return !hasLeader() || inSync.size() < brokers.size();
    }

    public List<Integer> outOfSync() {
        return brokers.stream()
                .filter(broker -> !inSync.contains(broker))
                .sorted()
                .toList();
    }

    public List<Replica> replicas() {
        return brokers.stream().map(broker -> new Replica(broker, role(broker))).toList();
    }

    private String role(int broker) {
        if (broker == leader) {
            return "leader";
        }
        return outOfSync().contains(broker) ? "out-of-sync" : "in-sync";
    }

    private static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }
}
