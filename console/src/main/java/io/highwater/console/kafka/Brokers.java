package io.highwater.console.kafka;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Determines which brokers are up, and which partitions lack replicas because of the others.
@Component
public final class Brokers {
    private static final int NAMED_TOPICS = 6;
    private static final int PING_TIMEOUT_MS = 2_000;

    private final Clients clients;
    private final Topics topics;

    Brokers(Clients clients, Topics topics) {
        this.clients = clients;
        this.topics = topics;
    }

    public Cluster describe() {
        List<String> names = topics.names();
        List<Partition> listed = topics.partitionsOf(names);
        return clients.admin(admin -> {
            var answer = admin.describeCluster();
            Collection<Node> nodes = answer.nodes().get();
            Map<Integer, Node> up = answering(admin, nodes);
            var partitions = listed.stream()
                    .map(partition -> partition.among(up.keySet()))
                    .toList();
            var ids = new TreeSet<>(nodes.stream().map(Node::id).toList());
            partitions.forEach(partition -> ids.addAll(partition.brokers()));
            List<Cluster.Disk> disks = disks(admin, up.keySet());
            var brokers = ids.stream()
                    .map(id -> broker(id, up.get(id), partitions, disks))
                    .toList();
            return new Cluster(
                    answer.clusterId().get(),
                    brokers,
                    names.size(),
                    partitions.size(),
                    shortages(partitions, up.keySet()));
        });
    }

    /// Returns the leader of the metadata quorum. The controller that DescribeCluster reports is an arbitrary
    /// broker.
    public String controller() {
        return clients.admin(admin ->
                "node " + admin.describeMetadataQuorum().quorumInfo().get().leaderId());
    }

    /// Pings each broker, because a cluster without a quorum keeps listing its dead brokers as leaders.
    private static Map<Integer, Node> answering(Admin admin, Collection<Node> nodes) {
        var pings = nodes.stream().map(node -> ping(admin, node)).toList();
        return pings.stream().flatMap(ping -> ping.join().stream()).collect(Collectors.toMap(Node::id, node -> node));
    }

    private static CompletableFuture<Optional<Node>> ping(Admin admin, Node node) {
        var options = new DescribeFeaturesOptions().nodeId(node.id()).timeoutMs(PING_TIMEOUT_MS);
        return admin.describeFeatures(options)
                .featureMetadata()
                .toCompletionStage()
                .toCompletableFuture()
                .handle((_, error) -> error == null ? Optional.of(node) : Optional.empty());
    }

    /// Returns the disks of known size. Managed clusters reject the request, and tenants get no sizes.
    private static List<Cluster.Disk> disks(Admin admin, Set<Integer> brokers) {
        var options = new DescribeLogDirsOptions().timeoutMs(PING_TIMEOUT_MS);
        var disks = new ArrayList<Cluster.Disk>();
        admin.describeLogDirs(brokers, options)
                .descriptions()
                .forEach((broker, answer) -> answer.toCompletionStage()
                        .toCompletableFuture()
                        .exceptionally(_ -> Map.of())
                        .join()
                        .forEach((directory, found) -> disks.add(new Cluster.Disk(
                                broker,
                                directory,
                                found.usableBytes().orElse(0),
                                found.totalBytes().orElse(0)))));
        return disks.stream()
                .filter(disk -> disk.totalBytes() > 0)
                .sorted(Comparator.comparing(Cluster.Disk::directory))
                .toList();
    }

    private static Cluster.Broker broker(
            int id, @Nullable Node node, List<Partition> partitions, List<Cluster.Disk> disks) {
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
                        .count(),
                disks.stream().filter(disk -> disk.broker() == id).toList());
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
                .map(id -> "Broker " + id + (up.contains(id) ? " is behind." : " is down."))
                .collect(Collectors.joining(" ", "", partition.hasLeader() ? "" : " There is no leader."));
    }
}
