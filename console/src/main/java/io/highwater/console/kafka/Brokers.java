package io.highwater.console.kafka;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Finds out which brokers are there, and what the others are missed for.
@Component
public final class Brokers {
    private static final int NAMED_TOPICS = 6;

    private final Clients clients;
    private final Topics topics;

    Brokers(Clients clients, Topics topics) {
        this.clients = clients;
        this.topics = topics;
    }

    public Cluster describe() {
        List<String> names = topics.names();
        List<Partition> partitions = topics.partitionsOf(names);
        return clients.admin(admin -> {
            var answer = admin.describeCluster();
            Map<Integer, Node> up = answer.nodes().get().stream().collect(Collectors.toMap(Node::id, node -> node));
            var ids = new TreeSet<>(up.keySet());
            partitions.forEach(partition -> ids.addAll(partition.brokers()));
            var brokers =
                    ids.stream().map(id -> broker(id, up.get(id), partitions)).toList();
            return new Cluster(
                    answer.clusterId().get(),
                    brokers,
                    names.size(),
                    partitions.size(),
                    shortages(partitions, up.keySet()));
        });
    }

    private static Cluster.Broker broker(int id, @Nullable Node node, List<Partition> partitions) {
        var own = partitions.stream()
                .filter(partition -> partition.brokers().contains(id))
                .toList();
        return new Cluster.Broker(
                id,
                node == null ? "" : node.host() + ":" + node.port(),
                node == null ? null : node.rack(),
                own.stream().filter(partition -> partition.leader() == id).count(),
                own.size(),
                own.stream()
                        .filter(partition -> partition.outOfSync().contains(id))
                        .count());
    }

    private static List<Cluster.Shortage> shortages(List<Partition> partitions, Set<Integer> up) {
        var byCause = partitions.stream()
                .filter(Partition::lacksReplicas)
                .collect(Collectors.groupingBy(partition -> cause(partition, up), TreeMap::new, Collectors.toList()));
        return byCause.entrySet().stream()
                .map(alike -> shortage(alike.getKey(), alike.getValue()))
                .toList();
    }

    private static Cluster.Shortage shortage(String cause, List<Partition> partitions) {
        var all = partitions.stream()
                .map(partition -> partition.id().topic())
                .distinct()
                .toList();
        var named = all.stream().limit(NAMED_TOPICS).toList();
        return new Cluster.Shortage(
                cause, !partitions.getFirst().hasLeader(), partitions.size(), named, all.size() - named.size());
    }

    private static String cause(Partition partition, Set<Integer> up) {
        return partition.outOfSync().stream()
                .map(id -> "Broker " + id + (up.contains(id) ? " is behind." : " is away."))
                .collect(Collectors.joining(" ", "", partition.hasLeader() ? "" : " No replica can lead."));
    }
}
